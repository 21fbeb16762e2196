import Cryptography

/// The stored branches above an update's changes.
///
/// They are read one level at a time, because a database serves a sorted batch much faster than
/// the same reads in depth-first order.
struct TouchedBranches {
    /// `base` is the version of the last whole node at the branch's path.
    typealias Loaded = (branch: TreeBranch, base: UInt64)

    /// By depth, each in descending path order.
    private var levels: [[Loaded]] = []

    init() {}

    /// - Precondition: `root` is a branch, and `changes` is sorted by key.
    init(root: NodeKey, changes: [TreeChange], reader: any TreeReader) {
        var (keys, ranges) = ([root], [changes.indices])
        while !keys.isEmpty {
            let level = Self.load(keys, from: reader)
            let parents = zip(keys, ranges)
            (keys, ranges) = ([], [])
            for (index, (key, range)) in parents.enumerated() {
                changes.forEachNibble(in: range, at: key.path.count) { nibble, range in
                    guard case .branch(_, let version) = level[index].branch[nibble] else { return }
                    keys.append(NodeKey(version: version, path: key.path.appending(nibble)))
                    ranges.append(range)
                }
            }
            levels.append(level.reversed())
        }
    }

    /// The next branch at `depth` in path order, which is the order of a depth-first walk.
    mutating func next(at depth: Int) -> Loaded { levels[depth].removeLast() }

    private static func load(_ keys: [NodeKey], from reader: any TreeReader) -> [Loaded] {
        var nodes = reader.nodesWithHashes(keys)
        let baseKeys = zip(keys, nodes).compactMap { key, bytes -> NodeKey? in
            guard let bytes, let patch = TreePatch(startOf: bytes), patch.needsBase(bytes) else {
                return nil
            }
            return NodeKey(version: patch.base, path: key.path)
        }
        var bases = reader.nodesWithHashes(baseKeys).makeIterator()
        return keys.enumerated().map { index, key in
            let bytes = nodes[index].take() ?? []
            if let patch = TreePatch(startOf: bytes) {
                if let branch = patch.branch(bytes, over: bases.next() ?? nil) {
                    return (branch, patch.base)
                }
            } else if let branch = TreeBranch(stored: consume bytes) {
                return (branch, key.version)
            }
            preconditionFailure("a branch is stored where the tree names one: \(key)")
        }
    }
}

extension [TreeChange] {
    /// Splits sorted changes by the child that they belong to at `depth`.
    func forEachNibble(in range: Range<Int>, at depth: Int, _ body: (Int, Range<Int>) -> Void) {
        var start = range.lowerBound
        while start < range.upperBound {
            let nibble = self[start].key.nibble(at: depth)
            var end = start + 1
            while end < range.upperBound, self[end].key.nibble(at: depth) == nibble { end += 1 }
            body(nibble, start..<end)
            start = end
        }
    }
}
