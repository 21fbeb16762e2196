import Host

#if canImport(Glibc)
    import Glibc
#endif

/// Keeps a directory for one process: what two would write there, neither could trust.
///
/// The lock is on the open directory itself, so that it holds wherever that is moved to and needs
/// no file of its own; the system releases it with the process, however that ends. NFS locks only
/// what is open for writing, which a directory cannot be: there the file `lock` in it is taken.
/// `NodeLock` of the tools does the same.
public struct DirectoryLock: ~Copyable, Sendable {
    private let descriptor: Int32

    /// - Throws: `.locked` if another process has it, or this one already.
    public init(_ path: String) throws(StorageError) {
        try self.init(path) { flock($0, LOCK_EX | LOCK_NB) }
    }

    /// - Parameter lock: the system's call, which a test replaces by that of another file system.
    init(_ path: String, by lock: (Int32) -> Int32) throws(StorageError) {
        let directory = try FileSystem.descriptor(of: path, O_RDONLY | O_DIRECTORY)
        if lock(directory) == 0 {
            descriptor = directory
            return
        }
        var code = errno
        close(directory)
        if code == EBADF {
            let file = try FileSystem.descriptor(of: path + "/lock", O_RDWR | O_CREAT)
            if lock(file) == 0 {
                descriptor = file
                return
            }
            code = errno
            close(file)
        }
        errno = code
        throw code == EWOULDBLOCK ? .locked(path: path) : .io(path: path, detail: systemError())
    }

    deinit {
        // A child that is just being started shares the open file, and would keep its lock.
        flock(descriptor, LOCK_UN)
        close(descriptor)
    }
}
