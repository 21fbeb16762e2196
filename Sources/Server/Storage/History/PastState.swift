import Chain
import Codec
import Cryptography
import Host
import Metering
import StateTree
import Synchronization

/// The state after an earlier block: the newest state, with the later changesets reverted on
/// demand. It remembers what it has read, so keep it only for one query.
public final class PastState: CommittedState {
    public let height: Height
    public let root: Digest
    private let newest: Snapshot
    private let changes: ChangeReader
    private let values = Mutex<[BytesKey: [UInt8]?]>([:])
    private let keys: Mutex<PastKeys>
    private let shards = Mutex<[HashTrie]>([])

    init(_ newest: Snapshot, at height: Height, root: Digest) {
        (self.newest, self.height, self.root) = (newest, height, root)
        changes = newest.changes(after: height.value)
        keys = Mutex(PastKeys(newest: newest.values, changes: changes))
    }

    public func value(for key: [UInt8]) -> [UInt8]? {
        guard key.count <= StateLimits.keyBytesMax else { return nil }
        if let known = values.withLock({ $0[BytesKey(key)] }) {
            WorkMeter.current?.addRow(known)
            return known
        }
        let old = changes.oldValue(of: key, using: newest.cache.changes)
        let value = if let old { old } else { newest.value(for: key) }
        values.withLock { $0[BytesKey(key)] = .some(value) }
        return value
    }

    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        var lower = lower
        while let key = keys.withLock({ $0.firstCandidate(from: lower, to: upper) }) {
            if let value = value(for: key) { return StateEntry(key: key, value: value) }
            lower = key + [0]
        }
        return nil
    }

    public func tree(proving keyHash: Digest) -> StateTree {
        let (tree, bits) = (newest.tree, TreeStore.shardBits)
        var shards = shards.withLock { shards in
            if shards.isEmpty {
                shards = changes.revert(tree.hashes.descendants(bits: bits), by: .shardHashes)
            }
            return shards
        }
        let shard = keyHash.index(bits: bits)
        let groups = tree.hashes.descendant(shard, bits: bits).descendants(
            bits: Changeset.groupBits)
        shards[shard] = HashTrie(joining: changes.revert(groups, by: .shard(shard))[...])
        WorkMeter.charge(shards.count, .scannedItem)
        let hashes = HashTrie(joining: shards[...])
        let leaves = PastLeaves(newest: tree, changes: changes)
        guard hashes.hash.digest == root else { changes.failMismatch() }
        return StateTree(hashes: hashes, leaves: leaves)
    }
}

private struct PastLeaves: LeafReader {
    let newest: StateTree
    let changes: ChangeReader

    func leaves(under prefix: KeyPrefix) -> [TreeLeaf] {
        var old: [TreeLeaf] = []
        changes.forEachChange(around: prefix) { old.append(TreeLeaf(hashing: $0, $1)) }
        let leaves = newest.leaves.leaves(under: prefix).merging(old.sortedByKey()[...])
        WorkMeter.charge(leaves.count, .scannedItem)
        return leaves.filter { !$0.isRemoval && prefix.contains($0.key) }
    }

    func failDamaged(under prefix: KeyPrefix) -> Never {
        // Rebuilding the tree helps only if the newest leaves are at fault.
        newest.verifyLeaves(around: prefix)
        changes.failMismatch()
    }
}
