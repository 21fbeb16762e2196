import Chain
import Cryptography
import Mutants
import StateTree

extension TreeStore {
    /// Loads the files and replays the changes that they lack.
    ///
    /// - Parameter changedKeys: the keys of a shard that changed after a version, each once.
    /// - Returns: false unless that gives the state's root. The tree must then be rebuilt.
    public mutating func recover(
        _ state: some CommittedState, from files: any TreeFiles,
        changedKeys: (_ shard: Int, _ after: UInt64) -> [[UInt8]]
    ) -> Bool {
        var (tries, versions) = ([HashTrie](), [UInt64]())
        for shard in shards.indices {
            guard let index = ShardIndex.read(shard, from: files),
                index.version <= state.height.value
            else { return false }
            let file = index.leafFile.flatMap { LeafFile(checksum: $0, in: files) }
            guard file?.checksum == index.leafFile else { return false }
            shards[shard] = Shard(file: file, pending: index.pending)
            shards[shard].isSaved = true
            tries.append(index.hashes)
            versions.append(index.version)
        }
        hashes = HashTrie(joining: tries[...])
        // Otherwise the nodes that the replay replaces would stay in memory.
        tries = []
        for shard in shards.indices where hashes.hash.digest != state.root {
            let keys = changedKeys(shard, versions[shard])
            apply(keys.map { TreeLeaf(hashing: $0, state.value(for: $0)) }.sortedByKey())
        }
        guard hashes.hash.digest == state.root || Mutant.isActive(.trustsTreeFiles) else {
            return false
        }
        let used = Set(shards.indices.map(ShardIndex.name) + shards.compactMap(\.file?.name))
        for name in files.names() where !used.contains(name) { files.remove(name) }
        save(at: state.height.value, in: files)
        return true
    }

    /// Builds the tree from the state's values. A large state is sorted in runs on disk, which
    /// temporarily doubles the tree's disk space.
    ///
    /// - Parameter progress: receives the number of entries read.
    /// - Returns: false if the values do not give the state's root.
    public mutating func rebuild(
        _ state: some CommittedState, in files: any TreeFiles, progress: (Int) -> Void = { _ in }
    ) -> Bool {
        self = TreeStore(pendingMin: pendingMin)
        for name in files.names() { files.remove(name) }
        var (runs, leaves, count) = ([Shard](), [TreeLeaf](), 0)
        for page in state.pages() {
            leaves += page.map { TreeLeaf(hashing: $0.key, $0.value) }
            count += page.count
            progress(count)
            guard leaves.count > 8 * pendingMin else { continue }
            leaves = leaves.sortedByKey()
            let file = LeafFile(writing: leaves, to: files)
            runs.append(Shard(file: file, pending: file == nil ? leaves : []))
            if let file { files.remove(file.name) }
            leaves = []
        }
        runs.append(Shard(pending: leaves.sortedByKey()))
        for shard in shards.indices {
            let prefix = KeyPrefix(index: shard, bits: Self.shardBits)
            apply(runs.flatMap { $0.leaves(under: prefix) }.sorted { $0.key < $1.key })
            compact(at: state.height.value, in: files)
        }
        guard hashes.hash.digest == state.root else { return false }
        save(at: state.height.value, in: files)
        return true
    }
}
