import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

extension Mainnet {
    static let carol = Community.members[2]

    var state: State { State(over: chain.state) }

    func units(of account: Address) -> UInt64 { state.balance(of: account).value }

    func stream(_ id: StreamID) -> StreamView? { Queries.stream(id, at: now, over: chain.state) }

    /// Passes a decision, and returns the stream that it creates.
    func fund(_ decision: CommunityDecision) throws -> StreamID {
        try #require(try outcome(of: approve(.community(decision))) == .executed)
        return try #require(state.read(.streams(.lastStream), as: StreamID.self))
    }

    func attempt(_ action: CommunityAction, by sender: Address) throws -> String {
        try attempt(chain.signed(chain.transaction([.community(action)], from: sender)))
    }

    func submit(_ submission: ProposalSubmission, discussion: UInt64 = 0) throws -> ProposalID {
        try send(.community(.propose(submission, discussion: discussion)))
        try chain.append()
        return GovernanceQueries.lastProposal(over: chain.state)
    }

    func rank(_ ranks: [UInt8], on id: ProposalID, by voters: some Sequence<Address>) throws {
        let cast = RankingCast(
            proposal: id, contentHash: try proposal(id).contentHash, ranking: Ranking(ranks))
        for voter in voters { try send(.community(.castRanking(cast)), from: voter) }
    }

    func pause(_ module: PausableModule) throws {
        let pause = ModulePause(module: module, duration: Milliseconds.day)
        try #require(try outcome(of: approve(.pause(pause))) == .executed)
    }

    /// How many state entries the community features hold, apart from their counter.
    var communityEntries: Int {
        [112, 113, 115, 116, 117, 118, 119, 120, 121].reduce(0) { (sum, kind: UInt8) in
            sum
                + state.entries(in: StateKeyRange(StateKeyKind(.governance, kind)), limit: .max)
                .count
        }
    }
}

extension ProposalSubmission {
    /// One list makes a yes/no proposal, and several a ranked one. By default, the deposit suffices
    /// on every track.
    static func of(
        _ lists: [[Decision]], body: String = "", deposit: UInt64 = 2_000,
        conditions: [ProposalCondition] = [], documents: [Document] = []
    ) -> ProposalSubmission {
        let draft = ProposalDraft(
            title: "t", body: body, decisions: Array(lists.joined()), conditions: conditions,
            deposit: .whole(deposit))
        let options = lists.enumerated().map {
            ProposalOption("\($0)", actionCount: UInt8($1.count))
        }
        return ProposalSubmission(
            draft, documents: documents, options: lists.count > 1 ? options : [])
    }
}
