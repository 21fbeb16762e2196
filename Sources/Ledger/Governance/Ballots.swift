import Chain
import Cryptography
import StateTree

// Votes of holders on proposals (<doc:Governance#Voting>).
extension Governance {
    /// Counts a ballot; the latest one of an account replaces those before.
    ///
    /// With its first ballot an account takes back what it lends: that part leaves the ballots of
    /// its representatives, whether they voted already or do later. So the tally does not depend on
    /// the order of votes, and each unit of stake is counted once.
    ///
    /// - Complexity: O(places of the account and places that it is lent from), both bounded; the
    ///   number of ballots and of who named the account does not matter.
    static func cast(
        _ cast: BallotCast, ranking: Ranking? = nil, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let old = try proposal(cast.proposal, in: state)
        guard old.phase == .voting, var vote = old.vote, context.block.now < vote.end else {
            throw .governance(.notVoting(old.id, old.status))
        }
        try check(cast, against: old)
        try check(ranking, cast.weights, fit: old)

        let key = StateKey.ballot(old.id, context.sender)
        let before: Ballot? = state.read(key)
        let own: UInt64
        let received: UInt64
        if let before {
            // Everything is read at the snapshot, so that it is what it was.
            (own, received) = (before.own, before.received)
            vote.subtract(before)
        } else {
            (own, received) = try enter(context.sender, old, &vote, in: &state)
            vote.ballots += 1
        }
        guard own + received > 0 else {
            throw .governance(.noPower(voter: context.sender, snapshot: vote.snapshot))
        }
        let amounts = Tally.split(own + received, by: cast.weights)
        var ballot = Ballot(
            weights: cast.weights, own: own, received: received, amounts: amounts,
            height: context.block.height, reason: cast.reason)
        ballot.ranking = ranking
        vote.add(ballot)
        state.write(key, ballot)
        state.emit(.governance(.ballotCast(old.id, voter: context.sender, amounts: amounts)))

        vote.updateLeader()
        let isPassing = vote.meetsThresholds
        let hasNewLeader = vote.ranked?.leader != old.vote?.ranked?.leader
        let losesSecondCall = old.vote?.meetsReducedTest == true && !vote.meetsReducedTest
        if isPassing != vote.isPassing || hasNewLeader || losesSecondCall && !isPassing {
            vote.isPassing = isPassing
            extend(&vote, of: old.id, at: context.block, in: &state)
        }
        var proposal = old
        proposal.vote = vote
        store(proposal, replacing: old, in: &state)
    }

    static func cast(
        _ ranked: RankingCast, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let summary = BallotCast(
            proposal: ranked.proposal, contentHash: ranked.contentHash,
            weights: ranked.ranking.summary, reason: ranked.reason)
        try cast(summary, ranking: ranked.ranking, context, in: &state)
    }

    private static func check(_ ranking: Ranking?, _ weights: BallotWeights, fit proposal: Proposal)
        throws(Rejection)
    {
        switch (proposal.vote?.ranked, ranking) {
        case (nil, nil): break
        case (nil, .some): throw .community(.notRanked(proposal.id))
        case (.some, nil):
            guard weights.abstain == 10_000 || weights.veto == 10_000 else {
                throw .community(.rankingRequired(proposal.id))
            }
        case (let count?, let ranking?):
            guard ranking.isComplete(optionCount: count.optionCount) else {
                throw .community(.rankingIncomplete)
            }
        }
    }

    private static func check(_ cast: BallotCast, against proposal: Proposal) throws(Rejection) {
        guard cast.contentHash == proposal.contentHash else {
            throw .governance(.contentDiffers(proposal.id))
        }
        guard cast.weights.isComplete else {
            throw .governance(.weightsIncomplete(sum: cast.weights.sum))
        }
        let characters = cast.reason.unicodeScalars.count
        guard characters <= reasonCharactersMax else {
            throw .governance(.reasonTooLong(characters: UInt64(characters)))
        }
    }

