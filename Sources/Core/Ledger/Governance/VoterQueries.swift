import Chain
import Cryptography
import StateTree

/// An account's answer to a proposal, as the account's own list shows it.
public struct VotedProposalView: Hashable, Sendable {
    public let proposal: ProposalID
    public let title: String
    public let status: ProposalStatus
    public let ballot: BallotView
    public let options: [ProposalOption]
    /// Nil unless the proposal is an election.
    public var candidates: CandidateList?
    /// Nil unless the proposal is an approval poll or a funding round.
    public var approvalLabels: [String]?
}

extension GovernanceQueries {
    /// Proposals that one question looks through: an account may have voted on few of them.
    static let proposalsScannedMax = 1_000

    /// The proposals that an account voted on, the newest first.
    ///
    /// - Parameters:
    ///   - before: the cursor: only proposals below this one.
    ///   - limit: at most `limitMax`.
    ///   - archived: finds a ballot that the state no longer has.
    /// - Returns: also the cursor of what may follow; nil if nothing does.
    public static func ballots(
        by voter: Address, before: ProposalID? = nil, limit: Int, over reader: some StateReader,
        archived: (ProposalID) -> (ballot: Ballot, content: ProposalContent?)? = { _ in nil }
    ) -> (found: [VotedProposalView], next: ProposalID?) {
        let state = State(over: reader)
        var found: [VotedProposalView] = []
        var id = min(before ?? ProposalID(.max), lastProposal(over: reader).advanced(by: 1))
        for _ in 0..<proposalsScannedMax where found.count < min(max(limit, 0), limitMax) {
            guard id > ProposalID(1) else { return (found, nil) }
            id = id.lowered(by: 1)
            let live: Ballot? = state.read(.ballot(id, voter))
            guard let (ballot, kept) = live.map({ ($0, nil) }) ?? archived(id),
                let proposal: Proposal = state.read(.proposal(id))
            else { continue }
            let content = kept ?? state.read(.proposalContent(id), as: ProposalContent.self)
            found.append(
                VotedProposalView(
                    proposal: id, title: content?.title ?? "", status: proposal.status,
                    ballot: BallotView(voter: voter, ballot: ballot),
                    options: content?.options ?? [],
                    candidates: proposal.isElection ? Nominations.list(of: id, in: state) : nil,
                    approvalLabels: content?.decisions.approvalLabels))
        }
        return (found, id > ProposalID(1) ? id : nil)
    }

    /// Nil for a proposal that nobody made, and for one of which only a receipt is left.
    public static func title(of id: ProposalID, over reader: some StateReader) -> String? {
        State(over: reader).read(.proposalContent(id), as: ProposalContent.self)?.title
    }
}
