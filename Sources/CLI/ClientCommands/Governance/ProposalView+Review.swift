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
        let hasTimelock = !proposal.isPoll && delay > 0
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
        let (quorum, approval, support) = (
            fraction(rules.quorum), fraction(rules.approve), fraction(rules.minYes)
        )
        let isMajority = 2 * approval.part == approval.whole
        let yes = "Yes from at least \(ratio(rules.minYes)) of all voting power"
        var lines: [Line]
        // Show only the rules that bind: a Minimum Yes can imply the others, or follow from them.
        if support.part * quorum.whole >= quorum.part * support.whole,
            support.part * approval.whole > approval.part * support.whole
        {
            lines = [.field("needs", yes)]
        } else {
            let share = isMajority ? "a majority" : "more than \(ratio(rules.approve)) Yes"
            lines = [.field("needs", "\(ratio(rules.quorum)) turnout and \(share)")]
            let isImplied =
                support.part * quorum.whole * approval.whole
                <= quorum.part * approval.part * support.whole
            if support.part > 0 { lines.append(Line.more(yes).verbose(if: isImplied)) }
        }
        if proposal.election == nil ? proposal.takesList : chain.revision.hasApprovalVotes {
            lines.append(.more("for each \(proposal.optionNoun) on its own"))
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

    private func fraction(_ ratio: RatioJSON) -> (part: UInt128, whole: UInt128) {
        (UInt128(ratio.numerator), UInt128(ratio.denominator))
    }

    /// A percentage, unless it would be rounded.
    private func ratio(_ ratio: RatioJSON) -> String {
        let (part, whole) = fraction(ratio)
        return (part * 10_000).isMultiple(of: whole)
            ? percentText(part, of: whole) : "\(part)/\(whole)"
    }
}
