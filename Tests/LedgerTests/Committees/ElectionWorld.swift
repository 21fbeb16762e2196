import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// A mainnet on which five days of nominations for the board have just begun.
struct ElectionWorld {
    private static let keys = (300..<340).map { Community.signingKey($0).publicKey }
    /// Each has 10,000 tokens and no stake.
    static let nominees = keys.map { Address($0) }

    let net: Mainnet
    let id = ProposalID(1)
    /// When the last fifth of the nominations begins.
    let lock: Timestamp

    /// - Parameters:
    ///   - term: of the sitting board; by default, one in which the election is regular.
    ///   - prepare: runs before the voting snapshot.
    init(
        _ plan: Decision = .electing(), revision: Revision = .newest,
        term: UInt64? = nil, prepare: (Mainnet) throws -> Void = { _ in },
        edit: (inout Genesis) -> Void = { _ in }
    ) throws {
        let term = term ?? (revision.overseesCommittees ? 100 * Milliseconds.day : 0)
        net = try Mainnet(revision, age: 0) {
            $0.committees = [Appointment(name: "board", roster: CommitteeWorld.trio, term: term)]
            edit(&$0)
            $0.accounts += Self.nominees.map {
                GenesisAccount(address: $0, balances: [AssetBalance(amount: .whole(10_000))])
            }
        }
        try prepare(net)
        try net.skipOpeningDelay()
        try net.send(.community(.propose(.of([[plan]]), discussion: 5 * Milliseconds.day)))
        lock = net.now.advanced(by: 4 * Milliseconds.day)
    }

    var list: CandidateList { CommitteeQueries.candidates(of: id, over: net.chain.state) }

    var board: Committee? {
        CommitteeQueries.committee(CommitteeWorld.board, over: net.chain.state)?.committee
    }

    func vote() throws -> ProposalVote { try #require(try net.proposal(id).vote) }

    /// Alice pays the fee, so that only deposits change a nominee's balance.
    func attempt(_ action: Action, by nominee: Int) throws -> String {
        var transaction = net.chain.transaction([action], from: Self.nominees[nominee])
        transaction.feePayer = Mainnet.alice
        let signatures = [Self.keys[nominee], Community.keys[6]].map {
            TransactionSignature(key: $0, signature: Community.signature)
        }
        return try net.attempt(SignedTransaction(transaction: transaction, signatures: signatures))
    }

    func stand(_ nominee: Int, deposit: Amount = .whole(100)) throws -> String {
        try attempt(.committee(.stand(id, deposit: deposit)), by: nominee)
    }

    func withdraw(_ nominee: Int) throws -> String {
        try attempt(.committee(.withdrawCandidacy(id)), by: nominee)
    }

    func openVote(candidates: Int = 0) throws {
        for nominee in 0..<candidates { try #require(try stand(nominee) == "ok") }
        try net.sendNext(at: lock.advanced(by: Milliseconds.day))
        for _ in 0..<2 { try net.append([]) }
    }

    func ballot(_ shares: [VoteShare<Address>], content: Digest? = nil, candidates: Digest? = nil)
        throws -> Action
    {
        let cast = AllocationCast(
            proposal: id, contentHash: try content ?? net.proposal(id).contentHash,
            candidatesHash: candidates ?? list.hash, shares: shares)
        return .committee(.castAllocation(cast))
    }

    /// - Parameter weights: basis points for each candidate, in nomination order. In an approval
    ///   vote, any weight approves.
    func ballot(weights: [UInt64]) throws -> Action {
        guard try vote().approval == nil else {
            return try net.view(id).ballot(approving: weights.indices.filter { weights[$0] > 0 })
        }
        return try ballot(
            zip(list.candidates, weights).filter { $1 > 0 }.map {
                VoteShare($0.account, weight: UInt16($1))
            })
    }

    /// Each voter has 100,000 of 1,200,000 votes.
    func cast(_ weights: UInt64..., by voters: Range<Int>) throws {
        for voter in Community.accounts[voters] {
            try net.send(ballot(weights: weights), from: voter)
        }
    }
}
