import Chain
import Codec
import Cryptography
import StateTree

/// Writes the snapshot of a state, a short step at a time.
///
/// A database has the entries by key, and chunks have them by the key's hash. So they are first
/// dealt into piles by the hash's beginning, which go to files when they are many, and then each
/// pile is sorted alone. A part is cut in two while it is larger than a chunk: all nodes cut alike.
///
/// It takes minutes for a large state, so it keeps only the piles' hashes, not that state's tree.
public struct SnapshotMaker<Disk: Files> {
    /// Legal next: `dealing`, `cutting`, and then the end.
    private enum Phase {
        case dealing(AnyIterator<[StateEntry]>)
        /// The parts that are left with their proofs, the next one last.
        case cutting([(part: KeyPrefix, proof: [UInt8])])
    }

    private typealias Hashed = (hash: Digest, entry: StateEntry)
    private typealias Piece = (part: KeyPrefix, bytes: [UInt8], proof: [UInt8])

    private static var pileBits: Int { 6 }

    private let pileHashes: [SubtreeHash]
    private let header: Header
    private let finalization: Certificate
    private let folder: SnapshotFolder<Disk>
    private let chunkBytesMax: Int
    private var phase: Phase
    /// What of each pile is in memory, in how many files its beginning is, and its bytes in all.
    private var piles = [ByteWriter](repeating: ByteWriter(), count: 1 << pileBits)
    private var spills = 0
    private var sizes = [Int](repeating: 0, count: 1 << pileBits)
    private var prefixes: [KeyPrefix] = []

    /// - Parameters:
    ///   - header: of the block that the state is after.
    ///   - chunkBytesMax: the same on all nodes, and no less than the largest entry.
    public init(
        _ state: some StateReader, after header: Header, _ finalization: Certificate,
        into folder: SnapshotFolder<Disk>, chunkBytesMax: Int = Chunk.bytesMax
    ) throws(StorageError) {
        precondition(state.root == header.stateRoot, "the header is that of the state")
        pileHashes = state.tree.hashes.descendants(bits: Self.pileBits).map(\.hash)
        phase = .dealing(state.pages())
        self.header = header
        self.finalization = finalization
        self.folder = folder
        self.chunkBytesMax = chunkBytesMax
        try folder.clear()
    }

    /// - Returns: the manifest, once the snapshot is whole.
    public mutating func step() throws(StorageError) -> SnapshotManifest? {
        switch phase {
        case .dealing(let pages):
            if let page = pages.next() { try deal(page) } else { phase = .cutting([(.whole, [])]) }
            return nil
        case .cutting(var parts):
            guard let (part, proof) = parts.popLast() else {
                let manifest = SnapshotManifest(
                    header: header, finalization: finalization, prefixes: prefixes)
                try folder.write(manifest, as: "manifest")
                return manifest
            }
            let range = Self.piles(of: part)
            if range.count > 1, sizes[range].reduce(0, +) > chunkBytesMax, let two = part.halves {
                parts.append((two.right, proof + hash(of: two.left).digest.bytes))
                parts.append((two.left, proof + hash(of: two.right).digest.bytes))
            } else {
                try write(try take(range), at: part, proof: proof)
            }
            phase = .cutting(parts)
            return nil
        }
    }

    /// Takes all steps that are left.
    public mutating func finish() throws(StorageError) -> SnapshotManifest {
        while true {
            if let manifest = try step() { return manifest }
        }
    }

    private mutating func deal(_ entries: [StateEntry]) throws(StorageError) {
        for entry in entries {
            let pile = StateTree.keyHash(entry.key).index(bits: Self.pileBits)
            let before = piles[pile].count
            entry.append(to: &piles[pile])
            sizes[pile] += piles[pile].count - before
        }
        guard piles.reduce(0, { $0 + $1.count }) > 32 * chunkBytesMax else { return }
        for pile in piles.indices {
            try folder.disk.store(piles[pile].take(), at: path(of: pile, spills))
        }
        spills += 1
    }

    private func path(of pile: Int, _ spill: Int) -> String {
        "\(folder.path)/pile-\(pile)-\(spill)"
    }

    private static func piles(of part: KeyPrefix) -> Range<Int> {
        let first = part.index(bits: pileBits)
        return first..<first + 1 << (pileBits - part.bits)
    }

    /// The entries of piles, by their hashes.
    private mutating func take(_ range: Range<Int>) throws(StorageError) -> [Hashed] {
        var bytes: [UInt8] = []
        for pile in range {
            for spill in 0..<spills {
                bytes += try folder.disk.read(path(of: pile, spill)) ?? []
                try folder.disk.remove(path(of: pile, spill))
            }
            bytes += piles[pile].take()
        }
        guard bytes.count == sizes[range].reduce(0, +), let entries = try? StateEntry.all(in: bytes)
        else { throw .io(path: folder.path, detail: "the file changed after it was written") }
        return entries.map { (StateTree.keyHash($0.key), $0) }.sorted { $0.hash < $1.hash }
    }

    private func hash(of part: KeyPrefix) -> SubtreeHash {
        SubtreeHash(joining: pileHashes[Self.piles(of: part)])
    }

    /// Writes the chunks of one or more whole piles.
    private mutating func write(
        _ entries: [Hashed], at part: KeyPrefix, proof: [UInt8]
    ) throws(StorageError) {
        let (found, pieces) = cut(entries[...], at: part)
        // Peers would ban this node if its values did not match its tree.
        guard found == hash(of: part) else {
            throw .corrupt(path: folder.path, detail: "the entries do not match the state root")
        }
        guard prefixes.count + pieces.count <= ChunkBitmap.countMax else {
            throw .io(path: folder.path, detail: "the state is too large for a snapshot")
        }
        for piece in pieces {
            let chunk = Chunk(index: prefixes.count, bytes: piece.bytes, proof: proof + piece.proof)
            try folder.write(chunk, as: "\(chunk.index)")
            prefixes.append(piece.part)
        }
    }

    /// A part's hash, and its chunks with their proofs from that hash down. The recursion is at
    /// most 63 levels deep.
    private func cut(
        _ entries: ArraySlice<Hashed>, at part: KeyPrefix
    ) -> (hash: SubtreeHash, pieces: [Piece]) {
        var writer = ByteWriter()
        for (_, entry) in entries where writer.count <= chunkBytesMax {
            entry.append(to: &writer)
        }
        guard writer.count > chunkBytesMax, entries.count > 1, let two = part.halves else {
            let leaves = entries.map { TreeLeaf(key: $0, value: StateTree.valueHash($1.value)) }
            let hash = SubtreeHash(leaves, leaves.indices, depth: part.bits)
            return (hash, [(part, writer.take(), [])])
        }
        let middle = entries.firstIndex { two.right.contains($0.hash) } ?? entries.endIndex
        let left = cut(entries[..<middle], at: two.left)
        let right = cut(entries[middle...], at: two.right)
        let pieces = [(left, right), (right, left)].flatMap { own, sibling in
            own.pieces.map { Piece($0.part, $0.bytes, sibling.hash.digest.bytes + $0.proof) }
        }
        return (SubtreeHash(left.hash, right.hash), pieces)
    }
}
