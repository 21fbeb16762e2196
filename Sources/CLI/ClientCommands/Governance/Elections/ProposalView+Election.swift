import API
import Chain
import CommandSupport
import Terminal

extension ProposalView {
    func candidateLines(_ proposal: ProposalJSON) -> [Line] {
        guard let election = proposal.election else { return [] }
        guard !election.candidates.isEmpty else { return [.field("candidate", "none")] }
        let penalized = proposal.penalizedCandidates
        return election.candidates.enumerated().flatMap { index, candidate in
            let profile = [candidate.profile?.statement, candidate.profile?.link]
            // A statement of many short lines must not push its rivals off the screen.
            let words = profile.flatMap { $0?.split(whereSeparator: \.isWhitespace) ?? [] }
            let loss = penalized.contains(candidate.account) ? " after forfeiting a fifth" : ""
            // Deposits matter while they can displace a candidate, and once they can be claimed.
            let hasDeposit =
                candidate.deposit > .zero && (proposal.status == .draft || proposal.isOver)
            let deposit = hasDeposit ? ", deposit \(chain.text(candidate.deposit))\(loss)" : ""
            return [
                Line.cells(
                    "candidate", ["\(index + 1)", payee(candidate.account) + deposit]),
                .quote(words.joined(separator: " ")),
            ]
        }
    }

    /// What an election changes besides the members. A voter must read this first.
    func restructuringLines(_ proposal: ProposalJSON) -> [Line] {
        guard let election = proposal.election,
            let sitting = election.committee.flatMap({ committees[$0] }),
            let seats = election.seats, let threshold = election.threshold
        else { return [] }
        let before = (
            threshold: sitting.threshold,
            seats: sitting.seats ?? UInt8(clamping: sitting.members.count)
        )
        let isResized = before != (threshold, seats)
        guard election.restructures ?? isResized else { return [] }
        let change =
            isResized
            ? "from \(before.threshold) of \(before.seats) to \(threshold) of \(seats) seats"
            : "by ending its members' term early"
                + (sitting.appointed == true ? " and making it an elected one" : "")
        return [
            .warning("this election restructures the committee, " + change),
            .more("vote No to keep the present structure; a vote for a candidate counts as Yes"),
        ]
    }

    var heldMotionLines: [Line] {
        heldMotions.map { motion in
            let payees = motion.second.payees
            let shown = payees.prefix(3).map { names.short($0.text) }.joined(separator: ", ")
            let others = payees.count > 3 ? " and \(payees.count - 3) more" : ""
            let paid = [motion].paidText.map { "pays " + printable($0) } ?? "pays nothing"
            return .field(
                "motion \(motion.first.id)",
                "“\(printable(motion.first.title))” \(paid)"
                    + (payees.isEmpty ? "" : " to " + shown + others))
        }
    }

    /// How the vote relates to a suspension or a ratification.
    func oversightLines(_ proposal: ProposalJSON) -> [Line] {
        var lines =
            (proposal.holdText(chain).map { [Line.field("hold", $0)] } ?? []) + heldMotionLines
        if let election = proposal.ratifies {
            lines.append(.field("ratifies", "the winners of election \(election)"))
        }
        if let ratification = proposal.election?.ratification {
            if let id = ratification.proposal {
                lines.append(.field("ratified", "by a yes/no vote: proposal \(id)"))
            } else if !proposal.isOver, ratification.required || proposal.petitions.reopened {
                lines.append(
                    .field("ratified", "by a yes/no vote on the winners, after the timelock"))
            }
        }
        if proposal.vetoCountsAsNo == true, proposal.status == .voting {
            lines.append(.field("veto", "counts as No in this vote"))
        }
        return lines
    }

    /// Who joins and leaves through an appointment, or through an election that has passed.
    func rosterLines(of action: ActionJSON, in proposal: ProposalJSON) -> [Line] {
        let members: [AddressJSON]
        let threshold: UInt8
        if case .decision(.appointCommittee(_, let appointed, let needed, _)) = action {
            (members, threshold) = (appointed, needed)
        } else if case .decision(.electCommittee(_, _, let needed, _)) = action,
            proposal.status == .queued, let winners = proposal.election?.winners
        {
            (members, threshold) = (winners, needed)
        } else {
            return []
        }
        guard let sitting = action.seatedCommittee(chain).flatMap({ committees[$0] }) else {
            return []
        }
        return RosterChange(sitting: sitting, members: members, threshold: threshold)
            .lines(names)
    }

