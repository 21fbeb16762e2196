import Chain
import Codec
import Cryptography
import Host
import Metering
import StateTree

/// The state at one finalized height, while later blocks are committed: what queries read and
/// blocks are executed over.
public struct Snapshot: CommittedState {
    private static let readAheadMax = 8

    public let status: StateStatus
    private(set) var values: StoredValues
    let cache: StateCache
    private let lazyTree: LazyTree

    init(_ rows: DatabaseSnapshot, _ status: StateStatus, cache: StateCache, tree: LazyTree) {
        (self.status, self.cache, lazyTree) = (status, cache, tree)
        values = StoredValues(rows: rows)
    }

    /// The same state, to answer others from: what they read takes no room in the caches from what
    /// the node needs.
    public func forOthers() -> Snapshot {
        var snapshot = self
        snapshot.values.use = .pass
        return snapshot
    }

    public var height: Height { status.height }

    public var root: Digest { status.root }

    var database: Database { values.rows.database }

    private var fillsCache: Bool { values.use == .fill }

    // MARK: Values

    public func value(for key: [UInt8]) -> [UInt8]? {
        if case .known(let value) = cache.value(for: key, at: status.version) {
            charge(cached: value)
            return value
        }
        let value: [UInt8]?
        // A recipient's balance is all that is read of its account, and a seek costs more.
        let loads = AccountRecordKey.covers(key) && !key.starts(with: AccountRecordKey.balance)
        if let known = scannedEntry(from: key, loads: loads) {
            value = known?.key == key ? known?.value : nil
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

    /// The first entry from `key` on, in the scan of the key's address. It may be of a later kind.
    /// The outer nil means that no cached scan covers the key.
    private func scannedEntry(from key: [UInt8], loads: Bool) -> StateEntry?? {
        guard key.count >= AccountRecordKey.prefixBytes else { return nil }
        let isAccountRecord = AccountRecordKey.covers(key)
        let subject: ScanCache.Subject =
            isAccountRecord ? .init(accountOf: key) : .init(prefixOf: key)
        var scan = cache.scans.scan(of: subject, at: status.version)
        if scan == nil, loads, fillsCache {
            let loaded =
                isAccountRecord
                ? values.records(of: AccountRecordKey.address(of: key)) : readAhead(from: key)
            cache.scans.found(loaded, of: subject, at: status.version)
            scan = loaded
        }
        guard let known = scan?.firstEntry(from: key) else { return nil }
        charge(cached: known?.value)
        return .some(known)
    }

    /// The first records of one kind and address, because the ledger asks for the others next.
    private func readAhead(from prefix: [UInt8]) -> Scan {
        let end = AccountRecordKey.end(ofPrefix: prefix)
        let entries = search(from: prefix, to: end, limit: Self.readAheadMax)
        return Scan(from: prefix, entries, isComplete: entries.count < Self.readAheadMax)
    }

    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        if lower.count >= AccountRecordKey.prefixBytes {
            let order = BytesKey.order(upper, AccountRecordKey.end(ofPrefix: lower))
            // Reading ahead for a narrower range could walk over rows that it does not pay for.
            let isWhole = order == 0 && lower.count == AccountRecordKey.prefixBytes
            if order <= 0,
                let known = scannedEntry(
                    from: lower, loads: isWhole || AccountRecordKey.covers(lower))
            {
                return known.flatMap { BytesKey.precedes($0.key, upper) ? $0 : nil }
            }
        }
        guard let range = ScanCache.Subject(from: lower, to: upper) else {
            return search(from: lower, to: upper, limit: 1).first
        }
        if let known = cache.scans.scan(of: range, at: status.version)?.firstEntry(from: lower) {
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
        return entries.filter { BytesKey.precedes($0.key, upper) }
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
        try lazyTree.get(for: self, progress)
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
        let row = values.rows.get(.meta, MetaKey.root(version), cache: values.use)
        return StateStatus.read(row, path: database)?.root
    }

    func changes(after version: UInt64) -> ChangeReader {
        ChangeReader(rows: values.rows, after: version, through: status.version)
    }
}
