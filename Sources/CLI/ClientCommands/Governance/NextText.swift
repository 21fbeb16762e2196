import API
import Chain
import CommandSupport
import Terminal
import Texts

/// What comes next for a proposal, what it still lacks, and what somebody can do about it.
struct NextText {
    let view: ProposalView
    /// The keys here that have a weight in the vote; nil if nobody asked.
    var voters: [String]?
    /// Whether all of those have voted.
    var hasVoted = false
    var earliest = EarliestVote.none

    private static let depositorsShown = 4

    /// - Parameter depositors: of an ended proposal, whose deposits are still there.
    func lines(_ proposal: ProposalJSON, depositors: [DepositorJSON]? = nil) -> [Line] {
        steps(proposal, depositors).map { .sentence($0).hint }
    }

    private func steps(_ proposal: ProposalJSON, _ depositors: [DepositorJSON]?) -> [String] {
        switch proposal.status.value {
        case .draft: draft(proposal)
        case .deposit: deposit(proposal)
        case .voting: voting(proposal)
        case .queued: queued(proposal)
        case .executed, .expired, .rejected, .vetoed, .failed, .cancelled, nil:
            appointment(after: proposal) + refund(proposal, depositors) + candidateRefunds(proposal)
        }
    }

    func schedule(ofDraft proposal: ProposalJSON) -> [String] {
        guard let discussion = proposal.discussion else { return [] }
        let missing = proposal.deposit.missing
        let funding = missing > .zero ? "; the vote needs \(view.chain.text(missing)) more" : ""
        if let threshold = proposal.election?.threshold {
            let absent = Int(threshold) - proposal.candidates.count
            let candidates =
                absent > 0
                ? "\(absent) more must stand, or the election expires and a fifth of the "
                    + "proposal's deposit is forfeited" : "enough candidates stand for a vote"
            return [
                "nominations end at \(WhenText.print(at: discussion.untilMs))" + funding,
                candidates,
                "no candidate can withdraw or be displaced after "
                    + WhenText.print(at: discussion.revisableUntilMs),
            ]
        }
        let left = ProposalRevision.countMax > proposal.revisions?.count.value ?? 0
        return [
            "the discussion ends at \(WhenText.print(at: discussion.untilMs))" + funding,
            left
                ? "the deadline for revisions (--revises \(proposal.id)) is "
                    + WhenText.print(at: discussion.revisableUntilMs) : "no revisions are left",
        ]
    }

    private func draft(_ proposal: ProposalJSON) -> [String] {
        let opening = earliest.opening(of: proposal).map {
            ["the vote opens \(WhenText.print(opening: $0.time)): \($0.reason)"]
        }
        let candidacy = proposal.election?.minimumDeposit.map {
            [
                "to stand, for a deposit of \(view.chain.text($0)): "
                    + NextCommand.text(
                        ["gov", "stand", "\(proposal.id)"], from: [view.names.signer ?? "NAME"])
            ]
        }
        return schedule(ofDraft: proposal) + (opening ?? []) + (candidacy ?? [])
            + ["to comment: " + command(["gov", "comment", "\(proposal.id)", "TEXT"], proposal)]
    }

    private func deposit(_ proposal: ProposalJSON) -> [String] {
        let missing = proposal.deposit.missing
        let opening = earliest.opening(of: proposal).map {
            "the vote opens \(WhenText.print(opening: $0.time)): \($0.reason)"
        }
        func command(_ amount: String) -> String {
            self.command(["gov", "deposit", "\(proposal.id)", amount], proposal)
        }
        guard missing > .zero else {
            // The ledger takes no less than a 64th of the required deposit.
            let least = Amount(proposal.deposit.required.value / 64 + 1)
            let usual = (try? view.chain.amount("10", "")) ?? least
            return [
                opening
                    ?? "the vote opens when its track has a free slot; a larger deposit moves it "
                    + "up the queue: "
                    + command(
                        view.chain.text(max(usual, least)).replacing(" ", with: "").lowercased())
            ]
        }
        let amount = view.chain.text(missing)
        return [
            "\(amount) more \(opening == nil ? "open the vote" : "are needed for the vote"): "
                + command(amount.replacing(" ", with: "").lowercased()),
            "otherwise the proposal expires at \(WhenText.print(at: proposal.depositUntilMs))",
        ] + (opening.map { [$0] } ?? [])
    }

