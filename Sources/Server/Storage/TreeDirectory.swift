import Glibc
import HomeDirectory
import Host
import Metering
import Synchronization

/// The outcome of the latest write of a database's tree files.
public final class TreeWriteStatus: Sendable {
    private let latest = Mutex<String?>(nil)

    /// The directory and the cause; nil if the write succeeded.
    public var failure: String? { latest.withLock { $0 } }

    func record(failure: String?) { latest.withLock { $0 = failure } }
}

/// The tree files of a database. They lie inside its directory, so they move with it; RocksDB's
/// checkpoints, and therefore backups, leave them out.
struct TreeDirectory: TreeFiles, Sendable {
    let path: String
    private let parent: String
    private let failure: StorageFailureHandler
    private let report: ProgressReport
    private let status: TreeWriteStatus

    init(
        of database: Database, named name: String = Database.treeDirectory,
        report: ProgressReport = .silent
    ) {
        self.report = report
        (status, parent) = (database.treeStatus, database.path)
        (path, failure) = ("\(database.path)/\(name)", database.failure)
    }

    func names() -> [String] { (try? FileSystem.list(path)) ?? [] }

    func open(_ name: String) -> (any TreeFile)? { OpenTreeFile("\(path)/\(name)", failure) }

    func write(_ bytes: [UInt8], as name: String) -> Bool {
        // If the database was moved away, RocksDB would write its tables into a new parent.
        if FileSystem.exists(parent) { try? FileSystem.makeDirectory(path) }
        do {
            try DurableFile.replace(
                "\(path)/\(name)", with: bytes, sync: false, temporary: "\(path)/new")
            status.record(failure: nil)
            return true
        } catch {
            status.record(failure: "\(path): \(error)")
            report.update("Cannot write to \(path): \(error). Memory use grows until you fix this.")
            return false
        }
    }

    func remove(_ name: String) { unlink("\(path)/\(name)") }

    func removeAll() {
        for name in names() { remove(name) }
        rmdir(path)
    }
}

private final class OpenTreeFile: TreeFile {
    let byteCount: Int
    private let path: String
    private let descriptor: Int32
    private let failure: StorageFailureHandler

    init?(_ path: String, _ failure: StorageFailureHandler) {
        guard let descriptor = try? FileSystem.descriptor(of: path, O_RDONLY) else { return nil }
        var facts = stat()
        // Safe because the system keeps no pointer to the result.
        byteCount = unsafe fstat(descriptor, &facts) == 0 ? facts.st_size : 0
        (self.path, self.descriptor, self.failure) = (path, descriptor, failure)
    }

    deinit { close(descriptor) }

    func read(_ range: Range<Int>) -> [UInt8]? {
        // Safe because the system fills at most the rest of the buffer, and says how much.
        let bytes = unsafe [UInt8](unsafeUninitializedCapacity: range.count) { buffer, done in
            while done < range.count {
                let count = unsafe pread(
                    descriptor, buffer.baseAddress?.advanced(by: done), range.count - done,
                    range.lowerBound + done)
                guard count > 0 || count < 0 && errno == EINTR else { return }
                done += max(0, count)
            }
        }
        WorkMeter.current?.addRow(bytes)
        return bytes.count == range.count ? bytes : nil
    }

    func failDamaged() -> Never {
        // Without the file, the next start cannot trust it again.
        unlink(path)
        failure.fail(
            "verify", path,
            "the tree file is damaged\nhint: check the disk, then restart the node, which rebuilds "
                + "its tree files")
    }
}
