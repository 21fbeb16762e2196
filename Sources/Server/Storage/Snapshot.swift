import Chain
import Codec
import Cryptography
import Host
import Metering
import StateTree

/// The state at one finalized height, while later blocks are committed: what queries read and
/// blocks are executed over.
public struct Snapshot: CommittedState {
    /// Behind one reference, a snapshot is cheap to copy and fits an existential without a box.
    private final class Content: Sendable {
        let rows: DatabaseSnapshot
        let status: StateStatus
        let cache: StateCache
        let tree: LazyTree

        init(_ rows: DatabaseSnapshot, _ status: StateStatus, _ cache: StateCache, _ tree: LazyTree)
        {
            (self.rows, self.status, self.cache, self.tree) = (rows, status, cache, tree)
        }
    }

    private static let readAheadMax = 8

    private let content: Content
    private var use = CacheUse.fill

    init(_ rows: DatabaseSnapshot, _ status: StateStatus, cache: StateCache, tree: LazyTree) {
        content = Content(rows, status, cache, tree)
    }

    public var status: StateStatus { content.status }

    var values: StoredValues { StoredValues(rows: content.rows, use: use) }

    var cache: StateCache { content.cache }

    /// The same state, to answer others from: what they read takes no room in the caches from what
    /// the node needs.
    public func forOthers() -> Snapshot {
        var snapshot = self
        snapshot.use = .pass
        return snapshot
    }

    public var height: Height { status.height }

    public var root: Digest { status.root }

    var database: Database { values.rows.database }

    private var fillsCache: Bool { use == .fill }

    // MARK: Values

    public func value(for key: [UInt8]) -> [UInt8]? {
        if case .known(let value) = cache.value(for: key, at: status.version) {
            charge(cached: value)
            return value
        }
        let value: [UInt8]?
        // A recipient's balance is all that is read of its account, and a seek costs more.
        let loads = AccountRecordKey.covers(key) && !key.starts(with: AccountRecordKey.balance)
        if let known = scanned(from: key, loads: loads, { $0.value(for: key) }) {
            charge(cached: known)
            value = known
        } else {
            value = values.value(for: key)
        }
        if fillsCache { cache.found(value, for: key, at: status.version) }
        return value
    }

    /// A cached row is still decoded, so others pay for it like for any row.
    private func charge(cached value: [UInt8]?) {
        if !fillsCache { WorkMeter.current?.addRow(value) }
    }

    /// Looks into the scan of the key's address. Nil if no cached scan covers the key.
    private func scanned<Found>(
        from key: [UInt8], loads: Bool, _ lookUp: (Scan) -> Found?
    ) -> Found? {
        guard key.count >= AccountRecordKey.prefixBytes else { return nil }
        let isAccountRecord = AccountRecordKey.covers(key)
        let subject: ScanCache.Subject =
            isAccountRecord ? .init(accountOf: key) : .init(prefixOf: key)
        if let found = cache.scans.withScan(of: subject, at: status.version, lookUp) {
            return found
        }
        guard loads, fillsCache else { return nil }
        let scan =
            isAccountRecord
            ? values.records(of: AccountRecordKey.address(of: key)) : readAhead(from: key)
        cache.scans.found(scan, of: subject, at: status.version)
        return lookUp(scan)
    }

