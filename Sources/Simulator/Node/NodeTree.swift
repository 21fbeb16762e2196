import Chain
import Cryptography
import Host
import StateTree

/// Drives the real `TreeStore` of a simulated node, as `StateStore` does in a real node.
struct NodeTree {
    /// Small enough that the simulator's states have leaf files and compactions.
    private static let pendingMin = 64
    /// The retention of a real node.
    private static let historyMax = 1_000

    var files = VirtualTreeFiles()
    /// Nil until it is needed, because most copies of a disk never use the tree.
    private var store: TreeStore?
    /// Stands in for the database's changesets, oldest first.
    private var history: [(version: UInt64, writes: WriteList, keyHashes: [Digest])] = []
    private(set) var recoveries: UInt64 = 0
    private(set) var rebuilds: UInt64 = 0

    var loaded: StateTree? { store?.tree }

    /// Discards what only the process had in memory.
    mutating func close() { store = nil }

    /// Leaves recovery nothing to replay, as if the files were older than the retention.
    mutating func dropHistory() { history = [] }

    mutating func load(_ state: some CommittedState) -> StateTree {
        history.removeAll { $0.version > state.height.value }
        var lastChanges = [[[UInt8]: UInt64]](repeating: [:], count: TreeStore.shardCount)
        for (version, writes, keyHashes) in history {
            for (write, hash) in zip(writes.all, keyHashes) {
                lastChanges[hash.index(bits: TreeStore.shardBits)][write.key] = version
            }
        }
        var tree = TreeStore(pendingMin: Self.pendingMin)
        // `recover` sorts the keys, so the dictionary's order has no effect.
        let isRecovered = tree.recover(state, from: files) { shard, version in
            lastChanges[shard].compactMap { $0.value > version ? $0.key : nil }
        }
        if isRecovered {
            recoveries += 1
        } else if tree.rebuild(state, in: files) {
            rebuilds += 1
        }
        // After a failed rebuild the root is wrong, which the checker reports with the seed.
        store = tree
        return tree.tree
    }

    mutating func stage(_ chunk: StateChunk) -> HashTrie {
        var tree = store.take() ?? TreeStore(pendingMin: Self.pendingMin)
        tree.apply(chunk.leaves)
        tree.compact(at: 0, in: files)
        store = tree
        return tree.hashes
    }

    /// - Precondition: the tree is loaded, unless this is the database's first state.
    mutating func commit(_ versions: [StateChanges], isFirst: Bool) {
        guard let first = versions.first?.version, let last = versions.last?.version else { return }
        var tree = store.take() ?? TreeStore(pendingMin: Self.pendingMin)
        for changes in versions { tree.apply(changes) }
        tree.maintain(after: first...last, in: files)
        if isFirst {
            tree.save(at: last, in: files)
            dropHistory()
        } else {
            history += versions.map { ($0.version, $0.writeList, $0.keyHashes) }
            history.removeFirst(max(0, history.count - Self.historyMax))
        }
        store = tree
    }

    /// Injects the faults of a power loss. Even intact files may be ahead of the database, which
    /// loses its unsynced commits.
    mutating func crash(using random: inout SeededRandom) {
        if random.chance(100) { dropHistory() }
        if random.chance(200) {
            files.failWrites(random.within(1...300), after: random.below(30))
        }
        guard random.chance(400) else { return }
        let damage = random.pick(VirtualTreeFiles.Damage.allCases)
        let (suffix, isSingle) = (random.pick([".index", ".leaves", ""]), random.chance(500))
        let names = files.names().filter { $0.hasSuffix(suffix) }
        guard !names.isEmpty else { return }
        for name in isSingle ? [random.pick(names)] : names {
            files.damage(name, damage, using: &random)
        }
    }
}
