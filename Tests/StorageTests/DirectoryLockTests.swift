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
        #expect(throws: StorageError.missing(path: path)) { _ = try FileSystem.lock(path) }
        try FileSystem.makeDirectory(path)
        do {
            let lock = try FileSystem.lock(path)
            #expect(throws: StorageError.locked(path: path)) { _ = try FileSystem.lock(path) }
            let moved = directory.path("moved")
            try FileManager.default.moveItem(atPath: path, toPath: moved)
            #expect(throws: StorageError.locked(path: moved)) { _ = try FileSystem.lock(moved) }
            try FileManager.default.moveItem(atPath: moved, toPath: path)
            _ = consume lock
        }
        _ = try FileSystem.lock(path)
    }

    @Test func `another process has it until it ends`() async throws {
        let path = directory.path("folder")
        try FileSystem.makeDirectory(path)
        let lock = try FileSystem.lock(path)
        await #expect(processExitsWith: .exitCode(42)) { [path = path as String] in
            do throws(StorageError) {
                _ = try FileSystem.lock(path)
            } catch {
                exit(error == .locked(path: path) ? 42 : 1)
            }
        }
        _ = consume lock
        await #expect(processExitsWith: .signal(SIGKILL)) { [path = path as String] in
            _ = try FileSystem.lock(path)
            kill(getpid(), SIGKILL)
        }
        _ = try FileSystem.lock(path)
    }

    @Test func `a file is no directory to lock`() throws {
        try directory.write([1], to: "file")
        #expect(throws: StorageError.self) { _ = try FileSystem.lock(directory.path("file")) }
    }

}
