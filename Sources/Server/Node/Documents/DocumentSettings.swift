import Chain
import Cryptography
import Ledger

/// How much a node gives to the documents of proposals; a part of `NodeConfiguration`.
public struct DocumentSettings: Equatable, Sendable {
    static let roomKey = "documents.room"
    /// A folder and a file take this much of a disk, however short the document is.
    private static let documentBytesMin: UInt64 = 8_192

    /// In bytes.
    var room: UInt64 = 4 << 30

    var roomText: String { DiskSize(bytes: room).text }

    /// As `NodeConfiguration.set(_:to:)`.
    mutating func setRoom(to text: String) -> String? {
        guard let size = DiskSize(text) else {
            return DiskSize.problem(with: text, for: Self.roomKey)
        }
        room = size.bytes
        return nil
    }

    var toml: String {
        """
        [documents]
        # Disk space for proposal documents, such as 4GiB or 500MiB. With 0, the node stores
        # none and fetches them on request.
        room = "\(roomText)"
        """
    }

    /// The documents that have room, the most needed first: those in voting, those whose vote is
    /// to come, and then the others, of which the latest vote goes first.
    func kept(of named: [NamedDocument], refusing refused: Set<Digest>) -> [Document] {
        func rank(_ one: NamedDocument) -> (Int, UInt64, ProposalID) {
            let group = one.isInVoting ? 0 : one.voteEnd == nil ? 1 : 2
            return (group, ~(one.voteEnd?.value ?? 0), one.proposal)
        }
        var left = room
        var sets: Set<Digest> = []
        var kept: [Document] = []
        for document in named.sorted(by: { rank($0) < rank($1) }).map(\.document) {
            let bytes = max(UInt64(document.length), Self.documentBytesMin)
            guard bytes <= left, !refused.contains(document.root),
                sets.insert(document.chunkSet).inserted
            else { continue }
            left -= bytes
            kept.append(document)
        }
        return kept
    }
}
