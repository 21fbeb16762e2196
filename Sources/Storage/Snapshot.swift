import Chain
import Codec
import Cryptography
import Host
import Metering
import StateTree

/// The state at one finalized height, while later blocks are committed: what queries read and
/// blocks are executed over.
public struct Snapshot: CommittedState {
    public let status: StateStatus
    private let rows: DatabaseSnapshot
    let database: Database
    private let cache: StateCache
    private var use = CacheUse.fill

    init?(_ rows: DatabaseSnapshot, path database: Database, cache: StateCache) {
        guard
            let status = StateStatus.read(
                rows.get(.meta, MetaKey.state.bytes), path: database)
        else { return nil }
        self.status = status
        self.rows = rows
        self.database = database
        self.cache = cache
    }

    /// The same state, to answer others from: what they read takes no room in the caches from what
    /// the node needs.
    public func forOthers() -> Snapshot {
        var snapshot = self
        snapshot.use = .pass
        return snapshot
    }

    public var height: Height { status.height }

    public var root: TreeRoot { status.tree }

    public func value(for key: [UInt8]) -> [UInt8]? {
        if case .known(let value) = cache.value(for: key, at: status.version) {
            return cached(value)
        }
        let value = rows.get(.flat, key, cache: use)
        if use == .fill { cache.found(value, for: key, at: status.version) }
        return value
    }

    /// A cached row is still decoded, so others pay for it like for any row.
    private func cached(_ value: [UInt8]?) -> [UInt8]? {
        if use == .pass { WorkMeter.current?.addRow(value) }
        return value
    }

    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        let isCacheable = ScanCache.covers(from: lower, to: upper)
        if isCacheable,
            let known = cache.scans.scan(to: upper, at: status.version)?.firstEntry(from: lower)
        {
            _ = cached(known?.value)
            return known
        }
        let known = cache.searchStart(from: lower, at: status.version)
        let (start, isRemembered) = (known ?? lower, known != nil && use == .fill)
        guard start.lexicographicallyPrecedes(upper) else { return nil }
        // Every block asks a dozen lines for what is due by now. A search that goes on to the
        // line's first entry answers for the next blocks, too.
        let lineEnd = isRemembered ? KnownGaps.end(ofLineAt: lower) : nil
        let end = lineEnd.map { BytesKey.precedes($0, upper) ? upper : $0 } ?? upper
        let before = SkippedRows.count
        var iterator = rows.rows(.flat, from: start, to: end, cache: use)
        let row = iterator.next()
        let isLine = lineEnd != nil || row == nil && upper.count <= KnownGaps.kindBytes
        if isRemembered, isLine || SkippedRows.count - before >= KnownGaps.skippedMin {
            cache.foundNothing(from: lower, to: row?.key ?? end, at: status.version)
        }
        let entry = row.map { StateEntry(key: $0.key, value: $0.value) }
        if isCacheable, use == .fill {
            cache.scans.found(scan(from: lower, entry, &iterator), to: upper, at: status.version)
        }
        return entry.flatMap { BytesKey.precedes($0.key, upper) ? $0 : nil }
    }

    /// Reads ahead from an account's first record, because the ledger asks for the others next.
    private func scan(from lower: [UInt8], _ first: StateEntry?, _ rest: inout RowIterator) -> Scan
    {
        guard let first else { return Scan(lower: lower, isComplete: true) }
        var entries = [first]
        let limit = lower.count == KnownGaps.kindBytes + 32 ? 8 : 1
        while entries.count < limit, let row = rest.next() {
            entries.append(StateEntry(key: row.key, value: row.value))
        }
        return Scan(lower: lower, entries: entries, isComplete: entries.count < limit)
    }

    /// The entries with lower <= key < upper, at most `limit`.
    public func entries(from lower: [UInt8], to upper: [UInt8], limit: Int) -> [StateEntry] {
        var iterator = rows.rows(.flat, from: lower, to: upper, cache: use)
        var entries: [StateEntry] = []
        while entries.count < limit, let row = iterator.next() {
            entries.append(StateEntry(key: row.key, value: row.value))
        }
        return entries
    }

    public func node(_ key: NodeKey) -> [UInt8]? {
        if let node = cache.node(key) { return cached(node) }
        guard let node = rows.get(.nodes, key.bytes, cache: use) else { return nil }
        if use == .fill { cache.found(node, for: key) }
        return node
    }

    public func nodesWithHashes(_ keys: [NodeKey]) -> [[UInt8]?] {
        var nodes = keys.map(cache.nodeWithHashes)
        // Nodes of one version share table files and blocks.
        let missing = keys.indices.filter { nodes[$0] == nil }
            .sorted { keys[$0].version < keys[$1].version }
        // An update replaces what it reads, so neither cache would use it again.
        let found = rows.get(.nodes, all: missing.map { keys[$0].bytes }, cache: .pass)
        for (index, node) in zip(missing, found) { nodes[index] = node }
        return nodes
    }

    /// The state after an earlier block.
    public func past(_ height: Height) throws(StateStoreError) -> PastState {
        guard height.value >= status.oldest else {
            throw .pruned(height: height.value, oldest: status.oldest)
        }
        guard height <= status.height else {
            throw .future(height: height.value, newest: status.version)
        }
        let row = rows.get(.meta, MetaKey.root(height.value), cache: use)
        guard let then = StateStatus.read(row, path: database) else {
            throw .pruned(height: height.value, oldest: status.oldest)
        }
        return PastState(self, at: height, then.tree)
    }

    /// Rows of the database as it was when the state was the newest.
    func rows(_ column: Column, from lower: [UInt8], to upper: [UInt8]) -> RowIterator {
        rows.rows(column, from: lower, to: upper, cache: use)
    }

    /// What is wrong with the state on disk, if anything: the root is derived again from the values
    /// alone, and every tree node is compared with its hash.
    public func check() throws(TreeFault) -> StateCheck {
        var entries: [HashedEntry] = []
        // No state key is longer, so none is above.
        let upper = [UInt8](repeating: 0xFF, count: StateLimits.keyBytesMax + 1)
        var iterator = rows.rows(.flat, from: [], to: upper, cache: .pass)
        while let row = iterator.next() {
            entries.append(HashedEntry(StateEntry(key: row.key, value: row.value)))
        }
        let derived = StateTree.root(of: entries)
        guard derived == root.hash else {
            throw .wrongRoot(tree: root.hash, entries: derived)
        }
        let nodes = try StateTree.checkNodes(of: StoredTree(root: root, rows: rows))
        return StateCheck(status: status, entryCount: entries.count, nodeCount: nodes)
    }
}

/// The newest tree as it is on the disk, past the cache.
private struct StoredTree: TreeReader {
    let root: TreeRoot
    let rows: DatabaseSnapshot

    func node(_ key: NodeKey) -> [UInt8]? {
        rows.get(.nodes, key.bytes, cache: .pass)
    }
}

/// What a sound state consists of.
public struct StateCheck: Hashable, Sendable {
    public let status: StateStatus
    public let entryCount: Int
    public let nodeCount: Int
}

extension StateStore {
    /// Derives the root again from the values and compares; nil if nothing was ever committed.
    public func check() throws(TreeFault) -> StateCheck? {
        guard let snapshot = snapshot() else { return nil }
        return try snapshot.check()
    }
}
