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

    private func block(
        after milliseconds: UInt64 = 1_000
    ) throws -> (block: Block, execution: BlockExecution) {
        let head = genesis.cast.genesis.summary
        var executor = BlockExecutor(
            genesisHash: genesis.cast.genesisHash, instance: genesis.instance, committed: head,
            base: genesis.state, past: [], signatures: ToySignature.check, election: .byStake)
        let job = BlockDraft(
            instance: genesis.instance.id, epoch: .zero, view: View(1), parentView: .zero,
            parent: head, timestamp: head.timestamp.advanced(by: milliseconds), proposer: 0,
            candidates: [])
        let block = try #require(executor.build(job, shouldStop: { false })?.block)
        return (block, try #require(executor.execution(of: block.hash)).execution)
    }

    private func keeper() -> BlockKeeper<NodeDisk> {
        BlockKeeper(
            epochs: epochs, head: genesis.cast.genesis.summary, state: genesis.state,
            instance: genesis.instance, at: .zero)
    }

    /// What a keeper says of these jobs, each of its syncs in its place.
    private func run(_ jobs: [BlockJob], at moment: UInt64 = 0) -> [String] {
        var keeper = keeper()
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

    @Test func `a block that was stored ahead is synced once, before it counts as stored`() throws {
        let block = try block().block
        #expect(run([.storeAhead(block), .store(block)]) == ["sync", "stored"])
        #expect(genesis.blocks.hasBlock(block.hash))
    }

    @Test func `a block that was stored ahead answers for no other`() throws {
        let (first, second) = (try block().block, try block(after: 2_000).block)
        #expect(run([.storeAhead(first), .store(second)]) == ["sync", "sync", "stored"])
        #expect(genesis.blocks.hasBlock(second.hash))
    }

    @Test func `a block that was stored ahead and deleted by a commit is stored again`() throws {
        let (own, (other, execution)) = (try block().block, try block(after: 2_000))
        let commit = BlockJob.commit(
            [FinalBlock(other, execution, certificate: nil)], mustSync: false)
        #expect(
            run([.storeAhead(own), commit, .store(own)]) == [
                "sync", "1 is committed", "sync", "1 is durable", "stored",
            ])
        #expect(genesis.blocks.hasBlock(own.hash))
    }

    @Test func `a commit that no block follows is synced within a second`() throws {
        let (block, execution) = try block()
        var keeper = keeper()
        var outputs: [BlockKeeper<NodeDisk>.Output] = []
        let final = FinalBlock(block, execution, certificate: nil)
        _ = keeper.perform(.commit([final], mustSync: false), at: .zero, into: &outputs)
        let deadline = try #require(keeper.syncDeadline)
        #expect(deadline == Instant.zero.advanced(byMilliseconds: 1_000))
        keeper.sync(at: deadline, into: &outputs)
        #expect(outputs.map(Self.text) == ["1 is committed", "1 is durable"])
        #expect(keeper.syncDeadline == nil)
    }
}
