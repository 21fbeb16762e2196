import API
import Chain
import CommandSupport
import Terminal

// How a vote stands.
extension ProposalView {
    private static let barWidth = 16

    func tallyLines(_ proposal: ProposalJSON) -> [Line] {
        guard let total = proposal.totalPower else { return [] }
        var lines = rankingLines(proposal, total: total) + standingLines(proposal)
        lines += approvalLines(proposal)
        if let tie = proposal.tieExplanation { lines.append(.field("tie", printable(tie))) }
        // In an approval vote, each option has its own share of Yes.
        let isApproval = proposal.tally.approval != nil
        lines += isApproval ? answerLines(proposal.tally).verbose : answerLines(proposal.tally)
        for bar in VoteCount(proposal.tally, total: total).bars
        where !isApproval || bar.kind == .quorum || bar.kind == .veto {
            lines += self.lines(of: bar, proposal)
        }
        return lines + secondCallLines(proposal)
    }

    /// - Parameter line: a mark that the bar must reach.
    static func bar(_ part: Amount, of whole: Amount, line: Amount? = nil) -> String {
        func cells(_ amount: Amount) -> Int {
            let count = multiplyDividingDown(amount.value, UInt64(barWidth), by: whole.value)
            return Int(min(count ?? 0, UInt64(barWidth)))
        }
        // Rounding must not show a part that is below the line as touching it.
        let filled = line.map { part < $0 ? min(cells(part), cells($0) - 1) : cells(part) }
        var bar = (0..<barWidth).map { $0 < filled ?? cells(part) ? "█" : "░" }
        if let line { bar.insert("|", at: cells(line)) }
        return bar.joined()
    }

    /// Shares of the non-abstaining votes, which decide the result.
    private func answerLines(_ tally: TallyJSON) -> [Line] {
        let answers = [("yes", tally.yes), ("no", tally.no), ("veto", tally.veto)]
        let whole = answers.map(\.1).clampedSum
        let bars = answers.map { name, power in
            Line.cells(name, [Self.bar(power, of: whole), share(power, of: whole), rounded(power)])
                .verbose(if: power == .zero)
        }
        let abstentions = "\(rounded(tally.abstain)), counted for the turnout only"
        return bars + [Line.field("abstain", abstentions).verbose(if: tally.abstain == .zero)]
    }

    /// The turnout always shows; another threshold only if votes were cast and it is missed.
    private func lines(of bar: VoteCount.Bar, _ proposal: ProposalJSON) -> [Line] {
        let tally = proposal.tally
        switch bar.kind {
        case .quorum:
            // A receipt without its archive has no count.
            let count = tally.ballots.value
            let voters = count == 0 ? "" : " from \(count) \(count == 1 ? "voter" : "voters")"
            return [.field("turnout", "\(bar.found)\(voters), \(bar.limit) needed")]
        case .veto where proposal.vetoCountsAsNo == true: return []
        case .approval, .support, .veto:
            // An ended vote's result gives the reason.
            let isRelevant = !bar.isMet && tally.cast.value > 0 && proposal.status == .voting
            return [Line.field(bar.isMet ? "met" : "not met", bar.text).verbose(if: !isRelevant)]
        }
    }

    private func secondCallLines(_ proposal: ProposalJSON) -> [Line] {
        guard let call = proposal.tally.secondCall,
            call.started || proposal.status == .voting && !proposal.tally.passing
        else { return [] }
        let text =
            "needs \(rounded(call.yesNeeded)) of yes and 80% of the non-abstaining votes, "
            + (call.met ? "met" : "not met") + (call.decisive ? "; the timelock is doubled" : "")
        return [Line.field("2nd call", text).verbose(if: !call.started && !call.met)]
    }

    func petitionLines(_ proposal: ProposalJSON) -> [Line] {
        PetitionKind.allCases.compactMap { kind in
            let (petition, needed) = proposal.petition(kind)
            guard petition.open || petition.power > .zero else { return nil }
            let text =
                "\(kind.name) \(rounded(petition.power)) of \(rounded(needed))"
                + (petition.open ? ", open" : "")
            return Line.field("petition", text).verbose(if: petition.power == .zero)
        }
    }

    /// Yes among the non-abstaining votes, and the turnout. Nil before the vote opens.
    func shares(_ proposal: ProposalJSON) -> (yes: String, turnout: String)? {
        guard let total = proposal.totalPower else { return nil }
        let tally = proposal.tally
        let answers = [tally.yes, tally.no, tally.veto].clampedSum
        return (
            share(tally.yes, of: answers),
            share(answers.advanced(by: tally.abstain.value), of: total)
        )
    }

    func share(_ power: Amount, of total: Amount) -> String {
        percentText(UInt128(power.value), of: UInt128(total.value))
    }
}
