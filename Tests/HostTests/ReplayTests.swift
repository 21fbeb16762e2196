import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import Testing

@testable import Host
@testable import Simulator

/// A range of final blocks on its way through the executor to the disk.
@Suite struct ReplayTests {
    /// Has committed an epoch of 16 blocks, one after the other.
    private var source: ServedChain
    /// Has the genesis.
    private let late: ServedChain
    private var blocks: [Block] = []

    init() throws {
        source = try ServedChain(epochLength: 16)
        late = try ServedChain(epochLength: 16)
        for number in 1...16 {
            let recipient = source.cast.clients[number % 4].address
            let transfer = Action.transfer(to: recipient, asset: .native, amount: Amount(7))
            try source.makeBlock(
                of: number % 5 == 0 ? [] : [(number % 3, transfer), (3, transfer)],
                isSigned: number % 8 == 0)
            let hash = try #require(source.blocks.hash(at: source.head))
            blocks.append(try #require(source.blocks.block(hash)))
        }
    }

    /// - Returns: how many blocks each write has committed, and what the executor could not do.
    private func replay(
        _ ranges: [[Block]], after stored: [Block] = []
    ) throws -> (runs: [Int], divergent: [Height]) {
        let genesis = late.genesis
        let instance = try #require(
            Queries.instance(of: .zero, after: genesis.summary, over: late.state))
        var keeper = BlockKeeper(
            epochs: EpochSource(
                blocks: late.blocks, keys: nil, networkKey: late.cast.members[0].networkKey,
                silentSince: nil),
            head: genesis.summary, state: late.state, instance: instance, at: .zero)
        var executor = BlockExecutor(
            genesisHash: genesis.hash, instance: instance, committed: genesis.summary,
            base: late.state, signatures: ToySignature.check, election: .byStake)
        var jobs = stored.map { BlockJob.store($0) }
        var divergent: [Height] = []
        for range in ranges {
            let last = try #require(range.last).header.height
            let proof = try #require(source.blocks.finalization(from: last))
            let head = try #require(source.blocks.finalizedHead(at: proof.height))
            executor.perform(
                .replay(range, head: head), execute: { $0.execute($1) { .restored($0) } },
                shouldStop: { false },
                send: { output in
                    if case .disk(let job) = output { jobs.append(job) }
                    if case .divergent(let header) = output { divergent.append(header.height) }
                })
        }
        var outputs: [BlockKeeper<NodeDisk>.Output] = []
        for job in jobs { _ = keeper.perform(job, at: .zero, into: &outputs) }
        var runs: [Int] = []
        for case .committed(let run, _) in outputs { runs.append(run.count) }
        return (runs, divergent)
    }

    /// A block of the same header, but for its time.
    private func rival(of block: Block) throws -> Block {
        var bytes = block.header.encoded()
        let time = block.header.timestamp.encoded()
        let place = try #require(bytes.firstRange(of: time))
        bytes.replaceSubrange(place, with: block.header.timestamp.advanced(by: 1).encoded())
        return Block(header: try Header(decoding: bytes), body: block.body)
    }

    @Test func `a range in one write leaves the rows of its blocks one by one`() throws {
        // Some were stored before they were known to be final, and so were their rivals.
        let stored = [blocks[0], blocks[1], try rival(of: blocks[1]), try rival(of: blocks[8])]
        let runs = try replay([Array(blocks[..<6]), Array(blocks[4...])], after: stored).runs
        #expect(runs == [6, 9, 1])
        for column in Column.allCases {
            #expect(Self.rows(column, of: late) == Self.rows(column, of: source), "\(column)")
        }
        #expect(late.indexRows.count < source.indexRows.count / 2)
    }

    @Test func `a finalization beyond its range is kept when a later range brings its block`()
        throws
    {
        _ = try replay([Array(blocks[..<3]), Array(blocks[3..<6]), Array(blocks[6..<12])])
        #expect(late.blocks.lastFinalization?.height == Height(8))
        #expect(late.blocks.proof(of: Height(2))?.descendants.count == 6)
    }

    /// All rows, with one for each place of an account: which of them share a row depends on the
    /// write that they came in.
    private static func rows(_ column: Column, of chain: ServedChain) -> [Row] {
        chain.disk.rows(column, from: [], to: [255, 255], limit: .max).flatMap { row -> [Row] in
            guard column == .index, row.key.first == UInt8(ascii: "a") else { return [row] }
            let account = Address(Array(row.key[1...16] + row.key[1...16]))
            return AccountRow.places(in: row).map {
                Row(key: AccountRow.key(account, $0.place), value: [$0.activity.rawValue])
            }
        }
    }

    @Test func `a range that is pruned block by block keeps the histories of the rest`() throws {
        _ = try replay([blocks])
        for block in blocks {
            for chain in [late, source] {
                var writes: [RowWrite] = []
                chain.blocks.remove(block, in: &writes)
                chain.blocks.putLowest(block.header.height.advanced(by: 1), in: &writes)
                chain.disk.write(writes)
            }
            for account in source.cast.clients.map(\.address) {
                #expect(
                    late.index.places(of: account, limit: 99).found
                        == source.index.places(of: account, limit: 99).found)
            }
        }
        #expect(late.indexRows.isEmpty)
    }

    @Test func `the blocks before one that is invalid here are committed`() throws {
        let wrong = Block(header: blocks[3].header, body: blocks[2].body)
        let (runs, divergent) = try replay([blocks[..<3] + [wrong] + blocks[4...]])
        #expect(runs == [3])
        #expect(divergent == [Height(4)])
        #expect(late.disk.state()?.height == Height(3))
    }
}
