import Codec
import Cryptography

/// The hash of all leaves under a prefix.
public struct SubtreeHash: Hashable, Sendable, CanonicalCodable {
    public static let byteCount = 33

    public let digest: Digest
    /// A single leaf keeps its hash at every level, until it has a sibling.
    let isLeaf: Bool

    static var empty: SubtreeHash { SubtreeHash(digest: .zero, isLeaf: false) }

    init(digest: Digest, isLeaf: Bool) { (self.digest, self.isLeaf) = (digest, isLeaf) }

    public init(_ left: SubtreeHash, _ right: SubtreeHash) {
        if left.isEmpty, !right.isBranch {
            self = right
        } else if right.isEmpty, left.isLeaf {
            self = left
        } else {
            self.init(digest: Digest(.treeNode, left.digest, right.digest), isLeaf: false)
        }
    }

    /// - Precondition: the leaves in `range` are sorted and share their first `depth` bits.
    public init(_ leaves: [TreeLeaf], _ range: Range<Int>, depth: Int) {
        if range.isEmpty {
            self = .empty
        } else if range.count == 1 {
            self.init(digest: leaves[range.lowerBound].hash, isLeaf: true)
        } else {
            precondition(depth < 256, "key hashes are distinct")
            let (left, right) = leaves.halves(of: range, depth: depth)
            self.init(Self(leaves, left, depth: depth + 1), Self(leaves, right, depth: depth + 1))
        }
    }

    /// - Precondition: the number of adjacent subtrees is a power of two.
    public init(joining parts: ArraySlice<SubtreeHash>) {
        let half = parts.count / 2
        self =
            half == 0
            ? parts[parts.startIndex]
            : Self(Self(joining: parts.prefix(half)), Self(joining: parts.suffix(half)))
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (digest, isLeaf) = (try Digest(from: &reader), try reader.readBool())
    }

    public func encode(into writer: inout ByteWriter) {
        digest.encode(into: &writer)
        writer.write(isLeaf)
    }

    var isEmpty: Bool { digest == .zero }

    /// Whether it has at least two leaves.
    var isBranch: Bool { !isLeaf && !isEmpty }
}
