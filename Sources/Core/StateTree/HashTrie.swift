import Codec
import Cryptography

/// The upper hashes of the state tree, in memory.
///
/// A node spans two binary levels. The trie ends in *buckets*: subtrees whose inner hashes are
/// recomputed from their leaves when needed. Its shape never affects a hash. Nodes are immutable,
/// so versions share them and readers need no lock.
public struct HashTrie: Sendable {
    private enum Node: Sendable {
        case bucket
        /// Most nodes have only buckets below them, and this form is a third smaller.
        indirect case buckets(InlineArray<4, Digest>, areLeaves: InlineArray<4, Bool>)
        indirect case tries(InlineArray<4, HashTrie>)
    }

    /// Updates and builds keep all hashes to this depth, so changesets can record them.
    public static let depthMin = 12
    /// The deepest even `KeyPrefix`.
    private static let depthMax = 62

    public let hash: SubtreeHash
    private let node: Node

    public static var empty: HashTrie { HashTrie(bucket: .empty) }

    public init(bucket hash: SubtreeHash) { (self.hash, node) = (hash, .bucket) }

    init(_ children: InlineArray<4, HashTrie>) {
        let left = SubtreeHash(children[0].hash, children[1].hash)
        self.init(SubtreeHash(left, SubtreeHash(children[2].hash, children[3].hash)), children)
    }

    private init(_ hash: SubtreeHash, _ children: InlineArray<4, HashTrie>) {
        self.hash = hash
        node =
            (0..<4).allSatisfy { children[$0].isBucket }
            ? .buckets(
                InlineArray { children[$0].hash.digest },
                areLeaves: InlineArray { children[$0].hash.isLeaf })
            : .tries(children)
    }

    /// - Precondition: the leaves in `range` are sorted and share their first `depth` bits.
    public init(_ leaves: [TreeLeaf], _ range: Range<Int>, depth: Int) {
        guard range.count > Self.bucketLeavesMax(depth: depth) else {
            self.init(bucket: SubtreeHash(leaves, range, depth: depth))
            return
        }
        let quarters = leaves.quarters(of: range, depth: depth)
        self.init(InlineArray<4, HashTrie> { HashTrie(leaves, quarters[$0], depth: depth + 2) })
    }

    /// - Precondition: the number of adjacent tries is a power of four.
    public init(joining parts: ArraySlice<HashTrie>) {
        let size = parts.count / 4
        guard size > 0 else {
            self = parts[parts.startIndex]
            return
        }
        self.init(
            InlineArray<4, HashTrie> { HashTrie(joining: parts.dropFirst($0 * size).prefix(size)) })
    }

    /// Small buckets save hashing, and large ones memory. Only states with millions of keys fill
    /// the deep levels. A full bucket splits, so crafted keys cannot enlarge one.
    static func bucketLeavesMax(depth: Int) -> Int {
        switch depth {
        case ..<depthMin: 0
        case ..<18: 4
        case ..<depthMax: 22
        default: .max
        }
    }

    var isBucket: Bool { if case .bucket = node { true } else { false } }

    /// - Precondition: it is empty or not a bucket.
    subscript(quarter: Int) -> HashTrie {
        switch node {
        case .bucket:
            precondition(hash.isEmpty, "a bucket's inner hashes are not kept")
            return self
        case .buckets(let digests, let areLeaves):
            return Self(bucket: SubtreeHash(digest: digests[quarter], isLeaf: areLeaves[quarter]))
        case .tries(let children): return children[quarter]
        }
    }

    /// The trie at `index` among those that lie `bits` levels lower, at most at `depthMin`.
    public func descendant(_ index: Int, bits: Int) -> HashTrie {
        bits == 0 ? self : self[index >> (bits - 2) & 3].descendant(index, bits: bits - 2)
    }

    public func descendants(bits: Int) -> [HashTrie] {
        (0..<1 << bits).map { descendant($0, bits: bits) }
    }
}

/// In preorder: the hash, and whether four children follow. Decoding does not verify the hashes.
extension HashTrie: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        try self.init(from: &reader, depth: 0)
    }

    private init(from reader: inout ByteReader, depth: Int) throws(DecodeError) {
        let hash = try SubtreeHash(from: &reader)
        guard try reader.readBool() else {
            self.init(bucket: hash)
            return
        }
        guard depth < Self.depthMax else { throw .invalidValue(type: "HashTrie") }
        var children = InlineArray<4, HashTrie>(repeating: .empty)
        for quarter in 0..<4 { children[quarter] = try HashTrie(from: &reader, depth: depth + 2) }
        self.init(hash, children)
    }

    public func encode(into writer: inout ByteWriter) {
        hash.encode(into: &writer)
        writer.write(!isBucket)
        guard !isBucket else { return }
        for quarter in 0..<4 { self[quarter].encode(into: &writer) }
    }
}
