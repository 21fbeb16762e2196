import API
import Chain
import CommandSupport
import Terminal

// The one result view of elections, funding rounds and approval polls.
extension ProposalView {
    /// A bar for each option, most approved first, with the line that it must reach.
    func approvalLines(_ proposal: ProposalJSON) -> [Line] {
        guard let count = proposal.tally.approval else {
            let winners = proposal.winners?.map { name(of: $0, in: proposal) }
            return winners.map { [.field("winners", $0.joined(separator: ", "))] } ?? []
        }
        let tally = proposal.tally
        let answers = [tally.yes, tally.no, tally.veto].clampedSum
        let order = count.votes.indices.sorted { (count.votes[$1], $0) < (count.votes[$0], $1) }
        let rows = order.map { index -> Line in
            let (votes, option) = (count.votes[index], UInt8(clamping: index))
            let outcome =
                count.winners.contains(option)
                ? (proposal.status == .voting ? "leads" : "won")
                : count.qualified.contains(option) && tally.passing
                    ? (proposal.isRound ? "over budget" : "runner-up")
                    : tally.finalists?.contains(option) == false ? "lost" : ""
            let bar = Self.bar(votes, of: max(answers, count.needed), line: count.needed)
            return .cells(
                "approval",
                [bar, share(votes, of: answers), outcome, name(of: option, in: proposal)]
            )
        }
        // The track's approval or its Minimum Yes, whichever is higher.
        let line =
            count.needed > answers
            ? "\(rounded(count.needed)) in votes"
            : "more than \(share(count.needed, of: answers)) of the \(rounded(answers)) "
                + "that did not abstain"
        return rows + [.field("line", "each \(proposal.optionNoun) needs " + line)]
            + resultLines(count, of: proposal) + finalistLines(proposal)
    }

    /// What a ranked or approval vote can still decide, if that is not everything.
    func finalistLines(_ proposal: ProposalJSON) -> [Line] {
        guard let finalists = proposal.tally.finalists, proposal.status == .voting else {
            return []
        }
        let list = finalists.map { "#\(Int($0) + 1)" }.joined(separator: ", ")
        return [.field("finalists", "\(list); only they can win, even if they do not lead now")]
    }

    /// The review of an approval ballot.
    func ballotLines(approving options: Set<UInt8>, on proposal: ProposalJSON) -> [Line] {
        var lines = options.sorted().map {
            Line.field("for", name(of: $0, in: proposal, isReview: true))
        }
        if options.count < proposal.tally.approval?.votes.count ?? 0 {
            lines.append(.field("against", "all other \(proposal.optionNoun)s"))
        }
        lines += finalistLines(proposal)
        if let seats = proposal.election?.seats, options.count < seats,
            proposal.tally.finalists == nil,
            options.count < proposal.candidates.count
        {
            lines.append(
                .warning(
                    "you approve \(options.count) for \(seats) seats; name everyone you accept, "
                        + "or seats may stay empty"))
        }
        return lines
    }

    /// The options of a poll, or the bids of a round. Nil for any other action.
    func optionLines(of action: ActionJSON, in proposal: ProposalJSON) -> [Line]? {
        if case .decision(.approvalPoll(let options, let winners)) = action {
            let rule = "up to \(winners) of \(options.count) options can win; nothing executes"
            return [.field("poll", rule)]
                + options.enumerated().map { .cells("option", ["\($0 + 1)", printable($1.label)]) }
        }
        guard case .decision(.fundingRound(let asset, let budget, let bids)) = action else {
            return nil
        }
        let rows = bids.enumerated().flatMap { index, bid -> [Line] in
            let over = bid.over.value == 0 ? "" : " over \(WhenText.span(bid.over.value))"
            let payment = "\(book.text(bid.amount, of: asset))\(over) to " + payee(bid.recipient)
            var alone = proposal
            alone.dryRun = proposal.optionDryRuns?.dropFirst(index).first
            let mayExecute = proposal.winners?.contains { $0 == index } ?? true
            let isOpen = mayExecute && !proposal.isOver
            let isUnused = isOpen && alone.dryRun?.unknownRecipients.isEmpty == false
            let note = isUnused ? ", an unused account" : ""
            return [.cells("bid", ["\(index + 1)", "\(printable(bid.label)): \(payment)\(note)"])]
                + (isOpen ? failureLines(of: alone) : [])
        }
        let asked = book.text(bids.map(\.amount).clampedSum, of: asset)
        let ceiling = withShare(AssetBalance(asset: asset, amount: budget))
        return rows + [.field("budget", "at most \(ceiling); the bids ask for \(asked)")]
    }

    /// `2 of 5 seats are filled`, or what the winning bids take of the budget.
    func summary(_ count: ApprovalTallyJSON, of proposal: ProposalJSON) -> String {
        let (won, capacity) = (count.winners.count, count.capacity)
        if case .decision(.fundingRound(let asset, _, _)) = proposal.actions.first {
            let (used, left) = (count.used, capacity.lowered(by: count.used.value))
            return "\(won) of \(count.votes.count) bids for \(book.text(used, of: asset)); "
                + "\(book.text(left, of: asset)) of the budget is left"
        }
        return proposal.election == nil
            ? "\(won) of \(count.votes.count) options" : "\(won) of \(capacity) seats filled"
    }

    private func resultLines(_ count: ApprovalTallyJSON, of proposal: ProposalJSON) -> [Line] {
        let label = proposal.status == .voting ? "projected" : "result"
        var lines = [Line.field(label, summary(count, of: proposal))]
        guard let election = proposal.election, let threshold = election.threshold else {
            return lines
        }
        if count.winners.isEmpty {
            lines.append(.more("nobody is seated unless \(threshold) candidates reach the line"))
        } else if !proposal.isOver || proposal.status == .executed {
            let warnings = unanimity(
                filled: count.winners.count, seats: election.seats ?? 0, threshold: threshold)
            lines += warnings.map { .warning($0) }
        }
        guard !election.tied.isEmpty, !count.winners.isEmpty else { return lines }
        return lines + [.field("tie", "with equal votes, the earlier nomination wins")]
    }

    /// `#2 Saturday`. A receipt keeps no labels.
    func name(of option: UInt8, in proposal: ProposalJSON, isReview: Bool = false) -> String {
        let candidate = proposal.candidates.dropFirst(Int(option)).first?.text
        let name =
            proposal.approvalLabels?.dropFirst(Int(option)).first.map { printable($0) }
            ?? candidate.map { isReview ? names.long($0) : names.brief($0) }
        return "#\(Int(option) + 1)" + (name.map { " " + $0 } ?? "")
    }
}

extension ProposalJSON {
    /// Whether a Yes needs `--for`.
    var takesList: Bool { election != nil || approvalLabels != nil }

    /// What the indexes of a ranking or an approval ballot stand for.
    var ballotLabels: [String] {
        approvalLabels ?? (election == nil ? labels : candidates.map(\.text))
    }

    var optionNoun: String { election != nil ? "candidate" : isPoll ? "option" : "bid" }

    /// How many dry runs stand in for the proposal's own; nil unless it has ranked options or bids.
    var optionDryRunCount: Int? { options?.count ?? (isRound ? approvalLabels?.count : nil) }

    var isRound: Bool { approvalLabels != nil && !isPoll }
}

extension ApprovalTallyJSON {
    /// Whether a recount of these ballots gives every option's votes.
    func matches(_ ballots: [BallotJSON]) -> Bool {
        votes.enumerated().allSatisfy { index, votes in
            ballots.filter { $0.approved?.contains { $0 == index } == true }.map(\.power).clampedSum
                == votes
        }
    }
}
