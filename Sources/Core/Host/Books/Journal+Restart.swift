import Chain
import Codec
import Cryptography
import Ledger
import StateTree

/// The journal rows of a restart's own block. They are written only after the old chain's books,
/// and only if those are complete.
public struct RestartEntry {
    let head: BlockSummary
    var writes: [RowWrite] = []
}

/// The members' books reach back beyond a restart until the node prunes its first block after it.
struct InheritedBooks: CanonicalCodable {
    let restart: Height
    /// The blocks that the old chain's node lacked.
    let missing: JournalGap?
}

extension InheritedBooks {
    init(from reader: inout ByteReader) throws(DecodeError) {
        (restart, missing) = try reader.read()
    }

    func encode(into writer: inout ByteWriter) { writer.write(restart, missing) }
}

extension Journal {
    var inherited: InheritedBooks? { tables.decoded(.meta, MetaKey.journalInherited.bytes) }

    /// Copies the books into the restarted chain's database, without the dropped blocks.
    public func copy(to other: Journal, continuedBy restart: RestartEntry) {
        let (last, missing) = (restart.head.height.lowered(by: 1), unavailable)
        let isComplete = end.map { $0.first > last } == true && gaps.allSatisfy { $0.last < last }
        // A node that has pruned the restart's block still has the treasury's books.
        let hasMembers = isComplete && missing?.last ?? .genesis < last
        copy(through: last, to: other, withMembers: hasMembers, restart: restart.head.timestamp)
        // The new chain uses the numbers of dropped streams again.
        var writes = stride(from: lastStream, to: other.lastStream, by: -1).map {
            RowWrite.delete(.index, JournalKey.stream(StreamID($0).account))
        }
        if hasMembers {
            let books = InheritedBooks(restart: restart.head.height, missing: missing)
            writes.append(.put(.meta, MetaKey.journalInherited.bytes, books.encoded()))
        }
        if isComplete {
            writes += restart.writes
            putEnd(restart.head, in: &writes)
        }
        other.tables.write(writes)
    }

    private var lastStream: UInt64 {
        tables.state().flatMap {
            State(over: $0).read(.streams(.lastStream), as: StreamID.self)?.value
        } ?? 0
    }
}
