import Foundation
import Terminal

/// Holds what a running node holds, so that neither runs while the other one does: the folders of
/// the signer and of the data, by `flock`, and the database's own lock. That one alone is held by a
/// node of an earlier release, and is seen from other machines where the home is on their network.
struct NodeLock {
    private var files: [Int32] = []

    /// - Parameter lock: the system's call, which a test replaces by that of another file system.
    init(_ home: NodeHome, by lock: (Int32) -> Int32 = { flock($0, LOCK_EX | LOCK_NB) }) throws {
        do {
            for folder in [home.path + "/signer", home.data] {
                if try take(folder, O_RDONLY | O_DIRECTORY, by: lock) { continue }
                // As `Storage.DirectoryLock` does where only files can be locked.
                _ = try take(folder + "/lock", O_RDWR | O_CREAT, by: lock)
            }
            _ = try take(home.data + "/db/LOCK", O_RDWR) { file in
                var whole = flock()
                whole.l_type = Int16(F_WRLCK)
                whole.l_whence = Int16(SEEK_SET)
                // Safe because the record lives as long as the call.
                return unsafe fcntl(file, F_SETLK, &whole)
            }
        } catch {
            release()
            throw error
        }
    }

    /// - Returns: false if the system locks no such file.
    private mutating func take(
        _ path: String, _ flags: Int32, by lock: (Int32) -> Int32
    ) throws -> Bool {
        let file = open(path, flags | O_CLOEXEC, 0o600)
        if file < 0, errno == ENOENT {
            // A home that never started has no data.
            return true
        }
        guard file >= 0 else {
            throw CommandError("file.read", "cannot open \(path)", exit: .storage)
        }
        files.append(file)
        if lock(file) == 0 { return true }
        switch errno {
        case EBADF: return false
        case EWOULDBLOCK, EACCES:
            throw CommandError(
                "node.running", "a node is running in this home directory",
                hint: "stop it first, and keep it stopped", exit: .refused)
        default:
            let cause = unsafe String(cString: strerror(errno))
            throw CommandError(
                "file.read", "cannot lock \(path): \(cause)", exit: .storage)
        }
    }

    func release() {
        for file in files {
            // A child that is just being started shares the open file, and would keep its lock.
            flock(file, LOCK_UN)
            close(file)
        }
    }
}

extension NodeHome {
    /// Does something that no node of this home may do at the same time.
    ///
    /// - Throws: if one runs.
    public func whileStopped<Result>(_ work: () throws -> Result) throws -> Result {
        let lock = try NodeLock(self)
        defer { lock.release() }
        return try work()
    }
}
