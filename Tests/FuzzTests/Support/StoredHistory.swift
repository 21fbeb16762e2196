import CRocksDB
import Chain
import Codec
import Consensus
import ContractKit
import Cryptography
import Foundation
import Ledger
import StateTree

@testable import Host
@testable import LedgerFixtures
@testable import Storage

/// A random history under mainnet rules, committed to RocksDB as a node commits it.
struct StoredHistory: Sendable {
    let chain: AuditedChain
    let blocks: BlockStore<NodeTables>
    let state: Snapshot
    /// A contract that has an interface.
    let pool = Address(creator: Community.members[0], lane: 0, sequence: 0, actionIndex: 2)

    /// - Parameter scale: the history has about 200 blocks for each.
    init(scale: Int) throws {
        var history = RandomHistory(.newest, kind: .main, exitPeriod: 2)
        history.chain.log = []
        try history.append([
            history.chain.signed(
                history.chain.transaction(Self.poolCreation, from: Community.members[0]))
        ])
        try history.prepare()
        try history.run(
            RandomHistory.program(
                seed: 4, steps: (scale - 1) * Int(history.chain.head.height.value)))
        chain = history.chain

        let path = NSTemporaryDirectory() + "/althing-history-\(UUID())"
        // The database keeps its files open, so they need no names.
        defer { try? FileManager.default.removeItem(atPath: path) }
        let database = try Database(path: path)
        blocks = BlockStore(NodeTables(database: database, retention: 100_000))
        state = try Self.commit(chain, to: blocks)
        // A memtable that is left unflushed makes RocksDB count every read twice.
        while Column.allCases.contains(where: { Self.isFlushing($0, of: database) }) {
            usleep(10_000)
        }
    }

    private static func isFlushing(_ column: Column, of database: Database) -> Bool {
        var count: UInt64 = 0
        _ = unsafe rocksdb_property_int_cf(
            database.handle, database.columnHandle(column), "rocksdb.num-immutable-mem-table",
            &count)
        return count > 0
    }

    private static var poolCreation: [Action] {
        let image = StandardContract.pool.image
        let terms = CallTerms(
            arguments: AssetID(1).encoded() + AssetID.native.encoded(), depositMax: Amount(.max))
        return [
            .token(
                .create(
                    name: "Gold", Asset(symbol: "gold", decimals: 2), minter: nil,
                    supply: Amount(9_000))),
            .contract(.store(image: image)),
            .contract(.create(code: Digest(.code, image), keeper: nil, terms)),
        ]
    }

    private static func commit(_ chain: AuditedChain, to blocks: BlockStore<NodeTables>) throws
        -> Snapshot
    {
        func state() throws -> Snapshot {
            guard let state = blocks.tables.state() else {
                throw FuzzFailure(description: "no state")
            }
            return state
        }
        let start = AuditedChain(chain.genesis)
        blocks.tables.commit(Ledger.genesis(chain.genesis).changes, with: [])
        AccountIndex(blocks).begin(at: .genesis)
        Journal(blocks).begin(at: start.head, over: start.state)
        var keeper = BlockKeeper(
            epochs: EpochSource(
                blocks: blocks, keys: nil, networkKey: Community.keys[0], silentSince: nil),
            head: start.head, state: try state(), instance: start.instance, at: .zero)
        for executed in chain.log ?? [] {
            let (header, count) = (executed.block.header, keeper.instance.validators.count)
            var bitmap = SignerBitmap(count: count)
            for seat in 0..<UInt16(count) { bitmap.insert(seat) }
            let certificate = Certificate(
                epoch: header.epoch, view: header.view, statement: .finalize(header.candidate),
                isPartial: false,
                bitmap: bitmap, signatures: Array(repeating: Community.signature, count: count))
            let final = FinalBlock(executed.block, executed.execution, certificate: certificate)
            var outputs: [BlockKeeper<NodeTables>.Output] = []
            _ = keeper.perform(.commit([final], mustSync: false), at: .zero, into: &outputs)
            _ = keeper.perform(.endEpoch(keeper.head), at: .zero, into: &outputs)
        }
        return try state().forOthers()
    }
}
