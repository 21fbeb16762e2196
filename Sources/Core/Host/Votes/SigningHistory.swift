import Chain
import Codec
import Consensus
import Cryptography

/// The content of a signing record.
public struct SigningHistory: CanonicalCodable, Hashable, Sendable {
    enum RowType: UInt8 {
        case vote = 1
        case mark
        case loss
        case resumption

        func frame(_ row: some CanonicalCodable, sequence: UInt64) -> [UInt8] {
            let record = LogRecord(type: rawValue, sequence: sequence, payload: row.encoded())
            return LogFrame.encode(record, instance: SigningHistory.frame)
        }
    }

    /// More than the frame of any row has.
    private static let appendBytesMax = 256
    /// Takes the place of the instance in the frames; the rows name their own.
    private static let frame = Digest(.signedVote, [])

    var rows: [SignedVoteRow] = []
    var marks: [PruneMark] = []
    var loss: LossMark?
    var resumed: ResumeMark?

    /// One mark per epoch for decades.
    private static let countMax = 1 << 20

    public init(from reader: inout ByteReader) throws(DecodeError) {
        rows = try reader.readList(limit: Self.countMax)
        marks = try reader.readList(limit: Self.countMax)
        (loss, resumed) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeList(rows)
        writer.writeList(marks)
        writer.write(loss, resumed)
    }

    init(_ records: [LogRecord], _ path: String) throws(StorageError) {
        for record in records {
            do throws(DecodeError) {
                switch RowType(rawValue: record.type) {
                case .vote: rows.append(try SignedVoteRow(decoding: record.payload))
                case .mark: marks.append(try PruneMark(decoding: record.payload))
                case .loss: loss = try LossMark(decoding: record.payload)
                case .resumption: resumed = try ResumeMark(decoding: record.payload)
                case nil: throw .unknownTag(type: "row", tag: UInt64(record.type))
                }
            } catch {
                throw .corruptLog(
                    path: path, offset: 0, detail: "record \(record.sequence): \(error)")
            }
        }
    }

    /// Reads the bytes of a record's file.
    public init(file bytes: [UInt8], _ path: String) throws(StorageError) {
        try self.init(Self.scan(bytes, path).records, path)
    }

    /// Each append is synced before the next, so that a crash tears one row at most: more bytes
    /// that are no rows were damaged later, and votes are lost with them.
    static func scan(_ bytes: [UInt8], _ path: String) throws(StorageError) -> LogScan {
        do throws(LogFrameError) {
            let scan = try LogFrame.scan(bytes, instance: frame, isLastSegment: true)
            guard bytes.count - scan.goodBytes < appendBytesMax else {
                throw .corrupt(offset: scan.goodBytes)
            }
            return scan
        } catch {
            throw StorageError(error, path: path)
        }
    }

    public var isEmpty: Bool { rows.isEmpty && marks.isEmpty && loss == nil && resumed == nil }

    /// Including those that were pruned.
    public var hasVotes: Bool { !rows.isEmpty || !marks.isEmpty }

    /// When the record was lost, if the key has to sit out the epochs that had started by then.
    public var silentSince: Timestamp? { loss?.time }

    /// Where the key resumed with an incomplete record, if it ever did.
    public var resumption: Resumption? {
        resumed.map { Resumption(epoch: $0.epoch, first: $0.first, last: $0.last) }
    }

    public var lastVote: (epoch: Epoch, view: View)? { lastVote(in: nil) }

    /// After a restart that undid blocks, the highest epoch and view belong to the dropped chain.
    ///
    /// - Parameter instance: nil for the one in which the key voted last.
    public func lastVote(in instance: Digest?) -> (epoch: Epoch, view: View)? {
        votes(in: instance).map { ($0.epoch, $0.view) }.max { $0 < $1 }
    }

    /// Whether the key voted to finalize a block that a node neither has nor has passed.
    ///
    /// - Parameter head: the epoch and view that the node's finalized blocks reach.
    public func lacksFinalizedBlock<Disk>(
        after head: (epoch: Epoch, view: View), in blocks: BlockStore<Disk>?
    ) -> Bool {
        votes(in: nil).contains { vote in
            guard case .finalize(let candidate) = vote.statement, (vote.epoch, vote.view) > head
            else { return false }
            return blocks?.hasBlock(candidate.blockHash) != true
        }
    }

    /// Whether the record neither has a view nor knows that it may have lost it.
    public func ends(before view: View, in instance: Instance) -> Bool {
        let hasNoGap = loss == nil || lastVote(in: instance.id) != nil
        return hasNoGap && view > resumption?.unknown(in: instance.epoch) ?? .zero
            && !reaches(view, in: instance.id)
    }

    /// Whether the record has signed or pruned a view of an instance, or a later view.
    public func reaches(_ view: View, in instance: Digest) -> Bool {
        marks.contains { $0.instance == instance && $0.view >= view }
            || votes(in: instance).contains { $0.view >= view }
    }

    func votes(in instance: Digest?) -> [Vote] {
        let instance = instance ?? rows.last?.instance
        return rows.filter { $0.instance == instance }.map(\.vote)
    }

    /// Whether another record has each of this one's votes.
    public func hasOnlyVotes(of other: SigningHistory) -> Bool {
        Set(other.rows).isSuperset(of: rows)
    }

    func isCovered(by other: SigningHistory) -> Bool {
        var floors: [Digest: View] = [:]
        for mark in other.marks { floors[mark.instance] = mark.view }
        let known = Set(other.rows)
        let hasRows = rows.allSatisfy { row in
            known.contains(row) || floors[row.instance].map { row.view <= $0 } ?? false
        }
        let hasMarks = marks.allSatisfy { mark in
            floors[mark.instance].map { mark.view <= $0 } ?? false
        }
        let hasLoss = loss.map { mark in other.loss.map { mark.time <= $0.time } ?? false } ?? true
        let hasGap =
            resumed.map { mark in other.resumed.map { mark.isCovered(by: $0) } ?? false } ?? true
        return hasRows && hasMarks && hasLoss && hasGap
    }
}
