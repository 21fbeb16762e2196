import Chain
import Texts

/// Something that happens to a proposal. Notifications, the feed and the calendar all derive from
/// `ProposalJSON.moments` (<doc:RecordsReference#Notification-types>).
package struct ProposalMoment: Sendable {
    package enum Kind: String, Sendable {
        case draftPublished, awaitingVote, voteOpened, voteExtended, secondCall, voteClosing
        case proposalPassed, proposalRejected, executionDelayed, proposalExecuted, proposalEnded
        case nominationsOpened
    }

    package let kind: Kind
    /// Identifies the moment within its chain, on every node alike.
    package let key: String
    package let time: Timestamp
    /// Nil for an extension or a reminder, which change no status.
    package let step: StepJSON?
    /// Contains no user text.
    package let headline: String
    package let details: String
    /// False for a moment that is not worth a message. The feed still lists it.
    package let isAnnounced: Bool
}

extension ProposalJSON {
    /// Oldest first.
    ///
    /// - Parameter lead: how many milliseconds before its end a vote is closing soon.
    package func moments(at now: Timestamp, lead: UInt64) -> [ProposalMoment] {
        let steps = history.indices.map { moment(ofStep: $0) }
        guard status == .voting, let opening = history.last, let end = endsAtMs else {
            return steps
        }
        func make(_ kind: ProposalMoment.Kind, _ key: String, before span: UInt64) -> ProposalMoment
        {
            ProposalMoment(
                kind: kind, key: key, time: max(opening.timeMs, end.lowered(by: span)), step: nil,
                headline: headline(kind, status),
                details: details(kind, reason: "", isCurrent: true),
                isAnnounced: true)
        }
        var current: [ProposalMoment] = []
        if let number = extensionNumber {
            // A late hold moves the hard end too, and so can repeat a number.
            let hold = suspension?.holding == true ? ".held" : ""
            let key = "extended.\(id).\(opening.height).\(number)\(hold)"
            current.append(make(.voteExtended, key, before: rules.confirm.value))
        }
        if now < end, end <= now.advanced(by: lead) {
            current.append(make(.voteClosing, "closing.\(id).\(opening.height)", before: lead))
        }
        return steps + current.sorted { $0.time < $1.time }
    }

    /// The moment of a status change, even if a receipt no longer has that step.
    package func moment(of status: Name<ProposalStatus>, at height: Height) -> ProposalMoment {
        if let index = history.lastIndex(where: { $0.height == height && $0.status == status }) {
            return moment(ofStep: index)
        }
        let kind = kind(of: status, after: nil)
        return ProposalMoment(
            kind: kind, key: "\(id):\(height)", time: submittedAtMs ?? Timestamp(0), step: nil,
            headline: headline(kind, status), details: details(kind, reason: "", isCurrent: false),
            isAnnounced: isAnnounced(kind))
    }

    /// What ends the current phase.
    package var deadline: (name: String, time: Timestamp)? {
        switch status.value {
        case .draft:
            discussion.map { (election == nil ? "Discussion ends" : "Nominations end", $0.untilMs) }
        case .deposit: deposit.missing > .zero ? depositUntilMs.map { ("Deposit due", $0) } : nil
        case .voting: endsAtMs.map { ("Voting ends", $0) }
        case .queued:
            failure.map { ("Retries end", $0.untilMs) } ?? etaMs.map { ("Timelock ends", $0) }
        case .executed, .expired, .rejected, .vetoed, .failed, .cancelled, nil: nil
        }
    }

    /// Nil unless the vote is extended. Extensions count in tenths of the confirmation period, so
    /// that a voter who flips the outcome in every block cannot flood a mailing list.
    private var extensionNumber: UInt64? {
        guard let end = endsAtMs, let hardEnd = hardEndsAtMs else { return nil }
        // The inverse of `TrackRow.hardEnd`.
        let scheduled = hardEnd.lowered(by: UInt64(clamping: 5 * UInt128(rules.confirm.value)))
        guard end > scheduled else { return nil }
        return (end.value - scheduled.value) / max(1, rules.confirm.value / 10)
    }

    /// A receipt has neither a title nor actions.
    private var isKnownPoll: Bool { isPoll && !title.isEmpty }

    private func moment(ofStep index: Int) -> ProposalMoment {
        let step = history[index]
        let kind = kind(of: step.status, after: history[..<index].last?.status)
        return ProposalMoment(
            kind: kind, key: "\(id):\(step.height):\(index)", time: step.timeMs, step: step,
            headline: headline(kind, step.status),
            details: details(kind, reason: step.reason, isCurrent: index == history.count - 1),
            isAnnounced: isAnnounced(kind))
    }

    private func kind(of status: Name<ProposalStatus>, after previous: Name<ProposalStatus>?)
        -> ProposalMoment.Kind
    {
        switch status.value {
        case .draft: election == nil ? .draftPublished : .nominationsOpened
        case .deposit: .awaitingVote
        case .voting: status == previous ? .secondCall : .voteOpened
        case .queued: status == previous ? .executionDelayed : .proposalPassed
        case .executed: .proposalExecuted
        case .rejected, .vetoed: .proposalRejected
        case .expired, .failed, .cancelled, nil: .proposalEnded
        }
    }

