import Chain
import Codec
import Cryptography

/// The signer's own record of every vote it signed (<doc:VoteDurability#Signer>, the second guard).
/// It stands apart from the log and the database, so that losing either cannot make a validator
/// vote twice.
///
/// An append-only file of framed rows (`LogFrame`), read into memory at the start.
public struct SignedVoteFile<Disk: Files>: ~Copyable {
    public let path: String
    private let files: Disk
    private var file: Disk.File
    private var nextSequence: UInt64
    public private(set) var content: SigningHistory

    /// Every recorded vote above the marks, in the order of signing.
    public var rows: [SignedVoteRow] { content.rows }
    /// One for each instance that was pruned.
    public var marks: [PruneMark] { content.marks }
    /// The last time that the record was lost, if ever, and the key has not gone on since.
    public var loss: LossMark? { content.loss }
    /// Where the key went on without all of its record, if it ever did.
    public var resumed: ResumeMark? { content.resumed }

    /// - Parameter createIfMissing: false where the file must exist, because a validator whose file
    ///   is lost may have signed what it does not know.
    public init(path: String, on files: Disk, createIfMissing: Bool) throws(StorageError) {
        let bytes = try files.read(path)
        guard bytes != nil || createIfMissing else { throw .missing(path: path) }
        let scan = try SigningHistory.scan(bytes ?? [], path)
        let content = try SigningHistory(scan.records, path)
        let file = try files.open(path, keeping: scan.goodBytes)
        self.path = path
        self.files = files
        self.file = file
        self.content = content
        nextSequence = (scan.records.last?.sequence ?? 0) + 1
    }

    /// Makes the record of a key whose own was lost: what was signed before `loss` is unknown. The
    /// file comes with its mark or not at all, since an empty one says that nothing was signed.
    public init(path: String, on files: Disk, loss: LossMark) throws(StorageError) {
        try self.init(path: path, on: files, first: .loss, loss)
    }

    /// Makes the record of a key whose own was lost, and which goes on from `resumed`.
    public init(path: String, on files: Disk, resumed: ResumeMark) throws(StorageError) {
        try self.init(path: path, on: files, first: .resumption, resumed)
    }

    private init(
        path: String, on files: Disk, first type: SigningHistory.RowType,
        _ row: some CanonicalCodable
    ) throws(StorageError) {
        _ = try files.replace(path, by: type.frame(row, sequence: 1))
        try self.init(path: path, on: files, createIfMissing: false)
    }

    /// Whether the bytes of another record of the same key know all that this one knows: a record
    /// may give way to a later one, and never to an earlier one.
    public func isCovered(by bytes: [UInt8]) throws(StorageError) -> Bool {
        content.isCovered(by: try SigningHistory(file: bytes, path))
    }

    /// Records a vote; it is durable after the next `sync`.
    public mutating func append(_ row: SignedVoteRow) {
        file.append(frame(.vote, row))
        content.rows.append(row)
    }

    public func sync() {
        file.sync()
    }

    /// Lets the key go on from `mark`, though votes before it are missing here: a silence until the
    /// next epoch ends with it.
    public mutating func resume(_ mark: ResumeMark) {
        content.resumed = mark
        content.loss = nil
        rewrite()
    }

    private mutating func frame(
        _ type: SigningHistory.RowType, _ row: some CanonicalCodable
    ) -> [UInt8] {
        defer { nextSequence += 1 }
        return type.frame(row, sequence: nextSequence)
    }

    /// Forgets the votes of `instance` up to `view` and keeps a mark in their place.
    public mutating func prune(instance: Digest, through view: View) {
        content.rows.removeAll { $0.instance == instance && $0.view <= view }
        let old = marks.first { $0.instance == instance }
        content.marks.removeAll { $0.instance == instance }
        content.marks.append(PruneMark(instance: instance, view: max(old?.view ?? .zero, view)))
        rewrite()
    }

    private mutating func rewrite() {
        var bytes: [UInt8] = []
        for mark in marks { bytes += frame(.mark, mark) }
        if let loss { bytes += frame(.loss, loss) }
        if let resumed { bytes += frame(.resumption, resumed) }
        for row in rows { bytes += frame(.vote, row) }
        do {
            file = try files.replace(path, by: bytes)
        } catch {
            files.fail("replace", path, error)
        }
    }
}

extension SignedVoteFile: Sendable where Disk: Sendable, Disk.File: Sendable {}
