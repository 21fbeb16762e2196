import Chain
import Codec
import Cryptography
import Host
import StateTree
import Synchronization

/// Why a question about the state of a height has no answer.
public enum StateStoreError: Error, Equatable, Sendable {
    /// The height is below what is kept: gone for good here, though other nodes may have it.
    case pruned(height: UInt64, oldest: UInt64)
    /// The height is not final yet.
    case future(height: UInt64, newest: UInt64)
}

/// The state of the last finalized block, and the values and proofs of some heights before it
/// (<doc:StorageLayout>).
///
/// A commit writes the new values and their `Changeset` in one batch. The tree follows in memory,
/// and its files later. One thread commits; any thread may read.
public final class StateStore: Sendable {
    /// Versions pruned for each new one, so that a shorter retention is reached over many blocks.
    static let prunedPerVersionMax = 2
    /// Light clients read a few blocks behind, so these states stay in memory.
    static let recentMax = 4

    public let database: Database
    /// How many heights below the newest one can be asked for.
    public let retention: UInt64
    private let cache = StateCache()
    private let files: TreeDirectory
    /// By version: the newest tree, and during a commit also the next.
    private let trees = Mutex<[UInt64: LazyTree]>([:])
    private let staged = Mutex<TreeStore?>(nil)
    private let recent = Mutex<[(version: UInt64, state: StackedReader<Snapshot>)]>([])
    /// That of the last commit: a new one would grow to its size again, by copies and fresh pages.
    private let spareBatch = Mutex<WriteBatch?>(nil)

    /// - Precondition: at least one height is kept.
    public init(database: Database, retention: UInt64, report: ProgressReport = .silent) {
        precondition(retention >= 1, "the state before the newest one is kept")
        self.database = database
        self.retention = retention
        files = TreeDirectory(of: database, report: report)
        if let status {
            cache.begin(at: status.version)
        }
    }

    public var status: StateStatus? {
        StateStatus.read(database.get(.meta, MetaKey.state.bytes), path: database)
    }

    /// The newest state, unchanged by later commits; nil before the first commit.
    public func snapshot() -> Snapshot? {
        trees.withLock { trees in
            let rows = database.snapshot()
            guard
                let status = StateStatus.read(rows.get(.meta, MetaKey.state.bytes), path: database)
            else { return nil }
            let tree = trees[status.version] ?? LazyTree()
            trees[status.version] = tree
            return Snapshot(rows, status, cache: cache, tree: tree)
        }
    }

    /// One of the last states before the newest, which is faster to query than a `PastState`.
    public func recentState(at height: Height) -> StackedReader<Snapshot>? {
        recent.withLock { $0.first { $0.version == height.value }?.state }
    }

    /// Makes the state of the last of these versions the newest, in one atomic batch with
    /// everything that `extra` adds, and prunes what left the retention.
    ///
    /// With `sync` false the last commits can be lost in a crash of the machine, the newest first;
    /// their blocks are executed again then.
    ///
    /// - Precondition: the changes were made over the newest state; versions follow one another.
    ///   The first state comes alone.
    public func commit(
        _ versions: [StateChanges], sync: Bool, extra: (borrowing WriteBatch) -> Void = { _ in }
    ) {
        precondition(!database.isLegacy, "the database was migrated")
        let (run, before) = (ChangeRun(versions), snapshot())
        let newest = run.last.version
        var batch = spareBatch.withLock { $0.take() } ?? WriteBatch(database)
        var tree = before?.treeStore ?? staged.withLock { $0.take() } ?? TreeStore()
        var oldest = newest
        if let before {
            precondition(
                versions[0].version == before.status.version + 1,
                "version \(versions[0].version) follows \(before.height)")
            let hashes = [tree.hashes] + versions.map(\.hashes)
            // This commit invalidates what these reads would add to the cache.
            let changesets = run.changesets(before: before.forOthers().value)
            for (changeset, hashes) in zip(changesets, hashes) {
                changeset.write(over: hashes, to: batch)
            }
            oldest = prune(for: run, after: before.status, in: batch)
        } else {
            // Nothing can be asked below the first version, so it needs no history.
            precondition(versions.count == 1, "the first state comes alone")
        }
        for write in run.newest {
            batch.set(write.key, to: write.value)
            guard let format = DataFormat(requiredBy: write) else { continue }
            // Only the first state may lower the format: it shows what a new database needs.
            if before == nil || format.rawValue > (database.recordedFormat ?? 0) {
                batch.put(format: format)
            }
        }
        for changes in versions {
            tree.apply(changes)
            let status = StateStatus(version: changes.version, oldest: oldest, root: changes.root)
            batch.put(.meta, MetaKey.root(changes.version), status.encoded())
            if changes.version == newest { batch.put(.meta, MetaKey.state.bytes, status.encoded()) }
        }
        extra(batch)
        // Publish the tree first, so that every reader of the new rows finds it.
        trees.withLock { [tree] in $0[newest] = LazyTree(tree) }
        database.write(batch, sync: sync)
        // The first state may be far larger than the cache.
        if before == nil { cache.begin(at: newest) } else { cache.commit(run) }
        tree.maintain(after: versions[0].version...newest, in: files)
        if let before {
            remember(before, versions, oldest)
        } else {
            tree.save(at: newest, in: files)
        }
        trees.withLock { [tree] in $0 = [newest: LazyTree(tree)] }
        guard batch.clear() else { return }
        var spare: WriteBatch? = consume batch
        spareBatch.withLock { $0 = spare.take() }
    }