    private func isAnnounced(_ kind: ProposalMoment.Kind) -> Bool {
        // A poll without a timelock is adopted in the next block.
        if kind == .proposalPassed { return !isKnownPoll || rules.delay.value > 0 }
        // Withdrawing is free while a proposal awaits its vote, and nobody has heard of it yet.
        if kind == .proposalEnded { return totalPower != nil || revisions != nil }
        return kind != .awaitingVote
    }

    private func headline(_ kind: ProposalMoment.Kind, _ status: Name<ProposalStatus>) -> String {
        let text =
            switch kind {
            case .draftPublished: "Open for discussion"
            case .nominationsOpened: "Open for nominations"
            case .awaitingVote: "Awaiting a vote"
            case .voteOpened: self.status == .voting ? "Voting is open" : "Voting opened"
            case .voteExtended: "Voting extended"
            case .secondCall: "Second call"
            case .voteClosing: "Voting closes soon"
            case .proposalPassed: "Passed"
            case .executionDelayed:
                election?.ratification == nil || failure != nil
                    ? "Passed, execution delayed" : "Winners need ratification"
            case .proposalExecuted:
                election != nil ? "Winners seated" : isKnownPoll ? "Adopted" : "Executed"
            case .proposalRejected, .proposalEnded:
                status.text.prefix(1).uppercased() + status.text.dropFirst()
            }
        return "\(text): proposal \(id)"
    }

    private func details(_ kind: ProposalMoment.Kind, reason: String, isCurrent: Bool) -> String {
        var sentences: [String?] = []
        if election?.restructures == true, status == .draft || status == .voting {
            sentences.append(
                "This election restructures the committee. Vote No to keep its present structure.")
        }
        if suspension != nil, kind == .voteOpened {
            sentences.append("Yes votes of 3% hold the committee's waiting motions until it ends.")
        }
        if kind == .secondCall {
            sentences.append("Turnout was too low. It now passes unless enough members vote No.")
        } else if kind == .voteExtended {
            sentences.append("A late ballot changed the outcome.")
        } else if !reason.isEmpty {
            sentences.append("Reason: " + reason + (reason.hasSuffix(".") ? "" : "."))
        }
        if isCurrent, let deadline {
            sentences.append("\(deadline.name) at \(deadline.time.minuteText).")
        } else if kind == .voteOpened || kind == .secondCall, status != .voting {
            sentences.append("Voting has since ended.")
        }
        if [.proposalPassed, .proposalRejected, .proposalExecuted].contains(kind), status != .voting
        {
            sentences += [winner.map { "The winner is option \(optionText($0))." }, tieExplanation]
            if kind != .proposalRejected {
                sentences += electionResult(isCurrent: isCurrent) + approvalResult
            }
        }
        if [.proposalRejected, .proposalEnded].contains(kind), election != nil,
            status != .cancelled
        {
            sentences.append("Nobody was seated. An appointment can fill the committee instead.")
        }
        return sentences.compactMap(\.self).joined(separator: " ")
    }

    /// What holders can do about an election's winners during its timelock.
    private var objectionAdvice: String {
        guard let ratification = election?.ratification else {
            return "Until the timelock ends, a petition can reopen the vote."
        }
        return ratification.required
            ? "A yes/no vote on the winners opens when the timelock ends."
            : "Until the timelock ends, 3% of the voting power can demand a yes/no vote on the "
                + "winners, by the petition to reopen."
    }

    /// Nil unless a winner has under half of an even share of the votes, and under 5% of all power.
    package var smallSeatWarning: String? {
        guard let election, election.mandate != nil, let total = totalPower,
            let seats = election.seats,
            let least = election.candidates.filter({ election.winners.contains($0.account) })
                .map(\.votes.value).min(),
            !Ratio(1, 20).isReached(by: least, of: total.value),
            !Ratio(1, 2 * UInt32(max(seats, 1))).isReached(by: least, of: tally.yes.value)
        else { return nil }
        let tenths = multiplyDividingDown(least, 1_000, by: total.value) ?? 0
        return "A seat was won with only \(tenths / 10).\(tenths % 10)% of the voting power."
    }

    private var approvalResult: [String] {
        guard let winners, let count = tally.approval?.votes.count else { return [] }
        if let election, let seats = election.seats {
            let names = election.winners.map(\.text).joined(separator: ", ")
            return ["\(winners.count) of \(seats) seats are filled.", "Winners: \(names)."]
        }
        let names = winners.map(optionText).joined(separator: ", ")
        return ["\(winners.count) of \(count) \(isPoll ? "options" : "bids") won: \(names)."]
    }

    private func electionResult(isCurrent: Bool) -> [String?] {
        guard let election, let threshold = election.threshold, !election.winners.isEmpty,
            let mandate = election.mandate?.votes, let total = totalPower
        else { return [] }
        let percent = multiplyDividingDown(mandate.value, 100, by: total.value) ?? 0
        let isContestable = isCurrent && petitions.reopen.open
        // Addresses are long, and a notice may be cut short, so they come last.
        return [
            "Any \(threshold) winners can act; the weakest such group has \(percent)% of the "
                + "voting power.",
            isContestable ? objectionAdvice : nil, smallSeatWarning,
            election.tied.isEmpty
                ? nil : "A tie for the last seats went to the earlier nominations.",
            "Winners: " + election.winners.map(\.text).joined(separator: ", ") + ".",
        ]
    }
}

extension Timestamp {
    /// `2027-01-31 12:00 UTC`
    package var minuteText: String {
        String(TimeText.print(self).prefix(16)).replacing("T", with: " ") + " UTC"
    }
}
