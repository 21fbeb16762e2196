import Host
import StateTree
import Synchronization

/// The tree of one version, loaded on first use: most operator commands work on a copy of the
/// database without tree files, and never need the tree.
final class LazyTree: Sendable {
    private let store: Mutex<TreeStore?>

    init(_ store: TreeStore? = nil) { self.store = Mutex(store) }

    func get(for state: Snapshot, _ progress: ProgressReport) throws(StorageError) -> TreeStore {
        try store.withLock { store throws(StorageError) in
            if let store { return store }
            let loaded = try Self.load(state, progress)
            store = loaded
            return loaded
        }
    }

    private static func load(
        _ state: Snapshot, _ progress: ProgressReport
    ) throws(StorageError) -> TreeStore {
        var store = TreeStore()
        let files = TreeDirectory(of: state.database, report: progress)
        let isRecovered = store.recover(state, from: files) { shard, version in
            var keys: [[UInt8]] = []
            let changes = state.changes(after: max(version, state.status.oldest))
            changes.forEachChange(around: KeyPrefix(index: shard, bits: TreeStore.shardBits)) {
                key, _ in keys.append(key)
            }
            return keys
        }
        if isRecovered { return store }
        progress.say("Building the state tree from the database.")
        let isBuilt = store.rebuild(state, in: files) { progress.update("Hashed \($0) records.") }
        guard isBuilt else { throw state.mismatch }
        return store
    }
}
