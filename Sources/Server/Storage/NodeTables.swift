import Chain
import Host
import StateTree

/// A node's database, as the rest of the node uses it: rows, and the state with its history.
public struct NodeTables: Tables, Sendable {
    public let database: Database
    public let states: StateStore
    private var use = CacheUse.fill

    /// - Parameter retention: how many heights below the newest one can be asked for.
    public init(database: Database, retention: UInt64 = 1_000, report: ProgressReport = .silent) {
        self.database = database
        states = StateStore(database: database, retention: retention, report: report)
    }

    /// The same, to answer others from: what they read takes no room in the cache from what the
    /// node needs.
    public func forOthers() -> NodeTables {
        var tables = self
        tables.use = .pass
        return tables
    }

    public func value(_ column: Column, _ key: [UInt8]) -> [UInt8]? {
        database.get(column, key, cache: use)
    }

    public func rows(
        _ column: Column, from lower: [UInt8], to upper: [UInt8], limit: Int
    ) -> [Row] {
        var iterator = database.rows(column, from: lower, to: upper, cache: use)
        var rows: [Row] = []
        while rows.count < limit, let row = iterator.next() {
            rows.append(Row(key: row.key, value: row.value))
        }
        return rows
    }

    public func lastRow(_ column: Column, from lower: [UInt8], to upper: [UInt8]) -> Row? {
        database.lastRow(column, from: lower, to: upper, cache: use)
            .map { Row(key: $0.key, value: $0.value) }
    }

    public func write(_ writes: [RowWrite]) {
        let batch = WriteBatch(database)
        batch.add(writes)
        database.write(batch, sync: false)
    }

    public func commit(_ versions: [StateChanges], with writes: [RowWrite]) {
        states.commit(versions, sync: false) { $0.add(writes) }
    }

    public func stage(_ chunk: StateChunk) -> HashTrie { states.stage(chunk) }

    public func sync() { database.sync() }

    public func state() -> Snapshot? { states.snapshot() }
}

extension WriteBatch {
    fileprivate func add(_ writes: [RowWrite]) {
        for write in writes {
            switch write {
            case .put(let column, let key, let value): put(column, key, value)
            case .putAll(let column, let rows): put(column, rows)
            case .delete(let column, let key): delete(column, key)
            case .deleteAll(let column, let lower, let upper):
                delete(column, from: lower, to: upper)
            }
        }
    }
}

extension BlockStore where Disk == NodeTables {
    /// The same blocks, to answer others from.
    public func forOthers() -> BlockStore { BlockStore(tables.forOthers()) }
}
