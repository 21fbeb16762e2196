import Chain
import Codec
import Cryptography
import Ledger

/// Asks a peer for a page of its governance archive (<doc:PeerMessages#Chunks>).
public struct ArchiveRequest: CanonicalCodable, Hashable, Sendable {
    let proposal: ProposalID
    let part: ArchivePart
    /// The newest comment or revision that is wanted.
    var number: UInt64 = 0
    /// Ballots start after this voter.
    var voter: Address?
}

extension ArchiveRequest {
    /// No proposal has the number 0, so an older release answers this with an empty page.
    init(motionsFrom first: MotionID) {
        self.init(proposal: ProposalID(0), part: .text, number: first.value)
    }

    var isForMotions: Bool { proposal == ProposalID(0) && part == .text }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (proposal, part, number, voter) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(proposal, part, number, voter)
    }
}

/// The response to an `ArchiveRequest`; empty if the peer has nothing. It is not verified yet.
public struct ArchivePage: CanonicalCodable, Hashable, Sendable {
    static let itemsMax = 4_096
    /// A shorter page ends its list, so that a peer cannot stall a download with tiny pages.
    static let itemsMin = 64
    fileprivate static let bytesTarget = 768 << 10

    let request: ArchiveRequest
    var items: [[UInt8]] = []
}

extension ArchivePage {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        request = try reader.read()
        for _ in 0..<(try reader.readLength(limit: Self.itemsMax)) {
            items.append(try reader.readByteVector(limit: Chunk.bytesMax))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(request)
        writer.writeLength(items.count)
        for item in items { writer.writeByteVector(item) }
    }
}

extension GovernanceArchive {
    public func page(for request: ArchiveRequest) -> ArchivePage {
        let id = request.proposal
        var (page, bytes) = (ArchivePage(request: request), 0)
        func append(_ items: some Sequence<[UInt8]?>) {
            for item in items.prefix(ArchivePage.itemsMax) {
                guard let item, bytes < ArchivePage.bytesTarget else { return }
                page.items.append(item)
                bytes += item.count
            }
        }
        switch request.part {
        case .text where request.isForMotions:
            let (archive, first) = (MotionArchive(self), MotionID(request.number))
            for offset in 0..<UInt64(ArchivePage.itemsMin) where bytes < ArchivePage.bytesTarget {
                append([archive.motion(first.advanced(by: offset), withContent: true)?.encoded()])
            }
        case .text: append([tables.value(.index, ArchiveKey.record.prefix(id))])
        case .comments, .revisions:
            let kind = request.part == .comments ? ArchiveKey.comment : .revision
            let numbers = sequence(first: request.number) { $0 > 1 ? $0 - 1 : nil }
            append(numbers.lazy.map { tables.value(.index, kind.key(id, $0)) })
        case .ballots:
            guard inventory(of: id)?.missing.contains(.ballots) == false else { break }
            let ballots = ballots(of: id, after: request.voter, limit: ArchivePage.itemsMax)
            append(ballots.lazy.map { $0.voter.bytes + $0.ballot.encoded() })
        case .timeline, .effects, .documents: break
        }
        return page
    }
}
