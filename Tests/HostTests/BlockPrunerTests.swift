import Chain
import Consensus
import Cryptography
import Replica
import Testing

@testable import Host
@testable import Simulator

@Suite struct BlockPrunerTests {
    private var chain: ServedChain

    init() throws {
        chain = try ServedChain(epochLength: 16)
        try chain.grow(to: 70)
    }

    private func prune(_ retention: Retention, interval: UInt64 = 3, snapshot: UInt64?) {
        let pruner = BlockPruner(
            chain.blocks, keeping: retention, SnapshotSchedule(interval: interval))
        while pruner.step(oldestSnapshot: snapshot.map { Height($0) }) {}
    }

    @Test(
        arguments: [
            (.small, 3, 64, 48), (.small, 16, 64, 22), (.small, 3, 32, 32), (.small, 3, nil, 1),
            (.small, 0, nil, 1), (.standard, 3, 64, 1), (.archive, 3, 64, 1),
        ] as [(Retention, UInt64, UInt64?, UInt64)])
    func `the blocks behind the oldest snapshot stay, and those of two intervals and an epoch`(
        retention: Retention, interval: UInt64, snapshot: UInt64?, lowest: UInt64
    ) throws {
        prune(retention, interval: interval, snapshot: snapshot)
        #expect(chain.blocks.lowest == Height(lowest))
        #expect(try chain.blocks.checkBlocks(of: chain.genesis) == 71 - lowest)
    }

    @Test func `nothing of a pruned block is left in any column`() throws {
        let block = try #require(chain.blocks.hash(at: Height(5)).flatMap(chain.blocks.block))
        prune(.small, snapshot: 48)
        func count(_ column: Column, _ letter: Unicode.Scalar? = nil) -> Int {
            chain.disk.rows(column, from: [], to: [.max], limit: .max)
                .count { letter == nil || $0.key.first == letter.map(UInt8.init(ascii:)) }
        }
        #expect(count(.blocks) == 2 * 23)
        // Journals outlive their blocks for a while; see JournalTests.
        let receipts = count(.receipts) - count(.receipts, "m")
        #expect([receipts, count(.index, "c"), count(.index, "t")] == [23, 23, 23])
        #expect(count(.certificates, "f") == 23)
        #expect(chain.blocks.transaction(block.body.transactions[0].id) == nil)
        let places = chain.index.places(of: chain.cast.clients[0].address, limit: 100).found
        #expect(places.map(\.height).min() == Height(48))
        #expect(chain.index.completeFrom == Height(48))
    }

    @Test func `a peer of an old epoch is still told how that ended`() throws {
        let before = PeerAnswers(chain.blocks).answer(.boundary(.zero), over: chain.state)
        prune(.small, snapshot: 48)
        #expect(before != nil)
        #expect(PeerAnswers(chain.blocks).answer(.boundary(.zero), over: chain.state) == before)
    }

    @Test func `the blocks of an epoch that has no proof yet stay`() {
        chain.disk.write([.delete(.certificates, [UInt8(ascii: "e")] + bigEndian(1))])
        prune(.small, snapshot: 48)
        #expect(chain.blocks.lowest == Height(17))
    }

    @Test func `a check names the block that is damaged, and how`() throws {
        let hash = try #require(chain.blocks.hash(at: Height(9)))
        let other = try #require(chain.blocks.hash(at: Height(8)))
        let id = try #require(chain.blocks.block(hash)?.body.transactions[0].id)
        let body = [UInt8(ascii: "b")] + hash.bytes
        let finalization = [UInt8(ascii: "f")] + bigEndian(9)
        let cases: [(RowWrite, BlockFault)] = [
            (.delete(.blocks, body), .missing(Height(9))),
            (.put(.blocks, body, chain.blocks.body(other) ?? []), .changed(Height(9))),
            (
                .put(.receipts, bigEndian(9), chain.blocks.receipts(at: Height(8)) ?? []),
                .wrongReceipts(Height(9))
            ),
            (
                .put(.certificates, finalization, chain.blocks.finalization(at: Height(8)) ?? []),
                .wrongFinalization(Height(9))
            ),
            (.delete(.index, [UInt8(ascii: "t")] + id.bytes), .unlistedTransaction(Height(9))),
            (
                .put(.index, [UInt8(ascii: "n")] + bigEndian(9), bigEndian(77)),
                .unlistedTransaction(Height(9))
            ),
        ]
        for (write, fault) in cases {
            let disk = NodeDisk(chain.disk.memory, isServed: true)
            disk.write([write])
            #expect(throws: fault) { try BlockStore(disk).checkBlocks(of: chain.genesis) }
        }
    }
}
