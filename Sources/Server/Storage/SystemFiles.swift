import HomeDirectory
import Host

#if canImport(Glibc)
    import Glibc
#endif

/// The system's files.
public struct SystemFiles: Files, Sendable {
    private let failure: StorageFailureHandler

    public init(failure: StorageFailureHandler = .exit) {
        self.failure = failure
    }

    public func names(in folder: String) throws(StorageError) -> [String] {
        FileSystem.exists(folder) ? try FileSystem.list(folder) : []
    }

    public func read(_ path: String) throws(StorageError) -> [UInt8]? {
        do throws(StorageError) {
            return try FileSystem.read(path)
        } catch .missing {
            return nil
        }
    }

    public func open(_ path: String, keeping count: Int) throws(StorageError) -> AppendFile {
        let file = try AppendFile(path: path, failure: failure)
        try file.truncate(to: count)
        try FileSystem.syncDirectory(FileSystem.parent(of: path))
        return file
    }

    public func replace(_ path: String, by bytes: [UInt8]) throws(StorageError) -> AppendFile {
        try store(bytes, at: path)
        return try AppendFile(path: path, failure: failure)
    }

    public func store(_ bytes: [UInt8], at path: String) throws(StorageError) {
        do {
            try DurableFile.replace(path, with: bytes, temporary: path + ".new")
        } catch {
            throw error.isMissing
                ? .missing(path: path) : .io(path: path, detail: error.description)
        }
    }

    public func remove(_ path: String) throws(StorageError) {
        try FileSystem.remove(path)
    }

    public func makeFolder(_ path: String) throws(StorageError) {
        try FileSystem.makeDirectory(path)
        let parent = FileSystem.parent(of: path)
        try FileSystem.syncDirectory(parent)
        try FileSystem.syncDirectory(FileSystem.parent(of: parent))
    }

    public func removeFolder(_ path: String) throws(StorageError) {
        try FileSystem.removeDirectory(path)
        let parent = FileSystem.parent(of: path)
        if FileSystem.exists(parent) { try FileSystem.syncDirectory(parent) }
    }

    public func fail(_ operation: String, _ path: String, _ error: StorageError) -> Never {
        failure.fail(operation, path, error.description)
    }
}

/// A file that only grows. Once it is open, a failed write or sync ends the process.
public final class AppendFile: GrowingFile, Sendable {
    private let path: String
    private let descriptor: Int32
    private let failure: StorageFailureHandler

    /// Opens the file and makes it if it is not there.
    init(path: String, failure: StorageFailureHandler) throws(StorageError) {
        let descriptor = open(path, O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else { throw .io(path: path, detail: systemError()) }
        self.path = path
        self.descriptor = descriptor
        self.failure = failure
    }

    deinit {
        close(descriptor)
    }

    func truncate(to count: Int) throws(StorageError) {
        guard ftruncate(descriptor, off_t(count)) == 0, fsync(descriptor) == 0 else {
            throw .io(path: path, detail: systemError())
        }
    }

    public func append(_ bytes: [UInt8]) {
        guard FileSystem.write(bytes, to: descriptor) else {
            failure.fail("write", path, systemError())
        }
    }

    /// Returns when what was appended is on the disk. A failed sync is never tried again: the
    /// kernel may have dropped the pages, and would report success.
    public func sync() {
        guard fdatasync(descriptor) == 0 else {
            failure.fail("sync", path, systemError())
        }
    }
}
