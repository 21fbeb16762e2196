import Chain
import Codec

/// Comments and revisions, kept outside the state and beyond the pruning of their blocks.
///
/// Rows are written with the commit of their block, so a crash leaves no gap. A node that started
/// from a snapshot lacks the earlier ones.
public struct GovernanceArchive<Disk: Tables> {
    private enum Kind: UInt8 {
        case comment, revision
    }

    private let tables: Disk

    public init(_ blocks: BlockStore<Disk>) {
        tables = blocks.tables
    }

    func add(_ receipts: [Receipt], in writes: inout [RowWrite]) {
        for case .community(let event) in receipts.lazy.flatMap(\.events) {
            if case .commented(let comment) = event {
                let key = Self.key(comment.header.proposal, .comment, comment.header.number)
                writes.append(.put(.index, key, comment.encoded()))
            } else if case .revised(let revision) = event {
                let key = Self.key(revision.content.id, .revision, revision.number)
                writes.append(.put(.index, key, revision.encoded()))
            }
        }
    }

    public func comment(_ number: UInt64, on id: ProposalID) -> ProposalComment? {
        read(Self.key(id, .comment, number))
    }

    public func revision(_ number: UInt64, of id: ProposalID) -> ProposalRevision? {
        read(Self.key(id, .revision, number))
    }

    private func read<Value: CanonicalCodable>(_ key: [UInt8]) -> Value? {
        tables.value(.index, key).flatMap { try? Value(decoding: $0) }
    }

    private static func key(_ id: ProposalID, _ kind: Kind, _ number: UInt64) -> [UInt8] {
        [UInt8(ascii: "g")] + bigEndian(id.value) + [kind.rawValue] + bigEndian(number)
    }
}

extension GovernanceArchive: Sendable where Disk: Sendable {}