    private func voting(_ proposal: ProposalJSON) -> [String] {
        // Before the first ballot, the thresholds say all that it needs.
        (proposal.tally.cast.value == 0 ? [] : outlook(proposal)) + moved(proposal)
            + (hasVoted ? [] : [howToVote(proposal)])
    }

    private func outlook(_ proposal: ProposalJSON) -> [String] {
        guard let total = proposal.totalPower else { return [] }
        let delay = proposal.rules.delay.value
        if proposal.tally.secondCall?.decisive == true {
            let doubled = WhenText.span(delay.advanced(clampingBy: delay))
            return ["if it passes the reduced test, it executes \(doubled) after the vote ends"]
        }
        guard !proposal.tally.passing else {
            let when = delay == 0 ? "when" : "\(WhenText.span(delay)) after"
            return proposal.isPoll
                ? [] : ["if it passes, it executes \(when) the vote ends"]
        }
        // The result says what each option needs.
        guard proposal.tally.approval == nil else { return [] }
        if let election = proposal.election, election.mandate?.met == false {
            return ["it needs more votes for at least \(election.threshold ?? 1) of the candidates"]
        }
        let votes = proposal.options == nil ? "Yes votes" : "votes for its best option"
        let cure = VoteCount(proposal.tally, total: total).missingYes.map {
            "to pass, it needs \(view.chain.text($0)) more in \(votes)"
        }
        var steps = [cure ?? "more \(votes) alone can no longer pass it"]
        if proposal.rules.endsEarly == true { steps.append("voting ends as soon as it passes") }
        if proposal.tally.secondCall?.met == true {
            steps.append("otherwise it gets a second call: one more period, with a reduced test")
        }
        return steps
    }

    private func howToVote(_ proposal: ProposalJSON) -> String {
        if proposal.options != nil, voters != [] {
            let order = RankingText(labels: proposal.labels).example
            return "to vote, put the options in your order: "
                + NextCommand.text(
                    ["gov", "vote", "\(proposal.id)", "--rank=" + order], from: hands)
        }
        if proposal.takesList, voters != [] {
            // A ready-made list would favour its options.
            return "to vote, list every \(proposal.optionNoun) that you accept, with commas: "
                + NextCommand.text(
                    ["gov", "vote", "\(proposal.id)", "--for", "NUMBERS"], from: hands)
        }
        let options =
            proposal.vetoCountsAsNo == true ? "yes, no or abstain" : "yes, no, abstain or veto"
        return voters == []
            ? "none of your keys has voting power in this vote"
            : "to vote (\(options)): "
                + NextCommand.text(["gov", "vote", "\(proposal.id)", "yes"], from: hands)
    }

    private func seating(_ election: ProposalJSON, _ ratification: RatificationJSON) -> [String] {
        if let id = ratification.proposal {
            return [
                "the winners are seated if their ratification passes: "
                    + NextCommand.text(["gov", "show", "\(id)"])
            ]
        }
        let time = WhenText.print(at: election.etaMs)
        guard !ratification.required, !election.petitions.reopened else {
            return ["a yes/no vote on the winners opens at \(time)"]
        }
        return [
            "the winners are seated at \(time)",
            "until then holders can demand a yes/no vote on them: "
                + petitionCommand("reopen", election),
        ]
    }

    /// A petition does not list its signers, so a key is suggested only while nobody has signed.
    private func petitionCommand(_ kind: String, _ proposal: ProposalJSON) -> String {
        let petition = kind == "reopen" ? proposal.petitions.reopen : proposal.petitions.cancel
        return NextCommand.text(
            ["gov", "petition", kind, "\(proposal.id)"],
            from: petition.power == .zero ? hands : ["NAME"])
    }

    /// Who can vote or sign a petition here.
    private var hands: [String] {
        if let voters, !voters.isEmpty { return voters }
        return [view.names.signer ?? "NAME"]
    }

    /// A command that anybody may send; the proposer is likely to want it.
    private func command(_ words: [String], _ proposal: ProposalJSON) -> String {
        let proposer = view.names.signer(of: proposal.proposer.text)
        return NextCommand.text(words, from: [proposer ?? view.names.signer ?? "NAME"])
    }

    /// Says so if the end is not the one that the vote opened with: then it is nearer to the hard
    /// end than five times the confirmation. A standstill of the chain moves both.
    private func moved(_ proposal: ProposalJSON) -> [String] {
        guard let end = proposal.endsAtMs, let hardEnd = proposal.hardEndsAtMs,
            !proposal.petitions.reopened, hardEnd >= end,
            (hardEnd.value - end.value) / 5 < proposal.rules.confirm.value
        else { return [] }
        // A suspension's hold extends its vote too, even past the hard end.
        guard proposal.suspension == nil else { return ["voting was extended by a late vote"] }
        return [
            "voting was extended because the outcome changed late; it ends no later than "
                + WhenText.print(at: hardEnd)
        ]
    }

