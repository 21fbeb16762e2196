import Cryptography
import StateTree

/// The committed state tree: its hashes in memory, and its leaves in 256 shards
/// (<doc:StorageLayout>).
///
/// The database remains the only source of truth. The files may be missing, stale or damaged after
/// a crash; `recover` accepts them only if they lead to the committed root. A copy of this value is
/// an immutable version, which later commits and compactions do not affect.
public struct TreeStore: Sendable {
    public static let shardBits = 8
    public static let shardCount = 1 << shardBits
    /// Shards are saved in turn, so no index lacks more than 768 versions. That is within the
    /// 1,000 versions for which recovery finds changesets.
    private static let versionsPerSave: UInt64 = 3
    /// Pending changes may reach this fraction of all leaves, which bounds the bytes rewritten per
    /// change at any state size.
    private static let leavesPerPendingChange = 40

    public internal(set) var hashes = HashTrie.empty
    var shards = [Shard](repeating: Shard(), count: shardCount)
    let pendingMin: Int

    /// - Parameter pendingMin: how many changes may wait in memory even in a small state.
    public init(pendingMin: Int = 32_768) { self.pendingMin = pendingMin }

    public var tree: StateTree { StateTree(hashes: hashes, leaves: ShardedLeaves(shards: shards)) }

    /// - Precondition: the changes were made over this tree.
    public mutating func apply(_ changes: StateChanges) {
        hashes = changes.hashes
        add(changes.leaves)
    }

    /// - Precondition: the changes are sorted by key, each key once.
    public mutating func apply(_ changes: [TreeLeaf]) {
        hashes = tree.hashes(after: changes)
        add(changes)
    }

    private mutating func add(_ changes: [TreeLeaf]) {
        var rest = changes[...]
        while let shard = rest.first?.key.index(bits: Self.shardBits) {
            let own = rest.prefix { $0.key.index(bits: Self.shardBits) == shard }
            shards[shard].add(own)
            rest = rest[own.endIndex...]
        }
    }

    /// Does the file work that is due after these versions were committed.
    public mutating func maintain(after versions: ClosedRange<UInt64>, in files: any TreeFiles) {
        compact(at: versions.upperBound, in: files)
        for version in versions where version % Self.versionsPerSave == 0 {
            let shard = Int(version / Self.versionsPerSave % UInt64(Self.shardCount))
            save(shard, at: versions.upperBound, in: files)
        }
    }

    /// Rewrites the shards with the highest share of pending changes, until the rest fit the memory
    /// budget. After a failed write the changes stay in memory, and the next call tries again.
    public mutating func compact(at version: UInt64, in files: any TreeFiles) {
        var pending = shards.indices.reduce(0) { $0 + shards[$1].pendingCount }
        guard pending > pendingMin else { return }
        let stored = shards.reduce(0) { $0 + ($1.file?.count ?? 0) }
        var urgencies = shards.map(\.urgency)
        while pending > max(pendingMin, stored / Self.leavesPerPendingChange) {
            let fullest = shards.indices.max { urgencies[$0] < urgencies[$1] }
            guard let fullest, let new = shards[fullest].compacted(in: files) else { return }
            let old = shards[fullest]
            (shards[fullest], urgencies[fullest]) = (new, 0)
            save(fullest, at: version, in: files)
            if let name = old.file?.name, name != new.file?.name { files.remove(name) }
            pending -= old.pendingCount
        }
    }

    /// Brings all files up to date, so that the next start has nothing to replay.
    public mutating func save(at version: UInt64, in files: any TreeFiles) {
        for shard in shards.indices { save(shard, at: version, in: files) }
    }

    private mutating func save(_ shard: Int, at version: UInt64, in files: any TreeFiles) {
        guard !shards[shard].isSaved else { return }
        let index = ShardIndex(
            shard: UInt8(shard), version: version, leafFile: shards[shard].file?.checksum,
            pending: shards[shard].pending, hashes: hashes.descendant(shard, bits: Self.shardBits))
        shards[shard].isSaved = index.write(to: files)
    }
}

private struct ShardedLeaves: LeafReader {
    let shards: [Shard]

    func leaves(under prefix: KeyPrefix) -> [TreeLeaf] {
        shards[prefix.index(bits: TreeStore.shardBits)].leaves(under: prefix)
    }

    func failDamaged(under prefix: KeyPrefix) -> Never {
        guard let leaves = shards[prefix.index(bits: TreeStore.shardBits)].file else {
            preconditionFailure("leaves in memory match their hash: \(prefix)")
        }
        leaves.file.failDamaged()
    }
}
