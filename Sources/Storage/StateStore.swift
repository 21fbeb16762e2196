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

/// Where the committed state stands.
public struct StateStatus: CanonicalCodable, Hashable, Sendable {
    /// The version of the last commit, a height.
    public let version: UInt64
    /// The oldest version that can be asked for.
    public let oldest: UInt64
    public let tree: TreeRoot

    init(version: UInt64, oldest: UInt64, tree: TreeRoot) {
        self.version = version
        self.oldest = oldest
        self.tree = tree
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (version, oldest) = try reader.read()
        tree = TreeRoot(
            hash: try Digest(from: &reader), nodeVersion: try reader.readOptional(of: UInt64.self))
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(version, oldest, tree.hash, tree.nodeVersion)
    }

    public var height: Height { Height(version) }
}

/// The state of the last finalized block, and the values and proofs of some heights before it.
///
/// `flat` has the latest value of every key. `history` has, for each change of a key, what the key
/// held before (`HistoryRow`): the row (key, version) answers for all heights below that version
/// down to the next older row, so the value at a height is in the first row of the key above that
/// height, or in `flat` if there is none. `stale` has one row for each version with the tree nodes
/// and history rows that nobody needs once the version is out of the retention; pruning reads that
/// row and deletes what it lists, at most two versions for each new one.
public final class StateStore: Sendable {
    /// Versions pruned for each new one, so that a shorter retention is reached over many blocks.
    static let prunedPerVersionMax = 2

    public let database: Database
    /// How many heights below the newest one can be asked for.
    public let retention: UInt64
    private let cache = StateCache()
    /// That of the last commit: a new one would grow to its size again, by copies and fresh pages.
    private let spareBatch = Mutex<WriteBatch?>(nil)

    /// - Precondition: at least one height is kept.
    public init(database: Database, retention: UInt64) {
        precondition(retention >= 1, "the state before the newest one is kept")
        self.database = database
        self.retention = retention
        if let status {
            cache.begin(at: status.version)
        }
    }

