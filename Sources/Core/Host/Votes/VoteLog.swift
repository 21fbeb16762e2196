import Chain
import Cryptography

/// The write-ahead log of one instance of consensus: segments of records in a folder named after
/// the instance.
///
/// `append` buffers; `sync` makes everything before it durable with one sync of a file. Opening
/// replays the records and cuts off a torn tail; a log that is damaged elsewhere is refused.
public struct VoteLog<Disk: Files>: ~Copyable {
    public let folder: String
    private let instance: Digest
    private let segmentBytesMax: Int
    private let files: Disk
    private var closed: [LogSegment]
    private var active: LogSegment
    private var file: Disk.File
    /// Bytes in the active segment, those in the buffer included.
    private var activeBytes: Int
    private var buffer: [UInt8] = []
    /// The number that the next record must have.
    public private(set) var nextSequence: UInt64

    /// What was in the log when it was opened, until it is taken.
    public private(set) var replayed: [LogRecord]

    /// The buffer is written, though not synced, when it is larger.
    private static var bufferBytesMax: Int { 1 << 20 }

    fileprivate init(
        folder: String, instance: Digest, segmentBytesMax: Int, on files: Disk
    ) throws(StorageError) {
        self.folder = folder
        self.instance = instance
        self.segmentBytesMax = segmentBytesMax
        self.files = files
        try files.makeFolder(folder)
        var segments = try files.segments(in: folder)
        if segments.isEmpty { segments = [LogSegment(folder: folder, first: 1)] }
        let scan = try files.scan(segments, of: instance)
        file = try files.open(segments[segments.count - 1].path, keeping: scan.lastBytes)
        active = segments.removeLast()
        closed = segments
        activeBytes = scan.lastBytes
        nextSequence = scan.next
        replayed = scan.records
    }

    /// What was in the log when it was opened, which is not kept in memory after this.
    public mutating func takeReplayed() -> [LogRecord] {
        defer { replayed = [] }
        return replayed
    }

    /// Adds records, which are durable after the next `sync`.
    ///
    /// - Precondition: their numbers go on from `nextSequence` without a gap.
    public mutating func append(_ records: [LogRecord]) {
        for record in records {
            precondition(
                record.sequence == nextSequence,
                "log record \(record.sequence) follows \(nextSequence &- 1)")
            let bytes = LogFrame.encode(record, instance: instance)
            if activeBytes > 0, activeBytes + bytes.count > segmentBytesMax {
                rotate()
            }
            buffer += bytes
            activeBytes += bytes.count
            nextSequence += 1
            if buffer.count > Self.bufferBytesMax {
                flush()
            }
        }
    }

    /// Returns when every appended record is durable.
    public mutating func sync() {
        flush()
        file.sync()
    }

    /// Writes what is buffered, unsynced.
    mutating func flush() {
        guard !buffer.isEmpty else { return }
        file.append(buffer)
        buffer.removeAll(keepingCapacity: true)
    }

    private mutating func rotate() {
        sync()
        closed.append(active)
        active = LogSegment(folder: folder, first: nextSequence)
        activeBytes = 0
        do {
            file = try files.open(active.path, keeping: 0)
        } catch {
            files.fail("make", active.path, error)
        }
    }

    /// Deletes the segments whose records all come before `sequence`; the last one always stays.
    public mutating func deleteSegments(before sequence: UInt64) {
        while let oldest = closed.first {
            let next = closed.count > 1 ? closed[1].first : active.first
            guard next <= sequence else { return }
            do {
                try files.remove(oldest.path)
            } catch {
                files.fail("delete", oldest.path, error)
            }
            closed.removeFirst()
        }
    }

    /// How many segments there are.
    public var segmentCount: Int { closed.count + 1 }
}

extension VoteLog: Sendable where Disk: Sendable, Disk.File: Sendable {}

/// The logs of all instances: a folder with one for each.
public struct VoteLogs<Disk: Files> {
    public let root: String
    private let files: Disk
    private let segmentBytesMax: Int

    public init(root: String, on files: Disk, segmentBytesMax: Int = 16 << 20) {
        self.root = root
        self.files = files
        self.segmentBytesMax = segmentBytesMax
    }

    private func folder(of instance: Digest) -> String { "\(root)/\(instance.hex)" }

    /// Opens the log of an instance, or begins it.
    public func open(_ instance: Digest) throws(StorageError) -> VoteLog<Disk> {
        try VoteLog(
            folder: folder(of: instance), instance: instance, segmentBytesMax: segmentBytesMax,
            on: files)
    }

    /// The instances that have a log.
    public func instances() throws(StorageError) -> [Digest] {
        try files.names(in: root).compactMap { Digest(hex: $0) }
    }

    /// What is in the log of an instance that nobody has open. Nothing is changed: a torn tail is
    /// left out.
    public func records(of instance: Digest) throws(StorageError) -> [LogRecord] {
        let segments = try files.segments(in: folder(of: instance))
        return segments.isEmpty ? [] : try files.scan(segments, of: instance).records
    }

    /// Deletes the whole log of an instance that is over.
    public func delete(_ instance: Digest) throws(StorageError) {
        let folder = folder(of: instance)
        for segment in try files.segments(in: folder) { try files.remove(segment.path) }
        try files.removeFolder(folder)
    }
}

extension VoteLogs: Sendable where Disk: Sendable {}

/// A file of a log, named after the number of its first record.
private struct LogSegment: Sendable {
    let first: UInt64
    let path: String

    init(folder: String, first: UInt64) {
        self.first = first
        let digits = String(first, radix: 16)
        path = "\(folder)/" + String(repeating: "0", count: 16 - digits.count) + digits + ".log"
    }
}

extension Files {
    fileprivate func segments(in folder: String) throws(StorageError) -> [LogSegment] {
        var segments: [LogSegment] = []
        for name in try names(in: folder) {
            guard name.hasSuffix(".log"), name.utf8.count == 20,
                let first = UInt64(name.dropLast(4), radix: 16)
            else {
                throw .io(path: "\(folder)/\(name)", detail: "invalid log segment name")
            }
            segments.append(LogSegment(folder: folder, first: first))
        }
        return segments
    }

    /// The records of all segments, the number after the last one, and how many bytes of the last
    /// segment are good.
    fileprivate func scan(
        _ segments: [LogSegment], of instance: Digest
    ) throws(StorageError) -> (records: [LogRecord], next: UInt64, lastBytes: Int) {
        var records: [LogRecord] = []
        var next = segments[0].first
        var lastBytes = 0
        for (index, segment) in segments.enumerated() {
            guard segment.first == next else {
                throw .corruptLog(
                    path: segment.path, offset: 0,
                    detail: "the previous segment ends at record \(next &- 1)")
            }
            let bytes = try read(segment.path) ?? []
            do throws(LogFrameError) {
                let scan = try LogFrame.scan(
                    bytes, instance: instance, isLastSegment: index == segments.count - 1,
                    first: next)
                records += scan.records
                next += UInt64(scan.records.count)
                lastBytes = scan.goodBytes
            } catch {
                throw StorageError(error, path: segment.path)
            }
        }
        return (records, next, lastBytes)
    }
}
