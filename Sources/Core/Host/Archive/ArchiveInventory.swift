import Chain
import Codec
import Ledger

/// What a node has of one proposal that is a receipt.
struct ArchiveInventory: CanonicalCodable, Equatable, Sendable {
    struct Holding: CanonicalCodable, Equatable {
        /// Remembered after an eviction, to decide when the part fits again.
        var bytes: UInt64 = 0
        var isEvicted = false
        /// Whether the part is complete or, if it is evicted, deleted.
        var isSettled = false
    }

    /// The parts that are stored separately. Timeline and effects are stored with the text.
    static let parts: [ArchivePart] = [.text, .documents, .revisions, .comments, .ballots]

    let id: ProposalID
    let isExecuted: Bool
    /// Also remembered after an eviction.
    var hasFetchedBallots = false
    private var holdings = ArchivePart.allCases.map { _ in Holding() }

    init(_ proposal: Proposal) {
        (id, isExecuted) = (proposal.id, proposal.status == .executed)
    }

    init(from reader: inout ByteReader) throws(DecodeError) {
        (id, isExecuted, hasFetchedBallots) = try reader.read()
        for index in holdings.indices { holdings[index] = try reader.read() }
    }

    func encode(into writer: inout ByteWriter) {
        writer.write(id, isExecuted, hasFetchedBallots)
        for holding in holdings { writer.write(holding) }
    }

    subscript(part: ArchivePart) -> Holding {
        get { holdings[Int(part.rawValue)] }
        set { holdings[Int(part.rawValue)] = newValue }
    }

    var bytes: UInt64 { holdings.reduce(0) { $0 + $1.bytes } }
    var servesFetchedBallots: Bool { hasFetchedBallots && !missing.contains(.ballots) }
    var unsettled: [ArchivePart] { Self.parts.filter { !self[$0].isSettled } }

    /// Of the lists. The record and the document shelf answer for the other parts.
    var missing: [ArchivePart] {
        [.ballots, .comments, .revisions].filter { self[$0].isEvicted || !self[$0].isSettled }
    }
}

extension ArchiveInventory.Holding {
    init(from reader: inout ByteReader) throws(DecodeError) {
        (bytes, isEvicted, isSettled) = try reader.read()
    }

    func encode(into writer: inout ByteWriter) { writer.write(bytes, isEvicted, isSettled) }
}

extension ArchiveInventory {
    /// What is evicted first. Text, result and effects are never evicted.
    private static let evictionOrder: [(isExecuted: Bool, parts: [ArchivePart])] = [
        (false, [.documents, .comments]), (false, [.revisions, .ballots]),
        (true, [.comments, .revisions, .ballots]), (true, [.documents]),
    ]

    /// Marks parts as evicted until the rest fits, oldest proposal first, and readmits all others.
    ///
    /// - Returns: the inventories that changed.
    static func fit(_ all: some Sequence<ArchiveInventory>, into budget: UInt64)
        -> [ArchiveInventory]
    {
        let old = all.sorted { $0.id < $1.id }
        var (new, total) = (old, old.reduce(0) { $0 + $1.bytes })
        func fit(_ part: ArchivePart, of index: Int) {
            let (holding, isEvicted) = (new[index][part], total > budget)
            if isEvicted { total -= holding.bytes }
            guard holding.bytes > 0, isEvicted != holding.isEvicted else { return }
            new[index][part] = Holding(bytes: holding.bytes, isEvicted: isEvicted)
        }
        // A peer can pad ballots, so they only get the space that everything else leaves.
        for index in old.indices where old[index].hasFetchedBallots { fit(.ballots, of: index) }
        for (isExecuted, parts) in evictionOrder {
            for index in old.indices where old[index].isExecuted == isExecuted {
                for part in parts where part != .ballots || !old[index].hasFetchedBallots {
                    fit(part, of: index)
                }
            }
        }
        return zip(old, new).filter { $0 != $1 }.map(\.1)
    }
}