    /// Each candidate's votes, and the rules that decide the seats.
    func standingLines(_ proposal: ProposalJSON) -> [Line] {
        guard let count = ElectionForecast(proposal), let mandate = proposal.election?.mandate
        else { return [] }
        let (tally, winners) = (count.tally, count.winners)
        let ranked = tally.votes.indices.sorted { (tally.votes[$1], $0) < (tally.votes[$0], $1) }
        let rows = ranked.map { index in
            let votes = Amount(tally.votes[index])
            return Line.cells(
                "votes",
                [share(votes, of: proposal.tally.yes), rounded(votes), candidate(index, in: count)])
        }
        let minimum = chain.text(Amount(tally.minimumVotes))
        let held =
            mandate.votes.map {
                (mandate.met ? "the weakest have " : "at best they have ") + chain.text($0)
            }
            ?? "too few candidates have the minimum"
        var lines =
            rows + [
                Line.field("minimum", "a seat needs \(minimum) in votes"),
                .field(
                    "mandate",
                    "\(mandate.met ? "met" : "not met"): any \(tally.threshold) of the "
                        + "winners together need \(chain.text(mandate.needed)) in votes; \(held)"),
            ]
        if !proposal.isOver {
            let label = proposal.status == .voting ? "projected" : "winners"
            lines.append(.field(label, result(of: count, isCertain: proposal.tally.passing)))
        }
        if !winners.isEmpty, winners.count < tally.leaders.count {
            lines.append(.field("vacant", "the weakest seats stay empty to meet the mandate"))
        }
        if !proposal.isOver || proposal.status == .executed {
            lines += unanimity(in: count).map { Line.warning($0) }
            lines += proposal.smallSeatWarning.map { [Line.warning($0)] } ?? []
        }
        return lines + tie(in: count).map { Line.field("tie", $0) }
    }

    /// The review of an election ballot that each of the voters casts.
    func ballotLines(_ shares: [VoteShareJSON], by voters: [WeightJSON], on proposal: ProposalJSON)
        -> [Line]
    {
        guard let before = ElectionForecast(proposal) else { return [] }
        let after = voters.reduce(into: before) { $0.cast(shares, by: $1) }
        let (old, new) = (before.winners, after.winners)
        var lines = shares.map {
            Line.cells(
                "for", [PercentText.print(basisPoints: $0.weight), names.long($0.candidate.text)])
        }
        lines.append(
            .field(
                "projected",
                "\(old == new ? "unchanged" : "with this ballot"): "
                    + result(of: after, isCertain: false)))
        lines += new.filter { !old.contains($0) }.map {
            .field("seat gained", candidate($0, in: after))
        }
        lines += old.filter { !new.contains($0) }.map {
            .field("seat lost", candidate($0, in: after))
        }
        lines += tie(in: after).map { Line.field("tie", $0) }
        lines += unanimity(in: after).map { Line.warning($0) }
        if !shares.isEmpty, shares.count < after.tally.threshold {
            lines.append(
                .warning(
                    "you back fewer than the \(after.tally.threshold) members who can "
                        + "approve a motion; if most voters do, a minority can win control"))
        }
        return lines
    }

    private func result(of count: ElectionForecast, isCertain: Bool) -> String {
        guard !count.winners.isEmpty else { return "nobody is seated, for lack of a mandate" }
        return "\(count.winners.count) of \(count.tally.seats) seats go to "
            + numbers(count.winners) + (isCertain ? "" : ", if the proposal passes")
    }

    private func unanimity(in count: ElectionForecast) -> [String] {
        unanimity(
            filled: count.winners.count, seats: count.tally.seats, threshold: count.tally.threshold)
    }

    func unanimity(filled: Int, seats: UInt8, threshold: UInt8) -> [String] {
        guard filled == threshold, filled < seats else { return [] }
        return [
            "with \(filled) of \(seats) seats filled, every member must approve: any "
                + "one can block motions, or freeze the committee by resigning"
        ]
    }

    private func tie(in count: ElectionForecast) -> [String] {
        count.tied.isEmpty
            ? [] : ["\(numbers(count.tied)) have equal votes; the earlier nomination wins"]
    }

    private func numbers(_ indexes: [Int]) -> String {
        (indexes.count == 1 ? "candidate " : "candidates ")
            + indexes.map { String($0 + 1) }.joined(separator: ", ")
    }

    private func candidate(_ index: Int, in count: ElectionForecast) -> String {
        "candidate \(index + 1), " + names.brief(count.candidates[index].text)
    }
}

extension ActionJSON {
    /// The committee that this appoints or elects.
    func seatedCommittee(_ chain: ChainInfo) -> AddressJSON? {
        let name: String
        if case .decision(.appointCommittee(let appointed, _, _, _)) = self {
            name = appointed
        } else if case .decision(.electCommittee(let elected, _, _, _)) = self {
            name = elected
        } else {
            return nil
        }
        return AddressJSON(chain.text(Committee.address(electedAs: name)))
    }
}
