import Foundation
import Host
import Testing

@testable import Storage

@Suite struct DirectoryLockTests {
    private let directory: TemporaryDirectory

    init() throws {
        directory = try TemporaryDirectory()
    }

    @Test func `a directory is locked once, under every name, until it is released`() throws {
        let path = directory.path("folder")
        #expect(throws: StorageError.missing(path: path)) { _ = try DirectoryLock(path) }
        try FileSystem.makeDirectory(path)
        do {
            let lock = try DirectoryLock(path)
            #expect(throws: StorageError.locked(path: path)) { _ = try DirectoryLock(path) }
            let moved = directory.path("moved")
            try FileManager.default.moveItem(atPath: path, toPath: moved)
            #expect(throws: StorageError.locked(path: moved)) { _ = try DirectoryLock(moved) }
            try FileManager.default.moveItem(atPath: moved, toPath: path)
            _ = consume lock
        }
        _ = try DirectoryLock(path)
    }

    @Test func `another process has it until it ends`() async throws {
        let path = directory.path("folder")
        try FileSystem.makeDirectory(path)
        let lock = try DirectoryLock(path)
        await #expect(processExitsWith: .exitCode(42)) { [path = path as String] in
            do throws(StorageError) {
                _ = try DirectoryLock(path)
            } catch {
                exit(error == .locked(path: path) ? 42 : 1)
            }
        }
        _ = consume lock
        await #expect(processExitsWith: .signal(SIGKILL)) { [path = path as String] in
            _ = try DirectoryLock(path)
            kill(getpid(), SIGKILL)
        }
        _ = try DirectoryLock(path)
    }

    @Test func `a copy of the open directory keeps no lock that was released`() throws {
        let path = directory.path("folder")
        try FileSystem.makeDirectory(path)
        var copy: Int32 = -1
        _ = try DirectoryLock(path) { descriptor in
            copy = fcntl(descriptor, F_DUPFD_CLOEXEC, 0)
            return flock(descriptor, LOCK_EX | LOCK_NB)
        }
        defer { close(copy) }
        _ = try DirectoryLock(path)
    }

    @Test func `a file is no directory to lock`() throws {
        try directory.write([1], to: "file")
        #expect(throws: StorageError.self) { _ = try DirectoryLock(directory.path("file")) }
    }

    /// NFS turns `flock` into a lock of bytes, which needs a file that is open for writing.
    @Test func `a directory is locked where only files can be`() throws {
        let path = directory.path("folder")
        try FileSystem.makeDirectory(path)
        func lock(_ descriptor: Int32) -> Int32 {
            guard fcntl(descriptor, F_GETFL) & O_ACCMODE != O_RDONLY else {
                errno = EBADF
                return -1
            }
            return flock(descriptor, LOCK_EX | LOCK_NB)
        }
        do {
            let held = try DirectoryLock(path, by: lock)
            #expect(throws: StorageError.locked(path: path)) {
                _ = try DirectoryLock(path, by: lock)
            }
            _ = consume held
        }
        _ = try DirectoryLock(path, by: lock)
    }
}
