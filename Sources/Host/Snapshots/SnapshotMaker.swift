import Chain
import Codec
import Cryptography
import StateTree

/// Writes the snapshot of a state, a short step at a time.
///
/// A database has the entries by key, and chunks have them by the key's hash. So they are first
/// dealt into piles by the hash's beginning, which go to files when they are many, and then each
/// pile is sorted alone. A part is cut in two while it is larger than a chunk: all nodes cut alike.
public struct SnapshotMaker<State: CommittedState, Disk: Files> {
    /// Legal next: `dealing`, `cutting`, and then the end.
    private enum Phase {
        case dealing(from: [UInt8])
        /// The parts that are left, the next one last.
        case cutting([KeyPrefix])
    }

    private typealias Hashed = (hash: Digest, entry: StateEntry)

    private static var pileBits: Int { 6 }
    private static var entriesPerStep: Int { 2_048 }

    private let state: State
    private let header: Header
    private let finalization: Certificate
    private let folder: SnapshotFolder<Disk>
    private let chunkBytesMax: Int
    private var phase = Phase.dealing(from: [])
    /// What of each pile is in memory, in how many files its beginning is, and its bytes in all.
    private var piles = [ByteWriter](repeating: ByteWriter(), count: 1 << pileBits)
    private var spills = 0
    private var sizes = [Int](repeating: 0, count: 1 << pileBits)
    private var prefixes: [KeyPrefix] = []

    /// - Parameters:
    ///   - header: of the block that the state is after.
    ///   - chunkBytesMax: the same on all nodes, and no less than the largest entry.
    public init(
        _ state: State, after header: Header, _ finalization: Certificate,
        into folder: SnapshotFolder<Disk>, chunkBytesMax: Int = Chunk.bytesMax
    ) throws(StorageError) {
        precondition(state.root.hash == header.stateRoot, "the header is that of the state")
        self.state = state
        self.header = header
        self.finalization = finalization
        self.folder = folder
        self.chunkBytesMax = chunkBytesMax
        try folder.clear()
    }

    /// - Returns: the manifest, once the snapshot is whole.
    public mutating func step() throws(StorageError) -> SnapshotManifest? {
        switch phase {
        case .dealing(let key):
            try deal(from: key)
            return nil
        case .cutting(var parts):
            guard let part = parts.popLast() else {
                let manifest = SnapshotManifest(
                    header: header, finalization: finalization, prefixes: prefixes)
                try folder.write(manifest, as: "manifest")
                return manifest
            }
            let range = Self.piles(of: part)
            if range.count > 1, sizes[range].reduce(0, +) > chunkBytesMax, let two = part.halves {
                parts += [two.right, two.left]
            } else {
                try cut(try take(range)[...], at: part)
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

    private mutating func deal(from key: [UInt8]) throws(StorageError) {
        let end = [UInt8](repeating: .max, count: StateLimits.keyBytesMax + 1)
        let entries = state.entries(from: key, to: end, limit: Self.entriesPerStep)
        for entry in entries {
            let pile = Int(StateTree.keyHash(entry.key).words.w0 & 0xFF) >> (8 - Self.pileBits)
            let before = piles[pile].count
            entry.append(to: &piles[pile])
            sizes[pile] += piles[pile].count - before
        }
        phase = entries.last.map { .dealing(from: $0.key + [0]) } ?? .cutting([.whole])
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
        let first = Int(part.start >> UInt64(64 - pileBits))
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

    /// Writes the chunks of a part. The recursion is at most 63 deep.
    private mutating func cut(
        _ entries: ArraySlice<Hashed>, at part: KeyPrefix
    ) throws(StorageError) {
        var writer = ByteWriter()
        for (_, entry) in entries where writer.count <= chunkBytesMax {
            entry.append(to: &writer)
        }
        if writer.count > chunkBytesMax, entries.count > 1, let two = part.halves {
            let middle = entries.firstIndex { two.right.contains($0.hash) } ?? entries.endIndex
            try cut(entries[..<middle], at: two.left)
            return try cut(entries[middle...], at: two.right)
        }
        let chunk = Chunk(
            index: prefixes.count, bytes: writer.take(), proof: StateTree.prove(part, in: state))
        guard prefixes.count < ChunkBitmap.countMax else {
            throw .io(path: folder.path, detail: "the state is too large for a snapshot")
        }
        // Peers would take this node for a liar if its values and its tree had come apart.
        guard
            StateChunk(bytes: chunk.bytes, proof: chunk.proof, at: part, under: header.stateRoot)
                != nil
        else {
            throw .corrupt(path: folder.path, detail: "the entries do not match the state root")
        }
        try folder.write(chunk, as: "\(chunk.index)")
        prefixes.append(part)
    }
}
