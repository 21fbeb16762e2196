import Codec
import Cryptography

/// One of the sixteen children of a stored node, or a whole tree.
enum LegacyChild: Equatable {
    case empty
    case leaf(key: Digest, value: Digest)
    /// At least two leaves, in the node that this version wrote.
    case branch(hash: Digest, version: UInt64)

    var hash: Digest {
        switch self {
        case .empty: .zero
        case .leaf(let key, let value): Digest(.treeLeaf, key, value)
        case .branch(let hash, _): hash
        }
    }

    var isLeaf: Bool { if case .leaf = self { true } else { false } }

    var isBranch: Bool { if case .branch = self { true } else { false } }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .empty: break
        case .leaf(let key, let value):
            key.encode(into: &writer)
            value.encode(into: &writer)
        case .branch(let hash, let version):
            hash.encode(into: &writer)
            writer.write(version)
        }
    }
}

/// Four binary levels of the tree, stored as one row.
///
/// Encoding: a u16 bitmap of the children, a u16 bitmap of the leaves among them, then each child.
struct LegacyNode {
    var children = [LegacyChild](repeating: .empty, count: 16)

    /// The big-endian version, the nibble count, and the nibbles packed in pairs.
    static func key(version: UInt64, path: [UInt8]) -> [UInt8] {
        var writer = ByteWriter()
        writer.write(version.bigEndian)
        writer.write(UInt8(path.count))
        for index in stride(from: 0, to: path.count, by: 2) {
            writer.write(path[index] << 4 | (index + 1 < path.count ? path[index + 1] : 0))
        }
        return writer.bytes
    }

    /// A tree with one leaf stores it after two empty bitmaps.
    static func bytes(ofOnlyLeaf leaf: LegacyChild) -> [UInt8] {
        var writer = ByteWriter()
        writer.write(UInt32(0))
        leaf.encode(into: &writer)
        return writer.bytes
    }

    var bytes: [UInt8] {
        var (present, leaves) = (UInt16(0), UInt16(0))
        for (index, child) in children.enumerated() where child != .empty {
            present |= 1 << index
            if child.isLeaf { leaves |= 1 << index }
        }
        var writer = ByteWriter(capacity: 4 + 64 * present.nonzeroBitCount)
        writer.write(present)
        writer.write(leaves)
        for child in children { child.encode(into: &writer) }
        return writer.take()
    }

    /// Combines 1, 2, 4, 8 or 16 adjacent children.
    func subtree(from first: Int, width: Int, version: UInt64) -> LegacyChild {
        guard width > 1 else { return children[first] }
        let left = subtree(from: first, width: width / 2, version: version)
        let right = subtree(from: first + width / 2, width: width / 2, version: version)
        if case .empty = left, !right.isBranch { return right }
        if case .empty = right, left.isLeaf { return left }
        return .branch(hash: Digest(.treeNode, left.hash, right.hash), version: version)
    }
}

extension LegacyNode {
    init(stored bytes: [UInt8]) throws(DecodeError) {
        var reader = ByteReader(bytes.span.bytes)
        let (present, leaves) = (try reader.readUInt16(), try reader.readUInt16())
        for index in 0..<16 where present >> index & 1 == 1 {
            let first = try Digest(from: &reader)
            children[index] =
                leaves >> index & 1 == 1
                ? .leaf(key: first, value: try Digest(from: &reader))
                : .branch(hash: first, version: try reader.readUInt64())
        }
        try reader.finish()
    }
}