    /// The same for one version.
    public func commit(
        _ changes: StateChanges, sync: Bool, extra: (borrowing WriteBatch) -> Void = { _ in }
    ) {
        commit([changes], sync: sync, extra: extra)
    }

    /// Deletes what only heights below the new floor need; the new floor.
    private func prune(
        for run: ChangeRun, after before: StateStatus, in batch: borrowing WriteBatch
    ) -> UInt64 {
        let wanted = min(run.last.version - min(retention, run.last.version), before.version)
        let allowed = before.oldest + UInt64(Self.prunedPerVersionMax * run.versions.count)
        let oldest = max(before.oldest, min(wanted, allowed))
        for version in before.oldest..<oldest { batch.delete(.meta, MetaKey.root(version)) }
        let (from, to) = (before.oldest / Changeset.eraVersions, oldest / Changeset.eraVersions)
        if from < to {
            batch.delete(.changes, from: bigEndian(from), to: bigEndian(to))
            cache.changes.forget(before: to)
        }
        return oldest
    }

    private func remember(_ before: Snapshot, _ versions: [StateChanges], _ oldest: UInt64) {
        var states = recent.withLock { $0 }
        // A node that is catching up would hold on to a whole range of blocks.
        if versions.count > Self.recentMax { states = [] }
        for count in versions.indices where versions.count <= Self.recentMax {
            let state = StackedReader(base: before.forOthers(), changes: Array(versions[..<count]))
            states.append((before.status.version + UInt64(count), state))
        }
        recent.withLock { $0 = states.suffix(Self.recentMax).filter { $0.version >= oldest } }
    }

    /// As `Tables.stage(_:)`.
    public func stage(_ chunk: StateChunk) -> HashTrie {
        let batch = WriteBatch(database)
        // RocksDB inserts sorted rows faster.
        for entry in chunk.entries.sorted(by: { BytesKey.precedes($0.key, $1.key) }) {
            batch.set(entry.key, to: entry.value)
        }
        database.write(batch, sync: false)
        var tree = staged.withLock { $0.take() } ?? TreeStore()
        tree.apply(chunk.leaves)
        tree.compact(at: 0, in: files)
        staged.withLock { [tree] in $0 = tree }
        return tree.hashes
    }

    /// Makes the state of an earlier height the newest, a version in each write. The tree is
    /// rebuilt when it is next used.
    ///
    /// - Precondition: nobody else uses the database meanwhile.
    public func rollBack(to height: Height) throws(StateStoreError) {
        guard let newest = snapshot() else { throw .future(height: height.value, newest: 0) }
        guard height != newest.height else { return }
        _ = try newest.past(height)
        files.removeAll()
        for version in (height.value..<newest.status.version).reversed() {
            guard let root = newest.root(at: version) else {
                database.failRead("no history for version \(version)")
            }
            let batch = WriteBatch(database)
            Changeset.undo(version + 1, in: newest.values.rows, to: batch)
            batch.delete(.meta, MetaKey.root(version + 1))
            let status = StateStatus(version: version, oldest: newest.status.oldest, root: root)
            batch.put(.meta, MetaKey.state.bytes, status.encoded())
            database.write(batch, sync: version == height.value)
        }
        cache.begin(at: height.value)
        trees.withLock { $0 = [:] }
        recent.withLock { $0 = [] }
    }

    /// Writes out what the next start would otherwise have to replay.
    ///
    /// - Precondition: nobody commits meanwhile.
    public func flush() {
        database.emptyLog()
        guard let state = snapshot() else { return }
        var tree = state.treeStore
        tree.save(at: state.status.version, in: files)
    }
}

extension CanonicalCodable {
    /// A row that this program wrote. One that does not decode ends the process.
    static func read(_ bytes: [UInt8], path database: Database) -> Self {
        do {
            return try Self(decoding: bytes)
        } catch {
            database.failRead("a \(Self.self) does not decode: \(error)")
        }
    }

    static func read(_ bytes: [UInt8]?, path database: Database) -> Self? {
        guard let bytes else { return nil }
        return .some(read(bytes, path: database))
    }
}
