import Chain
import Codec
import Cryptography
import Ledger
import Storage
import Terminal

/// Validators under mainnet rules, with a state of staked holders on disk and two open votes.
/// Every run starts from the same state, with empty node caches.
struct VotingChain {
    static let parameters = Parameters.standard.rehearsal
    static let proposalPath = "/v1/gov/proposals/1"
    static let ballotGas: UInt64 = 200_000
    static let draft = ProposalDraft(
        title: "Voting day", body: "", decisions: [], deposit: Amount(100_000_000))
    /// The first holders, who therefore vote first.
    private static let representatives = 100

    let cluster: Cluster
    let holders: Holders
    let facts: ChainFacts
    let ballot: BallotCast
    let ranking: RankingCast
    /// Ticks all 32 options of a poll. Nil on a protocol version without approval votes.
    let approval: ApprovalCast?
    private let opening: SignedTransaction
    private let seeds: [Program: Database]

    var validators: Int { cluster.genesis.validators.count }
    /// Whether the running binary uses an older data format.
    var isLegacy: Bool { seeds[cluster.program]?.isLegacy == true }

    /// - Parameter isRepresented: whether each holder has delegated its votes, so that its ballot
    ///   overrides that of its representative.
    init(
        _ holders: Holders, for programs: [Program], validators: Int = 4,
        isRepresented: Bool = false,
        blockInterval: UInt64 = parameters.blockInterval, followers: Int = 0
    ) throws {
        self.holders = holders
        cluster = try Cluster(
            program: programs[0], blockInterval: blockInterval,
            idleInterval: Self.parameters.idleInterval,
            validators: validators, followers: followers,
            defaults: validators == 1 ? Self.soloParameters() : Self.parameters)
        facts = cluster.genesis.facts
        var preview = LedgerChain(cluster.genesis, accounts: cluster.accounts)
        let ranked = ProposalSubmission(
            Self.draft, options: (1...8).map { ProposalOption("\($0)") })
        let polls = cluster.genesis.revision.hasApprovalVotes ? [Self.approvalPoll] : []
        let unsigned = preview.transaction(
            [.submitProposal(Self.draft), .community(.propose(ranked, discussion: 0))] + polls,
            from: 0, gas: 1_000_000)
        preview.append([unsigned])
        opening = cluster.accounts.sign(unsigned.transaction, by: 0, genesisHash: facts.genesisHash)
        let (first, second) = (preview.proposal(ProposalID(1)), preview.proposal(ProposalID(2)))
        ballot = BallotCast(
            proposal: first.id, contentHash: first.contentHash,
            weights: BallotWeights(yes: 10_000), reason: "")
        ranking = RankingCast(
            proposal: second.id, contentHash: second.contentHash, ranking: Ranking(Array(1...9)))
        approval = polls.first.map { _ in
            ApprovalCast(
                proposal: ProposalID(3), contentHash: preview.proposal(ProposalID(3)).contentHash,
                candidatesHash: nil, approved: Array(0..<UInt8(ApprovalTally.optionsMax)))
        }
        let choices = holders.addresses.prefix(Self.representatives).map {
            RepresentationAction(
                group: first.group, representatives: [Representative(account: $0, weight: 10_000)])
        }
        let seeded = holders.delegations(in: cluster.genesis).enumerated().map {
            (Accounts.fortune, $1, isRepresented ? choices[($0 + 1) % choices.count] : nil)
        }
        seeds = try cluster.seeds(
            of: Ledger.genesis(cluster.genesis, seeding: seeded).changes, for: programs)
    }

    private static var approvalPoll: Action {
        let options = (1...ApprovalTally.optionsMax).map { PollOption("\($0)") }
        let poll = Decision.community(.approvalPoll(ApprovalPoll(options: options, winners: 16)))
        return .submitProposal(
            ProposalDraft(title: draft.title, body: "", decisions: [poll], deposit: draft.deposit))
    }

    /// Mainnet rules require four validators, so this is a development chain with mainnet values.
    private static func soloParameters() throws -> Parameters {
        var solo = Parameters.development
        for (id, value) in parameters.all where id != .general(.minValidators) {
            try solo.set(id.name, to: value)
        }
        return solo
    }

    func restart(with program: Program, after barrier: Barrier? = nil) async throws {
        try await cluster.reset(for: program)
        try cluster.install(seeds)
        try await barrier?.wait()
        try cluster.startAll()
        try await cluster.wait(for: 1)
        _ = try await cluster.client.post(
            cluster.addresses[0], "/v1/txs?wait=final", opening.encoded())
        try await cluster.wait(for: openingHeight() + 1)
    }

    func openingHeight() async throws -> UInt64 { try await checkSucceeded(opening.id) }

    /// Sends the batches to the validators in turn, and checks the last receipt of each.
    func send(_ batches: [Batch], window: Int) async throws
        -> (load: Load.Result, cpuMicroseconds: Int64)
    {
        let load = Load(
            client: cluster.client, addresses: Array(cluster.addresses.prefix(validators)),
            window: window, microsecondsMax: .max)
        let queues = (0..<validators).map {
            stride(from: $0, to: batches.count, by: validators).map { batches[$0] }
        }
        let before = cluster.processorMicroseconds
        let result = try await load.run(queues, cluster: cluster)
        try await cluster.wait(for: result.last.height)
        let time = (cluster.processorMicroseconds - before) / Int64(cluster.homes.count)
        for id in batches.compactMap(\.lastID) { try await checkSucceeded(id) }
        return (result, time)
    }

    func checkTally(ballots: Int) async throws {
        let proposal = try await cluster.client.json(cluster.addresses[0], Self.proposalPath)
        let counted = proposal["tally"]?["ballots"]?.integer ?? 0
        guard counted == ballots else {
            throw CommandError("benchmark.tally", "\(counted) of \(ballots) ballots were counted")
        }
    }

    /// - Returns: the transaction's height.
    @discardableResult
    private func checkSucceeded(_ id: Digest) async throws -> UInt64 {
        let receipt = try await cluster.client.json(cluster.addresses[0], "/v1/txs/\(id)")
        guard receipt["status"]?.text == "ok", let height = receipt["height"]?.integer else {
            throw CommandError("benchmark.failed", "a transaction failed: \(receipt.pretty)")
        }
        return height
    }
}
