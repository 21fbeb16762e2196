import API
import Chain
import CommandSupport
import Ledger
import Terminal
import Texts

// What a submission would make, before anybody signs it.
extension ProposalView {
    /// - Parameter deposit: what the signer pays, which does not come from the node.
    func review(
        _ proposal: ProposalJSON, deposit: String, _ earliest: EarliestVote = .none,
        decisions: [Decision] = [], isDryRun: Bool = false
    ) -> [Line] {
        let opening = earliest.opening(of: proposal)
        var lines = restructuringLines(proposal) + actionLines(proposal)
        lines += dryRunLines(of: proposal, isPresent: isDryRun)
        lines += NextText(view: self).schedule(ofDraft: proposal).map { .field("schedule", $0) }
        if let opening {
            lines.append(
                .field("opens", "\(WhenText.print(opening: opening.time)): \(opening.reason)"))
        }
        lines += periodLines(proposal, from: opening?.time ?? proposal.discussion?.untilMs ?? .now)
        let hasVeto =
            !proposal.suspends
            && !GovernanceQueries.countsVetoAsNo(
                in: decisions, isRanked: proposal.options != nil, chain.revision)
        lines += ruleLines(proposal, hasVeto: hasVeto)
        if chain.revision.hasSecondCall, chain.parameters.allowsSecondCall, proposal.track != .fast
        {
            lines.append(
                .field("low turnout", secondCall(for: decisions, of: proposal)).verbose)
        }
        let veto = hasVeto ? "on a veto" : "if a third of all power is against"
        lines.append(.field("deposit", "\(deposit); you lose a fifth on low turnout, all \(veto)"))
        if proposal.discussion == nil, proposal.deposit.missing > .zero {
            lines.append(
                .more(
                    "\(chain.text(proposal.deposit.missing)) more must be deposited by "
                        + WhenText.print(at: proposal.depositUntilMs)))
        }
        return lines
    }

    private func periodLines(_ proposal: ProposalJSON, from opening: Timestamp) -> [Line] {
        let (period, delay) = (proposal.rules.period.value, proposal.rules.delay.value)
        let hasTimelock = !proposal.actions.isEmpty && delay > 0
        let end = opening.advanced(by: period)
        let isDated = hasTimelock && proposal.history.last?.code != "gov.outflow_wait"
        let length =
            WhenText.span(period) + (proposal.track == .fast ? ", or until it passes" : "")
            + (hasTimelock ? ", then a timelock of \(WhenText.span(delay))" : "")
        let dates =
            "until about \(WhenText.time(end))"
            + (isDated ? " and \(WhenText.time(end.advanced(by: delay)))" : "")
        return [.field("vote", length), .more(dates).verbose]
    }

    private func ruleLines(_ proposal: ProposalJSON, hasVeto: Bool) -> [Line] {
        let rules = proposal.rules
        let isMajority = 2 * UInt64(rules.approve.numerator) == rules.approve.denominator
        let approval = isMajority ? "a majority" : "more than \(ratio(rules.approve)) Yes"
        var lines = [Line.field("needs", "\(ratio(rules.quorum)) turnout and \(approval)")]
        if rules.minYes.numerator > 0 {
            // Without abstentions, the first two rules often imply this one.
            let implied =
                UInt128(rules.quorum.numerator) * UInt128(rules.approve.numerator)
                * UInt128(rules.minYes.denominator)
            let own =
                UInt128(rules.minYes.numerator) * UInt128(rules.quorum.denominator)
                * UInt128(rules.approve.denominator)
            let support = "Yes from at least \(ratio(rules.minYes)) of all voting power"
            lines.append(Line.more(support).verbose(if: own <= implied))
        }
        if hasVeto { lines.append(.more("at most 1/3 Veto").verbose) }
        return lines + [trackLine(proposal)]
    }

    private func secondCall(for decisions: [Decision], of proposal: ProposalJSON) -> String {
        guard chain.revision.restrictsSecondCalls, let track = proposal.track.value else {
            return "once the vote opens, `gov show` says if a second call applies"
        }
        return GovernanceQueries.allowsSecondCall(
            for: decisions, isRanked: proposal.options != nil, on: track, chain.revision)
            ? "with clear support, a second call adds one period with a reduced quorum"
            : "no second call: this proposal needs its full quorum"
    }

    private func ratio(_ ratio: RatioJSON) -> String {
        ratio.denominator == 100
            ? "\(ratio.numerator)%" : "\(ratio.numerator)/\(ratio.denominator)"
    }
}
