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
        _ cast: BallotCast, ranking: Ranking? = nil, allocation: Allocation? = nil,
        approved: [UInt8] = [], _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let old = try proposal(cast.proposal, in: state)
        guard old.phase == .voting, var vote = old.vote, context.block.now < vote.end else {
            throw .governance(.notVoting(old.id, old.status))
        }
        try check(cast, against: old)
        try check(ranking, cast.weights, fit: old)
        if allocation == nil, approved.isEmpty,
            max(cast.weights.no, cast.weights.abstain, cast.weights.veto) < 10_000
        {
            if vote.approval != nil { throw .community(.approvalRequired(old.id)) }
            if vote.election != nil { throw .committee(.allocationRequired(old.id)) }
        }

        if vote.election != nil { try state.work(GasSchedule.electionBallot) }
        try Suspensions.checkMayTakePart(context.sender, in: old, state)
        if old.isSuspension, vote.ballots == 0 {
            try Suspensions.retractOwnPower(from: old, &vote, context, in: &state)
        }

        // A new winner from here on could not extend the vote in full; see `latestEnd`.
        let cutoff = vote.hardEnd.lowered(by: 2 * vote.row.confirm)
        if vote.finalists == nil, vote.isPassing, context.block.now > cutoff {
            vote.fixFinalists(vote.approvedOptions + vote.qualifiedOptions, context.block.revision)
        }

        let key = StateKey.ballot(old.id, context.sender)
        let before: Ballot? = state.read(key)
        var own: UInt64
        let received: UInt64
        var replacesVote = before?.own ?? 0 > 0
        if let before {
            // Everything is read at the snapshot, so that it is what it was.
            (own, received) = (before.own, before.received)
            vote.subtract(before)
        } else {
            (own, received, replacesVote) = try enter(old, &vote, context, in: &state)
            vote.ballots += 1
        }
        own = try locked(own, until: vote.end, context, in: &state)
        // Stake that has lost its power can still withdraw a vote that counts in its name.
        guard own + received > 0 || replacesVote else {
            throw .governance(.noPower(voter: context.sender, snapshot: vote.snapshot))
        }
        let weights = Oversight.counted(cast.weights, on: old, in: state)
        let amounts = Tally.split(own + received, by: weights)
        var ballot = Ballot(
            weights: weights, own: own, received: received, amounts: amounts,
            height: context.block.height, reason: cast.reason)
        (ballot.ranking, ballot.allocation, ballot.approved) = (ranking, allocation, approved)
        vote.add(ballot)
        state.write(key, ballot)
        state.emit(.governance(.ballotCast(old.id, voter: context.sender, amounts: amounts)))

        if old.isSuspension { try Suspensions.count(&vote, on: old.id, context, in: &state) }
        vote.updateLeader()
        vote.isPassing = vote.meetsThresholds && Elections.hasMandate(vote, on: old.id, in: state)
        extend(&vote, of: old, at: context.block, in: &state)
        var proposal = old
        proposal.vote = vote
        // Of all that the indexes depend on, a ballot can change only the end.
        guard vote.end != old.vote?.end else { return state.write(.proposal(old.id), proposal) }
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

    /// A change of the outcome, either way, within C of the end moves the end to C from now, never
    /// past the hard end: who waits for the last second gains nothing. A vote that ends as soon as
    /// it passes takes no more ballots then, and closes before the next block's transactions.
    private static func extend(
        _ vote: inout ProposalVote, of old: Proposal, at block: BlockContext, in state: inout State
    ) {
        let isLate = block.now >= vote.end.lowered(by: vote.row.confirm)
        guard isLate || vote.endsEarly, let limit = latestEnd(of: vote, after: old, block.revision)
        else { return }
        if vote.endsEarly, vote.isPassing, vote.end > block.now {
            vote.end = block.now
            return
        }
        let end = min(block.now.advanced(by: vote.row.confirm), limit)
        guard isLate, end > vote.end else { return }
        vote.end = end
        state.emit(.governance(.extended(old.id, end: end)))
    }

    /// How far a ballot's effect can move the end; nil if it has changed no outcome.
    private static func latestEnd(of vote: ProposalVote, after old: Proposal, _ revision: Revision)
        -> Timestamp?
    {
        guard let before = old.vote else { return nil }
        let losesSecondCall = before.meetsReducedTest && !vote.meetsReducedTest && !vote.isPassing
        if vote.isPassing != before.isPassing || losesSecondCall
            || old.isSuspension && vote.hasMajority != before.hasMajority
        {
            return vote.hardEnd
        }
        guard vote.ranked?.leader != before.ranked?.leader || vote.winners != before.winners else {
            return nil
        }
        // Any stake can swap two tied options, and must leave time to answer a late defeat.
        let keepsLast = revision.hasFinalists && vote.election == nil
        return vote.hardEnd.lowered(by: keepsLast ? vote.row.confirm : 0)
    }
}

extension ProposalVote {
    var meetsThresholds: Bool {
        guard approval == nil else { return !winners.isEmpty }
        return Tally.isPassing(tally, total: totalPower, row: row) || passesReduced
    }

    mutating func add(_ ballot: Ballot) {
        approval?.add(ballot.power, to: ballot.approved)
        if let allocation = ballot.allocation { election?.add(ballot.power, by: allocation) }
        guard let ranking = ballot.ranking else { return tally.add(ballot.amounts) }
        ranked?.matrix.add(ballot.power, along: ranking)
    }

    mutating func subtract(_ ballot: Ballot) {
        approval?.subtract(ballot.power, from: ballot.approved)
        if let allocation = ballot.allocation { election?.subtract(ballot.power, by: allocation) }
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
