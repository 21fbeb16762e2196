import Chain
import Codec
import Cryptography
import Ledger

/// The ended motions of the governance archive (<doc:RecordsReference#Governance-archive>).
///
/// A motion is written with the commit of the block that ends it. `MotionBackfill` and
/// `MotionAudit` add those that an older release or a state sync left out.
public struct MotionArchive<Disk: Tables> {
    static var prefix: [UInt8] { [UInt8(ascii: "q")] }

    /// Rows of the index: `q` ‖ kind ‖ subject.
    private enum Kind: UInt8 {
        /// By motion. The content is apart, so that lists need not read it.
        case record, content
        /// By committee and inverted number, so that the newest motion comes first.
        case committee
        /// By transaction and motion.
        case execution
    }

    let tables: Disk

    public init(_ blocks: BlockStore<Disk>) {
        tables = blocks.tables
    }

    init(_ archive: GovernanceArchive<Disk>) {
        tables = archive.tables
    }

    // MARK: Writing

    func add(_ execution: BlockExecution, in writes: inout [RowWrite]) {
        guard !execution.endedMotions.isEmpty else { return }
        writes += execution.endedMotions.flatMap(rows)
        writes += execution.receipts.flatMap(executionRows)
    }

    func rows(of record: ArchivedMotion) -> [RowWrite] {
        let (id, committee) = (record.motion.id.value, record.motion.committee)
        var bare = record
        bare.encodedContent = nil
        let content = record.encodedContent.map {
            RowWrite.put(.index, key(.content, bigEndian(id)), $0)
        }
        return [
            .put(.index, key(.record, bigEndian(id)), bare.encoded()),
            .put(.index, key(.committee, committee.bytes + bigEndian(~id)), [1]),
        ] + (content.map { [$0] } ?? [])
    }

    func executionRows(of receipt: Receipt) -> [RowWrite] {
        receipt.events.compactMap { event in
            guard case .committee(.motionEnded(let id, _, .executed)) = event else { return nil }
            let subject = receipt.transactionID.bytes + bigEndian(id.value)
            return .put(.index, key(.execution, subject), [1])
        }
    }

    func removeContent(of id: MotionID) {
        tables.write([.delete(.index, key(.content, bigEndian(id.value)))])
    }

    func copy(to other: MotionArchive, through last: Height) {
        tables.copyIndex(prefix: Self.prefix, to: other.tables) { row in
            let number: UInt64 = bigEndian(row.key.suffix(8))
            let id = MotionID(row.key[1] == Kind.committee.rawValue ? ~number : number)
            return motion(id, withContent: false)?.motion.end.map { $0.height <= last } ?? false
        }
    }

    // MARK: Reading

    public func motion(_ id: MotionID, withContent: Bool) -> ArchivedMotion? {
        let number = bigEndian(id.value)
        guard var record: ArchivedMotion = tables.decoded(.index, key(.record, number)) else {
            return nil
        }
        if withContent { record.encodedContent = tables.value(.index, key(.content, number)) }
        return record
    }

    /// Newest first.
    public func motions(of committee: Address, before: MotionID, limit: Int) -> [MotionID] {
        let prefix = key(.committee, committee.bytes)
        return tables.rows(
            .index, prefix: prefix, after: prefix + bigEndian(~before.value), limit: limit
        ).map { MotionID(~bigEndian($0.key.suffix(8))) }
    }

    public func motions(executedBy transaction: Digest) -> [MotionID] {
        tables.rows(
            .index, prefix: key(.execution, transaction.bytes), limit: Limits.transactionActionsMax
        ).map { MotionID(bigEndian($0.key.suffix(8))) }
    }

    private func key(_ kind: Kind, _ subject: [UInt8]) -> [UInt8] {
        Self.prefix + [kind.rawValue] + subject
    }
}

extension MotionArchive: Sendable where Disk: Sendable {}
