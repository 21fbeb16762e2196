import Chain
import Cryptography
import Ledger

/// How much a node gives to the documents of proposals; a part of `NodeConfiguration`.
public struct DocumentSettings: Equatable, Sendable {
    static let roomKey = "documents.room"
    private static let units: [(name: String, bytes: UInt64)] = [
        ("GiB", 1 << 30), ("MiB", 1 << 20),
    ]
    /// A folder and a file take this much of a disk, however short the document is.
    private static let documentBytesMin: UInt64 = 8_192

    /// In bytes.
    var room: UInt64 = 4 << 30

    var roomText: String {
        let unit = Self.units.first { room > 0 && room % $0.bytes == 0 }
        return unit.map { "\(room / $0.bytes)\($0.name)" } ?? "0"
    }

    /// As `NodeConfiguration.set(_:to:)`.
    mutating func setRoom(to text: String) -> String? {
        let unit = Self.units.first { text.hasSuffix($0.name) }
        guard let count = UInt32(text.dropLast(unit?.name.count ?? 0).filter { $0 != " " }),
            unit != nil || count == 0
        else { return "\(Self.roomKey): expected a size such as 4GiB or 500MiB, or 0, not \(text)" }
        room = UInt64(count) * (unit?.bytes ?? 0)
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