    public var status: StateStatus? {
        StateStatus.read(database.get(.meta, MetaKey.state.bytes), path: database)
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
        let (run, before) = (ChangeRun(versions), status)
        var batch = spareBatch.withLock { $0.take() } ?? WriteBatch(database)
        var oldest = run.last.version
        if let before {
            precondition(
                versions[0].version == before.version + 1,
                "version \(versions[0].version) follows \(before.version)")
            writeHistory(of: run, after: before.version, to: batch)
            oldest = prune(for: run, after: before, in: batch)
        } else {
            // Nothing can be asked below the first version, so it needs no history.
            precondition(versions.count == 1, "the first state comes alone")
        }
        noteFormat(after: run, oldest: oldest, in: batch)
        for write in run.newest {
            if let value = write.value {
                batch.put(.flat, write.key, value)
            } else {
                batch.delete(.flat, write.key)
            }
        }
        for changes in versions {
            batch.put(.nodes, changes.nodeList.rows)
            let status = StateStatus(version: changes.version, oldest: oldest, tree: changes.tree)
            batch.put(.meta, MetaKey.root(changes.version), status.encoded())
        }
        let status = StateStatus(version: run.last.version, oldest: oldest, tree: run.last.tree)
        batch.put(.meta, MetaKey.state.bytes, status.encoded())
        extra(batch)
        database.write(batch, sync: sync)
        // The first state may be far larger than the cache.
        if before == nil { cache.begin(at: run.last.version) } else { cache.commit(run) }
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

    private func writeHistory(
        of run: ChangeRun, after before: UInt64, to batch: borrowing WriteBatch
    ) {
        for changes in run.versions {
            batch.put(.stale, bigEndian(changes.version), StaleList.encoding(of: changes))
        }
        batch.put(.history, HistoryRow.rows(of: run) { value(for: $0, before) })
    }

    /// Records the format in the batch that first requires it.
    private func noteFormat(after run: ChangeRun, oldest: UInt64, in batch: borrowing WriteBatch) {
        let recorded = database.recordedFormat.flatMap(DataFormat.init) ?? .initial
        guard recorded < .newest else { return }
        // State sync writes its rows before the commit, so they are not in the run.
        let rules = DataFormat.required { key in
            run.newest.first { $0.key == key }?.value ?? database.get(.flat, key)
        }
        let hasPatches = run.versions.contains(where: \.nodeList.hasPatches)
        let required = max(recorded, rules, hasPatches ? .treePatches : .initial)
        let key = MetaKey.sharedThrough.bytes
        if required > .sharedHistory {
            guard required > recorded else { return }
            batch.delete(.meta, key)
            batch.put(format: required)
        } else if run.versions.count > 1 {
            batch.put(.meta, key, bigEndian(run.last.version))
            batch.put(format: .sharedHistory)
        } else if let shared = database.get(.meta, key), bigEndian(shared[...]) <= oldest {
            // The last shared row is pruned, so release 0.1 can read the history again.
            batch.delete(.meta, key)
            batch.put(format: .initial)
        }
    }

    /// The newest value, which is that of `version`.
    private func value(for key: [UInt8], _ version: UInt64) -> [UInt8]? {
        switch cache.value(for: key, at: version) {
        case .known(let value): value
        case .unknown: database.get(.flat, key)
        }
    }

    /// Deletes what only heights below the new floor need; the new floor.
    private func prune(
        for run: ChangeRun, after before: StateStatus, in batch: borrowing WriteBatch
    ) -> UInt64 {
        // The lists of the run itself are not on the disk yet.
        let wanted = min(run.last.version - min(retention, run.last.version), before.version)
        var oldest = before.oldest
        var history: [[UInt8]] = []
        for _ in 0..<Self.prunedPerVersionMax * run.versions.count where oldest < wanted {
            batch.delete(.meta, MetaKey.root(oldest))
            oldest += 1
            let key = bigEndian(oldest)
            guard let bytes = database.get(.stale, key, cache: .pass) else {
                database.failure.fail("read", database.path, "no stale list of version \(oldest)")
            }
            let list = StaleList(bytes, path: database)
            for node in list.nodes {
                batch.delete(.nodes, node)
            }
            history += list.history
            batch.delete(.stale, key)
        }
        for row in history.sorted(by: BytesKey.precedes) {
            batch.delete(.history, row)
        }
        return oldest
    }

    /// Makes the state of an earlier height the newest, a version in each write. The format stays,
    /// because the later blocks remain in the database.
    ///
    /// - Precondition: nobody else uses the database meanwhile.
    public func rollBack(to height: Height) throws(StateStoreError) {
        guard let newest = snapshot() else { throw .future(height: height.value, newest: 0) }
        _ = try newest.past(height)
        for version in (height.value..<newest.status.version).reversed() {
            let undone = bigEndian(version + 1)
            guard let list = database.get(.stale, undone),
                let tree = StateStatus.read(
                    database.get(.meta, MetaKey.root(version)), path: database)?.tree
            else {
                database.failure.fail("read", database.path, "no history for version \(version)")
            }
            let batch = WriteBatch(database)
            for row in StaleList(list, path: database).history {
                guard let old = database.get(.history, row) else {
                    database.failure.fail(
                        "read", database.path, "no history for version \(version)")
                }
                let past = HistoryRow(Row(key: row, value: old), path: database)
                if let value = past.value(after: version) {
                    batch.put(.flat, past.key, value)
                } else {
                    batch.delete(.flat, past.key)
                }
                batch.delete(.history, row)
                // Pruning is past the oldest version, so it would never delete a row up to there.
                if let rest = past.undone, rest.changes[0].version > newest.status.oldest {
                    let row = rest.row
                    batch.put(.history, row.key, row.value)
                }
            }
            batch.delete(.nodes, from: undone, to: bigEndian(version + 2))
            batch.delete(.stale, undone)
            batch.delete(.meta, MetaKey.root(version + 1))
            let status = StateStatus(version: version, oldest: newest.status.oldest, tree: tree)
            batch.put(.meta, MetaKey.state.bytes, status.encoded())
            database.write(batch, sync: version == height.value)
        }
        cache.begin(at: height.value)
    }

    /// The newest state, unchanged by later commits; nil before the first commit.
    public func snapshot() -> Snapshot? {
        Snapshot(database.snapshot(), path: database, cache: cache)
    }
}

extension CanonicalCodable {
    /// A row that this program wrote. One that does not decode ends the process.
    static func read(_ bytes: [UInt8], path database: Database) -> Self {
        do {
            return try Self(decoding: bytes)
        } catch {
            database.failure.fail("read", database.path, "a \(Self.self) does not decode: \(error)")
        }
    }

    static func read(_ bytes: [UInt8]?, path database: Database) -> Self? {
        guard let bytes else { return nil }
        return .some(read(bytes, path: database))
    }
}
