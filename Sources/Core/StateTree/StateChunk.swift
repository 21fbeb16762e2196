import Codec
import Cryptography
import Mutants

/// All entries of one part of a state, which were checked against its root.
///
/// The entries give the hash of their subtree, and the proof has the other side of each level above
/// it. So an entry that is missing shows as one that is changed does.
public struct StateChunk: Sendable {
    /// In the order of their key hashes.
    public let entries: [StateEntry]
    public let leaves: [TreeLeaf]

    /// Nil unless the state with `root` has exactly these entries under the prefix.
    ///
    /// - Parameters:
    ///   - bytes: entries as `StateEntry.append(to:)` writes them.
    ///   - proof: the sibling hashes on the path to the prefix, the highest first.
    public init?(bytes: [UInt8], proof: [UInt8], at prefix: KeyPrefix, under root: Digest) {
        guard proof.count == 32 * prefix.bits, let entries = try? StateEntry.all(in: bytes) else {
            return nil
        }
        let leaves = entries.map { TreeLeaf(hashing: $0.key, $0.value) }
        guard leaves.allSatisfy({ prefix.contains($0.key) }),
            zip(leaves, leaves.dropFirst()).allSatisfy({ $0.key < $1.key })
        else { return nil }
        var hash = SubtreeHash(leaves, leaves.indices, depth: prefix.bits).digest
        for depth in (0..<prefix.bits).reversed() {
            let sibling = Digest(Array(proof[32 * depth..<32 * depth + 32]))
            hash =
                prefix.firstHash.bit(at: depth)
                ? Digest(.treeNode, sibling, hash) : Digest(.treeNode, hash, sibling)
        }
        guard hash == root || Mutant.isActive(.trustsChunks) else { return nil }
        self.entries = entries
        self.leaves = leaves
    }
}

extension StateChunk {
    /// Proves a key's value or its absence.
    ///
    /// - Parameter proof: the one that this chunk was checked with.
    /// - Precondition: the key's hash has the chunk's prefix.
    public func record(of key: [UInt8], proof: [UInt8]) -> StateRecord {
        let keyHash = StateTree.keyHash(key)
        var siblings = stride(from: 0, to: proof.count, by: 32).map {
            Digest(Array(proof[$0..<$0 + 32]))
        }
        var range = leaves.indices
        while range.count > 1 {
            let (left, right) = leaves.halves(of: range, depth: siblings.count)
            let (own, other) = keyHash.bit(at: siblings.count) ? (right, left) : (left, right)
            siblings.append(SubtreeHash(leaves, other, depth: siblings.count + 1).digest)
            range = own
        }
        let end: StateProof.End = range.first.map { .leaf(leaves[$0]) } ?? .empty
        return StateRecord(
            key: key, value: entries[range].first { $0.key == key }?.value,
            proof: StateProof(siblings: siblings, end: end))
    }
}

extension StateEntry {
    /// Key and value, each behind its length.
    public func append(to writer: inout ByteWriter) {
        writer.writeByteVector(key)
        writer.writeByteVector(value)
    }

    /// The entries that were appended one after the other.
    public static func all(in bytes: [UInt8]) throws(DecodeError) -> [StateEntry] {
        var reader = ByteReader(bytes.span.bytes)
        var entries: [StateEntry] = []
        while reader.remaining > 0 {
            let key = try reader.readByteVector(limit: StateLimits.keyBytesMax)
            let value = try reader.readByteVector(limit: StateLimits.valueBytesMax)
            entries.append(StateEntry(key: key, value: value))
        }
        return entries
    }
}
