import Foundation
import Synchronization

/// Excludes other processes until it is released or destroyed, or this process ends.
///
/// Earlier releases lock the same files in the same way, so neither may change.
public struct FileLock: ~Copyable, Sendable {
    let files: Mutex<[Int32]>
    /// Deleted on release.
    private let temporary: String?

    private init(_ files: [Int32], temporary: String? = nil) {
        self.files = Mutex(files)
        self.temporary = temporary
    }

    deinit { release() }

    public func release() {
        for file in files.withLock({ exchange(&$0, with: []) }) {
            if let temporary { unlink(temporary) }
            // A child that is just being started shares the open file, and would keep its lock.
            flock(file, LOCK_UN)
            close(file)
        }
    }

    /// Locks a directory without waiting. The lock follows the directory if it is moved.
    public static func directory(_ path: String) throws(FileError) -> FileLock {
        FileLock([try lockDirectory(path)])
    }

    /// Takes the locks of a running node. Early releases hold only the database's lock, which is
    /// also the only one that other machines see on a network share.
    public static func node(in home: String) throws(FileError) -> FileLock {
        let all = FileLock([])
        for entry in [HomeEntry.signer, .data, .databaseLock] {
            let path = entry.path(in: home)
            do {
                let file = try entry == .databaseLock ? lockDatabase(path) : lockDirectory(path)
                all.files.withLock { $0.append(file) }
            } catch  where error.isMissing || error.code == EROFS {
                // A node that never started has no data, and none runs on a read-only disk.
            }
        }
        return all
    }

    /// Waits for other commands that read, change and replace a file.
    ///
    /// Holds nothing where no lock is possible: the write then reports a missing or read-only
    /// directory, and file systems without locks keep working.
    public static func editing(_ path: String?) -> FileLock {
        guard let path else { return FileLock([]) }
        let name = "\(parent(of: path))/.\(NSString(string: path).lastPathComponent).lock"
        let flags = O_RDWR | O_CREAT | O_NOFOLLOW
        while let file = try? lock(name, flags, mode: 0o666, by: { flock($0, LOCK_EX) }) {
            var (held, named) = (stat(), stat())
            // The previous holder deletes the file, and a third editor may have created it again.
            if fstat(file, &held) != 0 || stat(name, &named) == 0 && named.st_ino == held.st_ino {
                return FileLock([file], temporary: name)
            }
            close(file)
        }
        return FileLock([])
    }

    /// Creates and locks a file without waiting, for the rest of this process.
    public static func holdUntilExit(_ path: String) throws(FileError) {
        _ = try lock(path, O_RDWR | O_CREAT)
    }

    /// The process that has a home's database open. Takes no lock, so it disturbs no starting node.
    public static func databaseHolder(in home: String) -> pid_t? {
        guard let file = try? openFile(HomeEntry.databaseLock.path(in: home), O_RDONLY) else {
            return nil
        }
        defer { close(file) }
        var range = wholeFile
        return fcntl(file, F_GETLK, &range) == 0 && range.l_type != F_UNLCK ? range.l_pid : nil
    }

    private static var wholeFile: flock {
        var range = flock()
        range.l_type = Int16(F_WRLCK)
        range.l_whence = Int16(SEEK_SET)
        return range
    }

    private static func lockDatabase(_ path: String) throws(FileError) -> Int32 {
        var range = wholeFile
        return try lock(path, O_RDWR) { fcntl($0, F_SETLK, &range) }
    }

    private static func lockDirectory(_ path: String) throws(FileError) -> Int32 {
        do {
            return try lock(path, O_RDONLY | O_DIRECTORY)
        } catch  where error.code == EBADF {
            // NFS locks only what is open for writing, which a directory cannot be.
            return try lock(path + "/lock", O_RDWR | O_CREAT)
        }
    }

    private static func lock(
        _ path: String, _ flags: Int32, mode: mode_t = 0o600,
        by call: (Int32) -> Int32 = { flock($0, LOCK_EX | LOCK_NB) }
    ) throws(FileError) -> Int32 {
        let file = try openFile(path, flags, mode: mode)
        do {
            try FileStep.lock.run(path) { call(file) }
            return file
        } catch {
            close(file)
            throw error
        }
    }
}
