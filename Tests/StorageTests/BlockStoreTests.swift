import CRocksDB
import Chain
import Codec
import Cryptography
import Host
import Testing

@testable import Storage

@Suite struct BlockStoreTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    private static func hash(_ name: UInt8) -> Digest { Digest(.block, [name]) }

    private func finalize(_ store: BlockStore<NodeTables>, _ height: UInt64, _ hash: Digest) {
        var batch: [RowWrite] = []
        store.finalize(height: Height(height), hash: hash, receipts: [UInt8(height)], in: &batch)
        let id = Digest(.transactionID, [UInt8(height), 0])
        var places = RowList()
        store.list([(Height(height), [id])], in: &batch, &places)
        store.tables.write(batch + [.putAll(.index, places)])
    }

    @Test func `a block is on the disk when it was put`() throws {
        let store = BlockStore(NodeTables(database: try Database(path: directory.path("db"))))
        store.keep(hash: Self.hash(1), height: Height(1), header: [1], body: [2, 3])
        try directory.copy("db", to: "copy")
        let copy = BlockStore(NodeTables(database: try Database(path: directory.path("copy"))))
        #expect(copy.hasBlock(Self.hash(1)))
        #expect(copy.header(Self.hash(1)) == [1])
        #expect(copy.body(Self.hash(1)) == [2, 3])
        #expect(!copy.hasBlock(Self.hash(2)))
        #expect(copy.undecided().map(\.hash) == [Self.hash(1)])
    }

    @Test func `the keys of the newest epoch's seats are kept`() throws {
        let store = BlockStore(NodeTables(database: try Database(path: directory.path("db"))))
        #expect(store.seatKeys(of: .zero) == nil)
        store.putSeatKeys([1], of: .zero)
        store.putSeatKeys([2], of: .zero)
        #expect(store.seatKeys(of: .zero) == [2])
        store.putSeatKeys([3], of: Epoch(256))
        #expect(store.seatKeys(of: .zero) == nil)
        #expect(store.seatKeys(of: Epoch(256)) == [3])
        #expect(store.seatKeys(of: Epoch(257)) == nil)
    }

    @Test func `replacing seat keys writes no range deletion`() throws {
        let database = try Database(path: directory.path("db"))
        defer { withExtendedLifetime(database) {} }
        let store = BlockStore(NodeTables(database: database))
        for epoch in UInt64(1)...3 { store.putSeatKeys([1], of: Epoch(epoch)) }
        database.emptyLog()
        let properties = rocksdb_property_value_cf(
            database.handle, database.columnHandle(.meta), "rocksdb.aggregated-table-properties")
        defer { rocksdb_free(properties) }
        let text = properties.map { String(cString: $0) } ?? ""
        #expect(text.contains("# range deletions=0;"))
    }

    @Test func `a decision keeps the block and deletes its rivals up to that height`() throws {
        let store = BlockStore(NodeTables(database: try Database(path: directory.path("db"))))
        for (name, height) in [(1, 1), (2, 2), (3, 2), (4, 3)] as [(UInt8, UInt64)] {
            store.keep(
                hash: Self.hash(name), height: Height(height), header: [name], body: [name])
        }
        finalize(store, 1, Self.hash(1))
        finalize(store, 2, Self.hash(3))
        #expect(store.hash(at: Height(2)) == Self.hash(3))
        #expect(store.hasBlock(Self.hash(1)))
        #expect(!store.hasBlock(Self.hash(2)))
        #expect(store.body(Self.hash(2)) == nil)
        #expect(store.hasBlock(Self.hash(3)))
        #expect(store.undecided().map(\.height) == [Height(3)])
        #expect(store.last?.height == Height(2))
        #expect(store.last?.hash == Self.hash(3))
        #expect(store.receipts(at: Height(2)) == [2])
        #expect(store.transactionCount(at: Height(2)) == 1)
        #expect(store.transactionCount(at: Height(3)) == nil)
        #expect(store.transaction(Digest(.transactionID, [2, 0]))?.height == Height(2))
        #expect(store.transaction(Digest(.transactionID, [2, 0]))?.index == 0)
        #expect(store.transaction(Digest(.transactionID, [3, 0])) == nil)
    }

    @Test func `a final block that is put again is not deleted later`() throws {
        let store = BlockStore(NodeTables(database: try Database(path: directory.path("db"))))
        store.keep(hash: Self.hash(1), height: Height(1), header: [1], body: [])
        finalize(store, 1, Self.hash(1))
        store.keep(hash: Self.hash(1), height: Height(1), header: [1], body: [])
        store.keep(hash: Self.hash(2), height: Height(2), header: [2], body: [])
        finalize(store, 2, Self.hash(2))
        #expect(store.hasBlock(Self.hash(1)))
        #expect(store.undecided().isEmpty)
    }

    /// A block that is fetched comes to the store with its decision, in one write.
    private func commit(
        _ store: BlockStore<NodeTables>, _ height: UInt64, undecidedFrom lowest: UInt64
    ) {
        var batch: [RowWrite] = []
        let hash = Digest(.block, bigEndian(height))
        store.put(hash: hash, height: Height(height), header: [1], body: [2], in: &batch)
        store.finalize(
            height: Height(height), hash: hash, receipts: [],
            undecidedFrom: Height(lowest), in: &batch)
        store.tables.write(batch)
    }

    @Test func `a commit does not walk over what earlier commits deleted`() throws {
        let store = BlockStore(NodeTables(database: try Database(path: directory.path("db"))))
        for height in 1...500 as ClosedRange<UInt64> {
            commit(store, height, undecidedFrom: height - 1)
        }
        let skipped = SkippedRows.count { commit(store, 501, undecidedFrom: 500) }
        #expect(skipped <= 2)
        #expect(store.undecided().map(\.height) == [Height(501)])
        // One that comes late is below the height that was decided last.
        store.keep(hash: Self.hash(7), height: Height(3), header: [7], body: [7])
        commit(store, 502, undecidedFrom: 3)
        #expect(!store.hasBlock(Self.hash(7)))
    }

    @Test func `a large block stands beside the tables, counts, and leaves with its row`() throws {
        let tables = NodeTables(database: try Database(path: directory.path("db")))
        var random = XorShift(seed: 3)
        let body = random.bytes(100_000)
        tables.write([.put(.blocks, [1], body), .put(.blocks, [2], [2])])
        tables.database.emptyLog()
        #expect(try directory.names("db").contains { $0.hasSuffix(".blob") })
        #expect(tables.value(.blocks, [1]) == body)
        #expect(tables.database.size(of: .blocks).bytes > 100_000)
        tables.write([.delete(.blocks, [1]), .delete(.blocks, [2])])
        tables.database.compact()
        #expect(tables.database.size(of: .blocks).bytes < 10_000)
    }

    @Test func `a walk ends at its bound, whatever was deleted behind it`() throws {
        let database = try Database(path: directory.path("db"))
        let batch = WriteBatch(database)
        for number in 0...500 as ClosedRange<UInt64> {
            batch.put(.values, bigEndian(number), [])
            if number > 0 { batch.delete(.values, bigEndian(number)) }
        }
        database.write(batch, sync: false)
        let skipped = SkippedRows.count {
            var rows = database.rows(.values, from: bigEndian(0), to: bigEndian(1))
            #expect(rows.next()?.key == bigEndian(0))
            #expect(rows.next()?.key == nil)
        }
        #expect(skipped == 0)
    }

    @Test func `an empty store has no last block`() throws {
        let store = BlockStore(NodeTables(database: try Database(path: directory.path("db"))))
        #expect(store.last == nil)
        #expect(store.lastFinalization == nil)
        #expect(store.hash(at: .genesis) == nil)
        #expect(store.genesisHash == nil)
    }

    @Test func `the first finalization at or above a height is found`() throws {
        let store = BlockStore(NodeTables(database: try Database(path: directory.path("db"))))
        var batch: [RowWrite] = []
        store.putFinalization([3], height: Height(3), in: &batch)
        store.putFinalization([255], height: Height(255), in: &batch)
        store.putFinalization([1], height: Height(256), in: &batch)
        store.putGenesisHash(Self.hash(9), in: &batch)
        store.tables.write(batch)
        #expect(store.finalization(at: Height(3)) == [3])
        #expect(store.finalization(at: Height(4)) == nil)
        #expect(store.finalization(from: Height(4))?.height == Height(255))
        #expect(store.finalization(from: Height(256))?.certificate == [1])
        #expect(store.finalization(from: Height(257)) == nil)
        #expect(store.lastFinalization?.height == Height(256))
        #expect(store.genesisHash == Self.hash(9))
    }

    @Test func `certificates are kept by instance, view and kind down to the floor`() throws {
        let store = BlockStore(NodeTables(database: try Database(path: directory.path("db"))))
        let one = Digest(.instance, [1])
        let other = Digest(.instance, [2])
        var rows: [RowWrite] = []
        for view in UInt64(1)...5 {
            for instance in [one, other] {
                store.putCertificate(
                    [UInt8(view), 1], instance: instance, view: View(view), kind: .notarize,
                    in: &rows)
            }
        }
        store.putCertificate(
            [3, 2], instance: one, view: View(3), kind: .nullify, in: &rows)
        store.tables.write(rows)
        #expect(store.certificate(instance: one, view: View(3), kind: .nullify) == [3, 2])
        #expect(store.certificate(instance: other, view: View(3), kind: .nullify) == nil)
        var batch: [RowWrite] = []
        store.deleteCertificates(instance: one, below: View(3), in: &batch)
        store.tables.write(batch)
        #expect(
            store.certificates(instance: one, from: .zero, limit: 10)
                == [[3, 1], [3, 2], [4, 1], [5, 1]])
        #expect(
            store.certificates(instance: one, from: View(4), limit: 1) == [[4, 1]])
        #expect(store.certificates(instance: other, from: .zero, limit: 10).count == 5)
    }
}

extension SkippedRows {
    static func count(_ work: () -> Void) -> UInt64 {
        let before = count
        work()
        return count - before
    }
}

extension BlockStore {
    fileprivate func keep(hash: Digest, height: Height, header: [UInt8], body: [UInt8]) {
        var batch: [RowWrite] = []
        put(hash: hash, height: height, header: header, body: body, in: &batch)
        tables.write(batch)
        tables.sync()
    }
}
