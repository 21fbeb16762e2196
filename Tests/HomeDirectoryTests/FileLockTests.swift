import FileFaults
import Foundation
import Synchronization
import Testing

@testable import HomeDirectory

@Suite struct FileLockTests {
    /// Tries the system call by which release 0.4 takes all of these locks.
    private func isFree(_ path: String) -> Bool {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        defer { close(file) }
        return flock(file, LOCK_EX | LOCK_NB) == 0 && flock(file, LOCK_UN) == 0
    }

    @Test func `a node's lock covers the directories that earlier releases lock`() throws {
        try withScratchDirectory { home in
            _ = try FileLock.node(in: home)
            for entry in [HomeEntry.signer, .data] { try entry.createDirectory(in: home) }
            let lock = try FileLock.node(in: home)
            #expect(!isFree(home + "/signer") && !isFree(home + "/data"))
            lock.release()
            let data = try FileLock.directory(home + "/data")
            let error = #expect(throws: FileError.self) { _ = try FileLock.node(in: home) }
            #expect(error?.isLocked == true)
            #expect(isFree(home + "/signer"))
            data.release()
        }
    }

    @Test func `an editor locks a hidden file, and deletes it only once`() throws {
        try withScratchDirectory { home in
            let hidden = home + "/.a.json.lock"
            let first = FileLock.editing(home + "/a.json")
            first.release()
            #expect(access(hidden, F_OK) != 0)
            let second = FileLock.editing(home + "/a.json")
            first.release()
            #expect(access(hidden, F_OK) == 0)
            #expect(!isFree(hidden))
            second.release()
        }
    }

    @Test func `a child's copy of the descriptor keeps no released lock`() throws {
        try withScratchDirectory { path in
            let lock = try FileLock.directory(path)
            let copy = lock.files.withLock { fcntl($0[0], F_DUPFD_CLOEXEC, 0) }
            defer { close(copy) }
            lock.release()
            #expect(isFree(path))
        }
    }

    @Test func `a directory on NFS is locked through a file`() throws {
        try withScratchDirectory { path in
            try FileStep.fault.withValue({ $0 == .lock && $1 == path ? EBADF : nil }) {
                let held = try FileLock.directory(path)
                #expect(throws: FileError.self) { _ = try FileLock.directory(path) }
                held.release()
                #expect(isFree(path + "/lock"))
            }
        }
    }
}
