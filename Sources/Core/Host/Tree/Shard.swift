import StateTree

/// The leaves whose key hashes share their first byte: a file, and the changes pending over it.
struct Shard: Sendable {
    private static let recentMax = 64

    let file: LeafFile?
    /// Every version copies the list that it changes, so new changes go to a short one first.
    private var recent: [TreeLeaf] = []
    private var older: [TreeLeaf]
    /// Whether its index file is up to date.
    var isSaved = false

    init(file: LeafFile? = nil, pending: [TreeLeaf] = []) { (self.file, older) = (file, pending) }

    var pendingCount: Int { older.count + recent.count }

    /// Pending changes per cost of a rewrite, so that a shard enlarged by crafted keys is rewritten
    /// less often.
    var urgency: Int { (pendingCount << 32) / (1_024 + (file?.count ?? 0)) }

    var pending: [TreeLeaf] { older.merging(recent[...]) }

    mutating func add(_ changes: ArraySlice<TreeLeaf>) {
        recent = recent.merging(changes)
        if recent.count > Self.recentMax { (older, recent) = (pending, []) }
        isSaved = false
    }

    func leaves(under prefix: KeyPrefix) -> [TreeLeaf] {
        var leaves = file?.leaves(under: prefix) ?? []
        leaves.apply(older, under: prefix)
        leaves.apply(recent, under: prefix)
        return leaves
    }

    /// The same leaves in a new file, with nothing pending. Nil if it cannot be written.
    func compacted(in files: any TreeFiles) -> Shard? {
        let leaves = (file?.allLeaves() ?? []).merging(pending[...])
        // Empty files of different shards would share a name.
        guard leaves.contains(where: { !$0.isRemoval }) else { return Shard() }
        return LeafFile(writing: leaves, to: files).map { Shard(file: $0) }
    }
}