    private func queued(_ proposal: ProposalJSON) -> [String] {
        if let ratification = proposal.election?.ratification, proposal.failure == nil {
            return seating(proposal, ratification)
        }
        guard let failure = proposal.failure else {
            let (offer, kind) =
                proposal.petitions.reopen.open
                ? ("have the vote reopened, or `cancel` it", "reopen") : ("cancel it", "cancel")
            let time = WhenText.print(at: proposal.etaMs)
            let petition =
                "until then holders can \(offer): " + petitionCommand(kind, proposal)
            guard proposal.history.last?.code == "election.awaits_appointment" else {
                return ["it executes when its timelock ends", petition]
            }
            return [
                "it waits until at least \(time), and may expire if the appointment passes",
                petition,
            ]
        }
        return [
            "execution is retried at the start of the next three epochs, and on request: "
                + command(["gov", "execute", "\(proposal.id)"], proposal),
            "it fails permanently at \(WhenText.print(at: failure.untilMs))",
        ]
    }

    private func appointment(after proposal: ProposalJSON) -> [String] {
        guard let name = proposal.election?.name, proposal.status != .executed,
            proposal.status != .cancelled
        else { return [] }
        guard let election = proposal.election else { return [] }
        let backed = election.candidates.enumerated().filter { $1.votes > .zero }
            .sorted { ($1.element.votes, $0.offset) < ($0.element.votes, $1.offset) }
        let leaders = backed.prefix(Int(election.seats ?? 0)).map { printable($1.account) }
        let members = leaders.isEmpty ? "ACCOUNTS" : leaders.joined(separator: ",")
        var words = ["gov", "propose", "appoint", printable(name), "--members", members]
        if let threshold = election.threshold, threshold <= leaders.count {
            words += ["--threshold", "\(threshold)"]
        }
        if let term = election.term?.value, term > 0 {
            words += ["--term", DurationText.print(term)]
        }
        let offer = leaders.isEmpty ? "members" : "its leaders, or a list that you edit,"
        return [
            "this election seated nobody; to appoint \(offer) instead: " + command(words, proposal)
        ]
    }

    /// What of the deposit comes back to whom.
    func refund(_ proposal: ProposalJSON, _ depositors: [DepositorJSON]?) -> [String] {
        let refund = proposal.deposit.refund
        if refund == "none" { return ["the deposit is forfeited"] }
        guard let depositors, !depositors.isEmpty else { return [] }
        let cause =
            if proposal.election != nil, proposal.totalPower == nil, proposal.status == .expired {
                "too few candidates stood"
            } else if proposal.totalPower == nil, proposal.status == .cancelled {
                "the draft was withdrawn"
            } else { "the quorum was not met" }
        let isWhole = refund == "all"
        let parts = depositors.prefix(NextText.depositorsShown).map { depositor in
            let amount = isWhole ? depositor.amount : NextText.fourFifths(of: depositor.amount)
            return view.chain.text(amount) + " to " + view.names.brief(depositor.account.text)
        }
        let others = depositors.count - parts.count
        let own = depositors.compactMap { view.names.signer(of: $0.account.text) }
        let loss = isWhole ? "" : " (80%, because \(cause))"
        return [
            "to refund the deposit, " + parts.joined(separator: ", ")
                + (others > 0 ? " and \(others) others" : "") + loss + ": "
                + NextCommand.text(
                    ["gov", "claim", "\(proposal.id)"], from: own.isEmpty ? ["NAME"] : own)
        ]
    }

    private func candidateRefunds(_ proposal: ProposalJSON) -> [String] {
        let owed = proposal.election?.candidates.filter { $0.deposit > .zero } ?? []
        guard !owed.isEmpty else { return [] }
        let own = owed.compactMap { view.names.signer(of: $0.account.text) }
        return [
            "candidates can reclaim their deposits: "
                + NextCommand.text(
                    ["gov", "claim", "\(proposal.id)"], from: own.isEmpty ? ["NAME"] : own)
        ]
    }

    /// As the ledger pays it: the fifth that is lost is rounded up.
    private static func fourFifths(of amount: Amount) -> Amount {
        amount.lowered(by: amount.value / 5 + (amount.value % 5 > 0 ? 1 : 0))
    }
}
