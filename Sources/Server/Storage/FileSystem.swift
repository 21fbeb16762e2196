import HomeDirectory
import Host

#if canImport(Glibc)
    import Glibc
#endif

/// The few calls that a log needs, with the system's own words for what went wrong.
public enum FileSystem {
    public static func exists(_ path: String) -> Bool {
        access(path, F_OK) == 0
    }

    /// Makes the directory and those above it that are missing. The names of those that it made
    /// are on the disk when this returns: a file that was synced is lost with the name of a
    /// directory above it.
    public static func makeDirectory(_ path: String) throws(StorageError) {
        do { try DurableFile.createDirectory(path, access: .shared) } catch {
            throw StorageError(error)
        }
    }

    /// Of the disk that has a path; nil where the system does not say it.
    public static func diskBytes(at path: String) -> (free: UInt64, size: UInt64)? {
        var facts = statvfs()
        // Safe because the system keeps no pointer to the result.
        guard unsafe statvfs(path, &facts) == 0 else { return nil }
        let unit = UInt64(facts.f_frsize)
        return (UInt64(facts.f_bavail) * unit, UInt64(facts.f_blocks) * unit)
    }

    /// The directory that has the last name of a path.
    static func parent(of path: String) -> String {
        guard let slash = path.lastIndex(of: "/") else { return "." }
        return slash == path.startIndex ? "/" : String(path[..<slash])
    }

    /// The names in a directory, sorted.
    static func list(_ path: String) throws(StorageError) -> [String] {
        guard let directory = unsafe opendir(path) else {
            throw .io(path: path, detail: systemError())
        }
        // Safe because the directory is open until the end, and an entry lives until the next.
        defer { unsafe closedir(directory) }
        var names: [String] = []
        while true {
            // Null is the end and a failure as well.
            errno = 0
            guard let entry = unsafe readdir(directory) else {
                guard errno == 0 else { throw .io(path: path, detail: systemError()) }
                return names.sorted()
            }
            let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { name in
                unsafe name.withMemoryRebound(to: CChar.self, capacity: 256) {
                    unsafe String(cString: $0)
                }
            }
            if name != ".", name != ".." {
                names.append(name)
            }
        }
    }

    /// Makes the names in a directory durable.
    public static func syncDirectory(_ path: String) throws(StorageError) {
        do { try DurableFile.sync(path) } catch { throw StorageError(error) }
    }

    /// Opens a path; a file that the flags make is for its owner alone.
    static func descriptor(of path: String, _ flags: Int32) throws(StorageError) -> Int32 {
        let descriptor = open(path, flags | O_CLOEXEC, 0o600)
        guard descriptor >= 0 else {
            if errno == ENOENT { throw .missing(path: path) }
            throw .io(path: path, detail: systemError())
        }
        return descriptor
    }

    static func read(_ path: String) throws(StorageError) -> [UInt8] {
        let descriptor = try FileSystem.descriptor(of: path, O_RDONLY)
        defer { close(descriptor) }
        var bytes: [UInt8] = []
        var piece = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            // Safe because the system writes at most as many bytes as the array has.
            let count = unsafe piece.withUnsafeMutableBytes {
                unsafe Glibc.read(descriptor, $0.baseAddress, $0.count)
            }
            if count == 0 { return bytes }
            if count < 0 {
                if errno == EINTR { continue }
                throw .io(path: path, detail: systemError())
            }
            bytes.append(contentsOf: piece[..<count])
        }
    }

    /// - Returns: false if not all was written; `errno` says why.
    static func write(_ bytes: [UInt8], to descriptor: Int32) -> Bool {
        var done = 0
        while done < bytes.count {
            // Safe because the system reads no more bytes than the array has behind `done`.
            let count = unsafe bytes.withUnsafeBytes { raw in
                let rest = unsafe UnsafeRawBufferPointer(rebasing: raw[done...])
                return unsafe Glibc.write(descriptor, rest.baseAddress, rest.count)
            }
            guard count >= 0 || errno == EINTR else { return false }
            done += max(0, count)
        }
        return true
    }

    static func remove(_ path: String) throws(StorageError) {
        guard unlink(path) == 0 || errno == ENOENT else {
            throw .io(path: path, detail: systemError())
        }
    }

    static func removeDirectory(_ path: String) throws(StorageError) {
        guard rmdir(path) == 0 || errno == ENOENT else {
            throw .io(path: path, detail: systemError())
        }
    }

    /// Puts `from` in the place of `to` at once, durably.
    public static func replace(_ to: String, by from: String) throws(StorageError) {
        do { try DurableFile.move(from, to: to) } catch { throw StorageError(error) }
    }

    /// - Throws: `.locked` if another process has the directory, or this one already.
    public static func lock(_ path: String) throws(StorageError) -> FileLock {
        do {
            return try FileLock.directory(path)
        } catch {
            if error.isMissing { throw .missing(path: path) }
            throw error.isLocked ? .locked(path: path) : StorageError(error)
        }
    }
}

extension StorageError {
    init(_ error: FileError) {
        self = .io(path: error.path, detail: error.description)
    }
}