    /// The first records of one kind and address, because the ledger asks for the others next.
    private func readAhead(from prefix: [UInt8]) -> Scan {
        let end = AccountRecordKey.end(ofPrefix: prefix)
        let entries = search(from: prefix, to: end, limit: Self.readAheadMax)
        return Scan(from: prefix, entries, isComplete: entries.count < Self.readAheadMax)
    }

    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        func lookUp(in scan: Scan) -> StateEntry?? { scan.firstEntry(from: lower, to: upper) }
        if lower.count >= AccountRecordKey.prefixBytes {
            let order = AccountRecordKey.order(upper, toEndOfPrefix: lower)
            // Reading ahead for a narrower range could walk over rows that it does not pay for.
            let isWhole = order == 0 && lower.count == AccountRecordKey.prefixBytes
            if order <= 0,
                let known = scanned(
                    from: lower, loads: isWhole || AccountRecordKey.covers(lower), lookUp)
            {
                charge(cached: known?.value)
                return known
            }
        }
        guard let range = ScanCache.Subject(from: lower, to: upper) else {
            return search(from: lower, to: upper, limit: 1).first
        }
        if case let known?? = cache.scans.withScan(of: range, at: status.version, lookUp) {
            charge(cached: known?.value)
            return known
        }
        let entries = search(from: lower, to: upper, limit: 1)
        if fillsCache {
            let scan = Scan(from: lower, entries, isComplete: entries.isEmpty)
            cache.scans.found(scan, of: range, at: status.version)
        }
        return entries.first
    }

    /// Reads entries, skipping and recording the gaps that deleted rows leave.
    private func search(from lower: [UInt8], to upper: [UInt8], limit: Int) -> [StateEntry] {
        let known = cache.searchStart(from: lower, at: status.version)
        let (start, isRemembered) = (known ?? lower, known != nil && fillsCache)
        guard BytesKey.precedes(start, upper) else { return [] }
        // Every block asks a dozen queues for what is due. A search that continues to the queue's
        // first entry answers for the next blocks too.
        let queueEnd = isRemembered ? KnownGaps.end(ofLineAt: lower) : nil
        let end = queueEnd.map { BytesKey.precedes($0, upper) ? upper : $0 } ?? upper
        let before = SkippedRows.count
        let entries = values.entries(from: start, to: end, limit: limit)
        let isQueue = queueEnd != nil || entries.isEmpty && upper.count <= KnownGaps.kindBytes
        if isRemembered, isQueue || SkippedRows.count - before >= KnownGaps.skippedMin {
            cache.foundNothing(from: lower, to: entries.first?.key ?? end, at: status.version)
        }
        return queueEnd == nil ? entries : entries.filter { BytesKey.precedes($0.key, upper) }
    }

    public func entries(from lower: [UInt8], to upper: [UInt8], limit: Int) -> [StateEntry] {
        values.entries(from: lower, to: upper, limit: limit)
    }

    public func pages() -> AnyIterator<[StateEntry]> { forOthers().values.pages() }

    // MARK: Tree

    public var tree: StateTree {
        var tree = treeStore.tree
        tree.workers = ConcurrentWorkers()
        return tree
    }

    var treeStore: TreeStore {
        do { return try loadTree(.silent) } catch { database.failRead("\(error)") }
    }

    /// Recovers or rebuilds the tree now, instead of on first use.
    @discardableResult
    public func loadTree(_ progress: ProgressReport) throws(StorageError) -> TreeStore {
        try content.tree.get(for: self, progress)
    }

    /// Derives the root from the values alone.
    ///
    /// - Parameter leavesMax: about how many leaves to hold in memory. A larger state is read in
    ///   up to 64 passes, one per subtree, which needs no disk space.
    /// - Returns: the number of entries.
    public func check(leavesMax: Int = 1 << 20) throws(StorageError) -> Int {
        let count = pages().reduce(0) { $0 + $1.count }
        var bits = 0
        while (count >> bits) > leavesMax, bits < 6 { bits += 1 }
        let parts = (0..<(1 << bits)).map { hash(under: KeyPrefix(index: $0, bits: bits)) }
        guard SubtreeHash(joining: parts[...]).digest == root else { throw mismatch }
        return count
    }

    private func hash(under prefix: KeyPrefix) -> SubtreeHash {
        var leaves: [TreeLeaf] = []
        for page in pages() {
            for entry in page where prefix.contains(StateTree.keyHash(entry.key)) {
                leaves.append(TreeLeaf(hashing: entry.key, entry.value))
            }
        }
        leaves.sort { $0.key < $1.key }
        return SubtreeHash(leaves, leaves.indices, depth: prefix.bits)
    }

    var mismatch: StorageError {
        .corrupt(
            path: database.path, detail: "the state after block \(height) does not match its root")
    }

    // MARK: History

    /// The state after an earlier block.
    public func past(_ height: Height) throws(StateStoreError) -> PastState {
        precondition(!database.isLegacy, "the history was migrated")
        guard height <= status.height else {
            throw .future(height: height.value, newest: status.version)
        }
        guard height.value >= status.oldest, let root = root(at: height.value) else {
            throw .pruned(height: height.value, oldest: status.oldest)
        }
        return PastState(self, at: height, root: root)
    }

    func root(at version: UInt64) -> Digest? {
        let row = values.rows.get(.meta, MetaKey.root(version), cache: use)
        return StateStatus.read(row, path: database)?.root
    }

    func changes(after version: UInt64) -> ChangeReader {
        ChangeReader(rows: values.rows, after: version, through: status.version)
    }
}
