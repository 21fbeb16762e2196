import Codec
import Cryptography

/// The versioned radix-16 Jellyfish Merkle tree of data formats 1 to 4, as a test oracle.
///
/// It shares only the hash function with `StateTree`. An update writes each changed node under the
/// new version and lists the replaced node as stale. A copy of this value keeps its version.
public struct LegacyTree: Sendable {
    /// A new value hash for a key hash, or nil to remove the key.
    public struct Change: Sendable {
        let key: Digest
        let value: Digest?

        public init(key: Digest, value: Digest?) { (self.key, self.value) = (key, value) }

        public init(hashing key: [UInt8], _ value: [UInt8]?) {
            self.init(key: Digest(.stateKey, key), value: value.map { Digest(.stateValue, $0) })
        }
    }

    /// The rows that one version writes and replaces.
    public struct Update {
        let version: UInt64
        var top: LegacyChild
        /// The version that wrote the root node; nil for an empty tree.
        var rootVersion: UInt64?
        /// By depth, which puts them in key order.
        var nodes = [[(key: [UInt8], value: [UInt8])]](repeating: [], count: 64)
        var stale: [[UInt8]] = []
    }

    private var nodes: [[UInt8]: [UInt8]] = [:]
    private var top = LegacyChild.empty
    private var rootVersion: UInt64?

    public init() {}

    public var root: Digest { top.hash }

    /// - Precondition: versions grow, and the changes name each key once, in any order.
    @discardableResult
    public mutating func apply(_ changes: [Change], version: UInt64) -> Update {
        let update = update(changes, version: version)
        for key in update.stale { nodes[key] = nil }
        for node in update.nodes.joined() { nodes[node.key] = node.value }
        (top, rootVersion) = (update.top, update.rootVersion)
        return update
    }

    func update(_ changes: consuming [Change], version: UInt64) -> Update {
        var sorted = changes
        sorted.sort { $0.key < $1.key }
        var result = Update(version: version, top: top, rootVersion: rootVersion)
        var path: [UInt8] = []
        let new = update(top, at: &path, sorted[...], &result)
        guard new != top else { return result }
        if top.isLeaf, let rootVersion {
            result.stale.append(LegacyNode.key(version: rootVersion, path: []))
        }
        if new.isLeaf {
            let key = LegacyNode.key(version: version, path: [])
            result.nodes[0].append((key, LegacyNode.bytes(ofOnlyLeaf: new)))
        }
        (result.top, result.rootVersion) = (new, new == .empty ? nil : version)
        return result
    }

    private func update(
        _ old: LegacyChild, at path: inout [UInt8], _ changes: ArraySlice<Change>,
        _ result: inout Update
    ) -> LegacyChild {
        guard let first = changes.first else { return old }
        let replacement: LegacyChild =
            first.value.map { .leaf(key: first.key, value: $0) } ?? .empty
        let depth = path.count
        var node: LegacyNode
        switch old {
        case .empty:
            if changes.count == 1 { return replacement }
            node = LegacyNode()
        case .leaf(let key, _):
            if changes.count == 1, first.key == key { return replacement }
            node = LegacyNode()
            node.children[key.nibble(at: depth)] = old
        case .branch(_, let version): node = load(version, path)
        }
        var (rest, isChanged) = (changes, false)
        while let nibble = rest.first?.key.nibble(at: depth) {
            let own = rest.prefix { $0.key.nibble(at: depth) == nibble }
            path.append(UInt8(nibble))
            let child = update(node.children[nibble], at: &path, own, &result)
            path.removeLast()
            if child != node.children[nibble] { isChanged = true }
            node.children[nibble] = child
            rest = rest[own.endIndex...]
        }
        guard isChanged else { return old }
        if case .branch(_, let version) = old {
            result.stale.append(LegacyNode.key(version: version, path: path))
        }
        let new = node.subtree(from: 0, width: 16, version: result.version)
        if new.isBranch {
            let key = LegacyNode.key(version: result.version, path: path)
            result.nodes[depth].append((key, node.bytes))
        }
        return new
    }

    private func load(_ version: UInt64, _ path: [UInt8]) -> LegacyNode {
        guard let bytes = nodes[LegacyNode.key(version: version, path: path)],
            let node = try? LegacyNode(stored: bytes)
        else { preconditionFailure("a node that its parent names decodes: \(version), \(path)") }
        return node
    }

    /// The encoded `StateProof` of the key's value or absence.
    public func proof(of key: [UInt8]) -> [UInt8] { proof(keyHash: Digest(.stateKey, key)) }

    public func proof(keyHash: Digest) -> [UInt8] {
        var (child, path, siblings) = (top, [UInt8](), [Digest]())
        while case .branch(_, let version) = child {
            let (node, nibble) = (load(version, path), keyHash.nibble(at: path.count))
            for width in [8, 4, 2, 1] where child.isBranch {
                let own = nibble / width * width
                let sibling = node.subtree(from: own ^ width, width: width, version: version)
                siblings.append(sibling.hash)
                child = node.subtree(from: own, width: width, version: version)
            }
            path.append(UInt8(nibble))
        }
        var writer = ByteWriter()
        writer.writeList(siblings)
        writer.write(child.isLeaf)
        child.encode(into: &writer)
        return writer.bytes
    }
}

extension Digest {
    /// Nibble `index` of 0..<64, the high half of a byte first.
    fileprivate func nibble(at index: Int) -> Int {
        let word =
            switch index / 16 {
            case 0: words.w0
            case 1: words.w1
            case 2: words.w2
            default: words.w3
            }
        return Int(word.byteSwapped >> (60 - 4 * (index % 16)) & 15)
    }
}
