import Chain
import Codec
import Consensus
import Cryptography
import StateTree
import Testing

@testable import Host
@testable import Ledger
@testable import LedgerFixtures
@testable import Simulator

/// A random history under mainnet rules, with what its states held at the time.
struct RecordedHistory: Sendable {
    static let newest = Result { try RecordedHistory(.newest, steps: 1_500) }
    static let accounts = Community.accounts + ModuleAccounts.all

    let genesis: Genesis
    let blocks: [FinalBlock]
    /// By height.
    private(set) var positions: [[Address: AccountStatement.Position]] = []
    /// Each proposal that came to a vote, just before the state began to drop it.
    private(set) var proposals: [ProposalID: (view: ProposalView, ballots: [BallotView])] = [:]

    init(_ revision: Revision, steps: Int) throws {
        var history = RandomHistory(revision, kind: .main)
        history.chain.log = []
        try history.run(RandomHistory.program(seed: 3, steps: steps))
        self.init(history.chain)
    }

    init(_ chain: AuditedChain) {
        genesis = chain.genesis
        blocks = (chain.log ?? []).map {
            FinalBlock($0.block, $0.execution, certificate: nil)
        }
        var state = state(at: 0)
        note(genesis.summary, over: state)
        for block in blocks {
            for write in block.execution.changes.writes where write.value == nil {
                let isDropped = [StateKeyRange.allContents, .allBallots].contains {
                    write.key.starts(with: $0.lower)
                }
                let id = ProposalID(endOf: Array(write.key.prefix(11)))
                guard isDropped, proposals[id] == nil,
                    let view = GovernanceQueries.proposal(id, over: state),
                    view.proposal.vote != nil
                else { continue }
                proposals[id] = (view, GovernanceQueries.ballots(of: id, limit: 100, over: state))
            }
            state.apply(block.execution.changes)
            note(block.block.header.summary, over: state)
        }
    }

    private mutating func note(_ head: BlockSummary, over state: MemoryState) {
        let pairs = Self.accounts.map { account in
            let stake = StakeQueries.summary(
                of: account, at: ChainPoint(height: head.height, time: head.timestamp), over: state)
            let position = AccountStatement.Position(
                height: head.height, balance: Queries.balance(of: account, over: state),
                stake: stake.bonded.advanced(by: stake.unbonding.value))
            return (account, position)
        }
        positions.append(Dictionary(uniqueKeysWithValues: pairs))
    }

    func head(at height: Int) -> BlockSummary {
        height == 0 ? genesis.summary : blocks[height - 1].block.header.summary
    }

    func state(at height: Int) -> MemoryState {
        var state = MemoryState()
        state.apply(Ledger.genesis(genesis).changes)
        for block in blocks[..<height] { state.apply(block.execution.changes) }
        return state
    }

    /// A node that starts from a snapshot and commits the later blocks, up to three at once.
    ///
    /// - Parameter old: the database that the snapshot replaces, as in a continued chain.
    func node(
        from start: Int = 0, through end: Int? = nil, replacing old: BlockStore<NodeDisk>? = nil
    ) throws -> BlockStore<NodeDisk> {
        let store = BlockStore(NodeDisk(isServed: true))
        var writes: [RowWrite] = []
        store.putLowest(Height(UInt64(start + 1)), in: &writes)
        store.tables.commit(
            [Ledger.genesis(genesis).changes] + blocks[..<start].map(\.execution.changes),
            with: writes)
        if let old {
            Journal(old).copyTreasury(through: Height(UInt64(start - 1)), to: Journal(store))
            GovernanceArchive(old).copy(to: GovernanceArchive(store))
        }
        let (state, head) = (try #require(store.tables.state()), head(at: start))
        Journal(store).begin(at: head, over: state)
        var keeper = BlockKeeper(
            epochs: EpochSource(
                blocks: store, keys: nil, networkKey: Community.keys[0], silentSince: nil),
            head: head, state: state,
            instance: try #require(
                Queries.instance(of: Queries.epoch(over: state), after: head, over: state)),
            at: .zero)
        var rest = blocks[start..<(end ?? blocks.count)]
        while !rest.isEmpty {
            let count = max(
                1, rest.prefix(3).count { $0.block.header.height < keeper.instance.boundary })
            var outputs: [BlockKeeper<NodeDisk>.Output] = []
            _ = keeper.perform(
                .commit(Array(rest.prefix(count)), mustSync: false), at: .zero, into: &outputs)
            _ = keeper.perform(.endEpoch(keeper.head), at: .zero, into: &outputs)
            rest = rest.dropFirst(count)
        }
        return store
    }
}
