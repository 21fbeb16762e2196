import Chain
import Codec
import Cryptography
import StateTree

/// Answers peers that look for a snapshot, or fetch one.
public struct SnapshotAnswers<Disk: Files, Rows: Tables> {
    private let shelf: SnapshotShelf<Disk>
    /// Nil while the node has no state.
    private let blocks: BlockStore<Rows>?
    private var entries: [SnapshotShelf<Disk>.Entry] = []

    public init(_ shelf: SnapshotShelf<Disk>, _ blocks: BlockStore<Rows>?) {
        self.shelf = shelf
        self.blocks = blocks
        refresh()
    }

    /// Looks at the shelf again, after a snapshot was made or removed.
    public mutating func refresh() {
        entries = Array(shelf.all().prefix(SnapshotManifest.keptCount))
    }

    /// - Returns: nil for what is no question, and for a set that is no snapshot here.
    public mutating func answer(_ message: ChunkMessage) -> ChunkMessage? {
        switch message {
        case .question(let question): answer(question)
        case .snapshotsQuestion(let height):
            .snapshots(entries.map(\.manifest).filter { $0.height > height })
        case .epochsQuestion(let epoch): .epochs(from: epoch, EpochProofs(proofs(from: epoch)))
        case .chunk, .held, .snapshots, .epochs, .archiveRequest, .archivePage: nil
        }
    }

    private mutating func answer(_ question: ChunkQuestion) -> ChunkMessage? {
        guard let (manifest, folder) = entries.first(where: { $0.manifest.id == question.set })
        else { return nil }
        guard let index = question.index, manifest.prefixes.indices.contains(index) else {
            return .held(set: question.set, ChunkBitmap(manifest.prefixes.indices))
        }
        if let chunk = folder.chunk(index) { return .chunk(set: question.set, chunk) }
        // The node makes a new one at the end of the epoch.
        if folder.manifest == manifest, folder.wanted == nil, folder.isDamaged(index) {
            try? folder.remove()
        }
        refresh()
        return nil
    }

    /// As many as one message holds.
    private func proofs(from epoch: Epoch) -> [EpochProof] {
        guard let blocks, let state = blocks.tables.state() else { return [] }
        var bytes = 0
        return blocks.epochProofs(from: epoch, limit: EpochProofs.countMax, over: state).prefix {
            bytes += $0.encoded().count
            return bytes <= Chunk.bytesMax
        }
    }
}