    /// The first vote of an account: weighs it, and takes its parts back from its representatives.
    ///
    /// - Returns: its own power and what it was lent, less what was taken back from it.
    private static func enter(
        _ voter: Address, _ proposal: Proposal, _ vote: inout ProposalVote, in state: inout State
    ) throws(Rejection) -> (own: UInt64, received: UInt64) {
        let snapshot = vote.snapshot
        let (held, lent) = try state.searching { state, count throws(Rejection) in
            var prices = StakePrices(at: snapshot)
            let held = try VotingPower.held(
                by: voter, proposal.group, &prices, in: state, counting: count)
            let lent = try VotingPower.received(
                by: voter, proposal.group, &prices, in: state, counting: count)
            return (held, lent)
        }
        for part in held.lent {
            try takeBack(part, of: voter, proposal, &vote, in: &state)
        }
        guard lent > 0 else { return (held.own, 0) }
        let retracted = retracted(from: voter, proposal.id, in: state)
        guard state.require(retracted <= lent, "what was taken back was lent: \(retracted)") else {
            return (held.own, 0)
        }
        return (held.own, lent - retracted)
    }

    private static func takeBack(
        _ lent: VotingPower.Lent, of voter: Address, _ proposal: Proposal,
        _ vote: inout ProposalVote, in state: inout State
    ) throws(Rejection) {
        let representative = lent.representative.account
        let snapshot = vote.snapshot
        let counted = try state.searching { state, count throws(Rejection) in
            try Received.counted(
                with: representative, proposal.group, at: snapshot, in: state, counting: count)
        }
        let part = lent.sum(within: counted)
        guard part > 0 else { return }
        state.write(
            .representation(.retracted(proposal.id, representative)),
            retracted(from: representative, proposal.id, in: state) + part)

        let key = StateKey.ballot(proposal.id, representative)
        guard var ballot: Ballot = state.read(key) else { return }
        guard ballot.received >= part, ballot.weights.isComplete else {
            return state.violate("a ballot carries what is taken back: \(part)")
        }
        vote.subtract(ballot)
        ballot.received -= part
        ballot.amounts = Tally.split(ballot.power, by: ballot.weights)
        vote.add(ballot)
        state.write(key, ballot)
        state.emit(
            .governance(
                .takenBack(
                    proposal.id, representative: representative, by: voter, power: part,
                    amounts: ballot.amounts)))
    }

    /// What accounts that voted took back from a representative.
    static func retracted(
        from representative: Address, _ id: ProposalID, in state: State
    ) -> UInt64 {
        state.read(.representation(.retracted(id, representative)), as: UInt64.self) ?? 0
    }

    /// A change of the outcome, either way, within C of the end moves the end to C from now, never
    /// past the hard end: who waits for the last second gains nothing. A vote that ends as soon as
    /// it passes takes no more ballots then, and closes before the next block's transactions.
    private static func extend(
        _ vote: inout ProposalVote, of id: ProposalID, at block: BlockContext, in state: inout State
    ) {
        if vote.endsEarly, vote.isPassing, vote.end > block.now {
            vote.end = block.now
            return
        }
        guard block.now >= vote.end.lowered(by: vote.row.confirm) else { return }
        let end = min(block.now.advanced(by: vote.row.confirm), vote.hardEnd)
        guard end > vote.end else { return }
        vote.end = end
        state.emit(.governance(.extended(id, end: end)))
    }
}

extension ProposalVote {
    var meetsThresholds: Bool {
        Tally.isPassing(tally, total: totalPower, row: row) || passesReduced
    }

    fileprivate mutating func add(_ ballot: Ballot) {
        guard let ranking = ballot.ranking else { return tally.add(ballot.amounts) }
        ranked?.matrix.add(ballot.power, along: ranking)
    }

    fileprivate mutating func subtract(_ ballot: Ballot) {
        guard let ranking = ballot.ranking else { return tally.subtract(ballot.amounts) }
        ranked?.matrix.subtract(ballot.power, along: ranking)
    }
}

extension BallotAmounts {
    /// No sum overflows: all ballots together are at most the total power.
    mutating func add(_ other: BallotAmounts) {
        yes += other.yes
        no += other.no
        abstain += other.abstain
        veto += other.veto
    }

    mutating func subtract(_ other: BallotAmounts) {
        yes -= other.yes
        no -= other.no
        abstain -= other.abstain
        veto -= other.veto
    }
}
