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

    /// A ballot in an approval vote: an election, a funding round or a poll.
    ///
    /// - Parameter options: the indexes of the candidates, bids or labels, counted from 0.
    public static func approve(
        _ options: Set<UInt8>, on proposal: ProposalJSON, reason: String = ""
    ) -> Action {
        let cast = ApprovalCast(
            proposal: proposal.id, contentHash: proposal.contentHash,
            candidatesHash: proposal.election?.candidatesHash, approved: options.sorted(),
            reason: reason)
        return .community(.castApproval(cast))
    }

    /// A ballot for candidates by address. An approval vote gives each the whole power, whatever
    /// its weight. Nil if the proposal is not an election, or an approval vote lacks a candidate.
    public static func elect(
        _ shares: [VoteShare<Address>], in proposal: ProposalJSON, reason: String = ""
    ) -> Action? {
        guard let election = proposal.election else { return nil }
        if proposal.tally.approval != nil {
            let indexes = shares.compactMap { share in
                election.candidates.firstIndex { $0.account.names(share.candidate) }
            }
            guard indexes.count == shares.count else { return nil }
            return approve(Set(indexes.map(UInt8.init(clamping:))), on: proposal, reason: reason)
        }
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

extension AddressJSON {
    fileprivate func names(_ address: Address) -> Bool {
        // The last `1` separates the chain's prefix from the data.
        text == address.text(prefix: String(text[..<(text.lastIndex(of: "1") ?? text.endIndex)]))
    }
}
