import API
import Chain
import Cryptography

// Ballots and approvals are bound to the content that the caller has read, so they fail if it
// changes. Read it with `NodeClient.verified`.
extension Action {
    /// - Parameter discussion: milliseconds before the vote can open; nil for none.
    public static func propose(_ submission: ProposalSubmission, discussion: UInt64? = nil)
        -> Action
    {
        if discussion != nil || !submission.options.isEmpty {
            return .community(.propose(submission, discussion: discussion ?? 0))
        }
        return submission.documents.isEmpty
            ? .submitProposal(submission.draft)
            : .proposeWithDocuments(submission.draft, submission.documents)
    }

    public static func vote(
        _ weights: BallotWeights, on proposal: ProposalJSON, reason: String = ""
    ) -> Action {
        .castBallot(
            BallotCast(
                proposal: proposal.id, contentHash: proposal.contentHash, weights: weights,
                reason: reason))
    }

    public static func rank(_ ranking: Ranking, on proposal: ProposalJSON, reason: String = "")
        -> Action
    {
        let cast = RankingCast(
            proposal: proposal.id, contentHash: proposal.contentHash, ranking: ranking,
            reason: reason)
        return .community(.castRanking(cast))
    }

    /// Nil if the proposal is not an election.
    public static func elect(
        _ shares: [VoteShare<Address>], in proposal: ProposalJSON, reason: String = ""
    ) -> Action? {
        guard let election = proposal.election else { return nil }
        let cast = AllocationCast(
            proposal: proposal.id, contentHash: proposal.contentHash,
            candidatesHash: election.candidatesHash,
            shares: shares.sorted { $0.candidate < $1.candidate }, reason: reason)
        return .committee(.castAllocation(cast))
    }

    public static func openMotion(
        _ content: MotionContent, lifetime: UInt64 = 14 * Milliseconds.day
    ) -> Action {
        .committee(.open(content, lifetime: lifetime))
    }

    public static func approve(_ motion: MotionJSON) -> Action {
        .committee(.approve(motion.id, contentHash: motion.contentHash))
    }

    public static func reject(_ motion: MotionJSON) -> Action {
        .committee(.reject(motion.id, contentHash: motion.contentHash))
    }

    public static func execute(_ motion: MotionJSON) -> Action {
        .committee(.execute(motion.id, contentHash: motion.contentHash))
    }
}
