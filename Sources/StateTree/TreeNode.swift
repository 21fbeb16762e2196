import Codec
import Cryptography

/// A key and its value in the tree, both as hashes.
struct TreeLeaf: Hashable, Sendable, CanonicalCodable {
    let key: Digest
    let value: Digest

    init(key: Digest, value: Digest) {
        self.key = key
        self.value = value
    }

    init(from reader: inout ByteReader) throws(DecodeError) {
        (key, value) = try reader.read()
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(key, value)
    }

    var hash: Digest { Digest(.treeLeaf, key, value) }
}

/// What stands at one of the sixteen places of a branch.
enum TreeChild: Hashable, Sendable {
    case empty
    /// Exactly one leaf below, kept in the branch itself.
    case leaf(TreeLeaf)
    /// Two leaves or more below, in a node of its own.
    case branch(hash: Digest, version: UInt64)
}

/// The hash of a range of places, and whether a lone leaf makes it, which has no nodes above it
/// until another leaf shares its range.
enum Subtree {
    case empty
    case leaf(TreeLeaf, hash: Digest)
    case node(Digest)

    var hash: Digest {
        switch self {
        case .empty: .zero
        case .leaf(_, let hash), .node(let hash): hash
        }
    }

    init(_ child: TreeChild) {
        switch child {
        case .empty: self = .empty
        case .leaf(let leaf): self = .leaf(leaf, hash: leaf.hash)
        case .branch(let hash, _): self = .node(hash)
        }
    }

    init(_ left: Subtree, _ right: Subtree) {
        switch (left, right) {
        case (.empty, .empty): self = .empty
        case (.leaf, .empty): self = left
        case (.empty, .leaf): self = right
        case (.empty, .node), (.leaf, .leaf), (.leaf, .node), (.node, .empty), (.node, .leaf),
            (.node, .node):
            self = .node(Digest(.treeNode, left.hash, right.hash))
        }
    }
}

/// A stored node: a branch, or the one leaf of a tree that has no branch.
///
/// Encoding: children u16 (bit i: place i is taken) ‖ leaves u16 (bit i: by a leaf), then for each
/// taken place in order either key hash 32 ‖ value hash 32 of a leaf, or hash 32 ‖ version u64 of a
/// branch. Leaves stand inside their branch, which halves the rows that a block writes and reads. A
/// node without children is the lone leaf: key hash ‖ value hash. A branch may also be stored as a
/// `TreePatch`.
enum TreeNode: Hashable, Sendable, CanonicalCodable {
    case leaf(TreeLeaf)
    case branch(TreeBranch)

    init(from reader: inout ByteReader) throws(DecodeError) {
        if let branch = try TreeBranch(from: &reader) {
            self = .branch(branch)
        } else {
            self = .leaf(try TreeLeaf(from: &reader))
        }
    }

    func encode(into writer: inout ByteWriter) {
        switch self {
        case .leaf(let leaf): writer.write(UInt16(0), UInt16(0), leaf)
        case .branch(let branch): writer.writeBytes(branch.bytes, in: branch.encoding)
        }
    }
}
