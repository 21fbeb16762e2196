import Chain
import Consensus
import Ledger
import Replica
import Testing

@testable import Host
@testable import Simulator

@Suite struct BlockKeeperTests {
    private let genesis: StoredGenesis
    private let epochs: EpochSource<NodeDisk>

    init() throws {
        genesis = try StoredGenesis(validators: 1)
        epochs = EpochSource(
            blocks: genesis.blocks, keys: nil,
            networkKey: genesis.cast.members[0].networkKey, silentSince: nil)
    }

    private func block() throws -> (block: Block, execution: BlockExecution) {
        let head = genesis.cast.genesis.summary
        var executor = BlockExecutor(
            genesisHash: genesis.cast.genesisHash, instance: genesis.instance, committed: head,
            base: genesis.state, past: [], signatures: ToySignature.check, election: .byStake)
        let job = BlockDraft(
            instance: genesis.instance.id, epoch: .zero, view: View(1), parentView: .zero,
            parent: head, timestamp: head.timestamp.advanced(by: 1_000), proposer: 0,
            candidates: [])
        let block = try #require(executor.build(job, shouldStop: { false })?.block)
        return (block, try #require(executor.execution(of: block.hash)).execution)
    }

    /// What a keeper says of these jobs, each of its syncs in its place.
    private func run(_ jobs: [BlockJob], at moment: UInt64 = 0) -> [String] {
        var keeper = BlockKeeper(
            epochs: epochs, head: genesis.cast.genesis.summary, state: genesis.state,
            instance: genesis.instance, at: .zero)
        var outputs: [BlockKeeper<NodeDisk>.Output] = []
        var steps: [String] = []
        let now = Instant.zero.advanced(byMilliseconds: moment)
        for job in jobs {
            let mustSync = keeper.perform(job, at: now, into: &outputs)
            steps += outputs.map(Self.text)
            outputs = []
            guard mustSync else { continue }
            steps.append("sync")
            keeper.sync(at: now, into: &outputs)
            steps += outputs.map(Self.text)
            outputs = []
        }
        return steps
    }

    private static func text(_ output: BlockKeeper<NodeDisk>.Output) -> String {
        switch output {
        case .replica(.stored): "stored"
        case .replica(.committed(let height)): "\(height) is durable"
        case .replica(.replayed): "replayed"
        case .replica: "something else"
        case .committed(_, let state): "\(state.height) is committed"
        case .begins(let next): "epoch \(next.start.instance.epoch)"
        case .outdated: "outdated"
        }
    }

    /// The engine notes the end of a range as its floor, which must be durable.
    @Test func `a range that was committed before is synced before it counts`() throws {
        let (block, execution) = try block()
        func commit(mustSync: Bool) -> BlockJob {
            .commit([FinalBlock(block, execution, certificate: nil)], mustSync: mustSync)
        }
        let jobs = [
            .store(block), commit(mustSync: false), commit(mustSync: true), .replayed([block]),
        ]
        #expect(
            run(jobs) == [
                "sync", "stored", "1 is committed", "sync", "1 is durable", "replayed",
            ])
    }

    @Test(
        arguments: [
            (500, ["1 is committed"]), (501, ["1 is committed", "sync", "1 is durable"]),
        ] as [(UInt64, [String])])
    func `a commit waits for the next block's sync, but not for long`(
        milliseconds: UInt64, steps: [String]
    ) throws {
        let (block, execution) = try block()
        let commit = BlockJob.commit(
            [FinalBlock(block, execution, certificate: nil)], mustSync: false)
        #expect(run([commit], at: milliseconds) == steps)
    }
}
