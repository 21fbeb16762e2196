import FileFaults
import Foundation
import HomeDirectory
import Testing

@Suite struct DurableFileTests {
    private func content(_ path: String) -> [UInt8]? {
        FileManager.default.contents(atPath: path).map(Array.init)
    }

    private func names(_ path: String) throws -> [String] {
        try FileManager.default.contentsOfDirectory(atPath: path)
    }

    private func mode(_ path: String) throws -> Int? {
        try FileManager.default.attributesOfItem(atPath: path)[.posixPermissions] as? Int
    }

    @Test(arguments: 0...6, [FileAccess.owner, .shared])
    func `a replaced file is old or new after a failure at any step`(step: Int, access: FileAccess)
        throws
    {
        try withScratchDirectory { directory in
            let (path, faults) = (directory + "/file", FileFaults())
            try DurableFile.create(path, with: [1])
            let isDone = faults.run(
                failing: step,
                inspect: { #expect(content(path) == [1] || content(path) == [2, 2]) }
            ) {
                try DurableFile.replace(path, with: [2, 2], access: access)
            }
            #expect(isDone == (step == 6))
            #expect(try names(directory) == ["file"])
            guard isDone else { return }
            #expect(faults.steps == [.open, .write, .sync, .rename, .open, .sync])
            #expect(content(path) == [2, 2])
        }
    }

    @Test(arguments: 0...6) func `a new file is whole or absent after a failure at any step`(
        step: Int
    ) throws {
        try withScratchDirectory { directory in
            let path = directory + "/key"
            let isDone = FileFaults().run(failing: step, inspect: {}) {
                try DurableFile.create(path, with: [1, 2])
            }
            // Step 3 is the hard link, which FAT also refuses.
            #expect(isDone == (step == 3 || step == 6))
            let left = try names(directory)
            #expect(left == (isDone ? ["key"] : []))
            guard isDone else { return }
            #expect(try mode(path) == 0o600)
            let isReplaced = FileFaults().run(failing: step, inspect: {}) {
                try DurableFile.create(path, with: [4])
            }
            #expect(!isReplaced)
            #expect(content(path) == [1, 2])
        }
    }

    @Test func `a bare name is a file of the current directory`() throws {
        let name = "durable-\(UUID().uuidString)"
        defer { unlink(name) }
        try DurableFile.create(name, with: [1, 2])
        try DurableFile.replace(name, with: [3])
        let error = #expect(throws: FileError.self) { try DurableFile.create(name, with: [4]) }
        #expect(error?.alreadyExists == true)
        #expect(content(name) == [3])
    }

    @Test func `only a shared file keeps its permissions`() throws {
        try withScratchDirectory { directory in
            let path = directory + "/file"
            try DurableFile.create(path, with: [1])
            chmod(path, 0o640)
            try DurableFile.replace(path, with: [2], access: .shared)
            #expect(try mode(path) == 0o640)
            try DurableFile.replace(path, with: [3])
            #expect(try mode(path) == 0o600)
        }
    }

    @Test func `a pipe and a mounted file are written in place`() throws {
        try withScratchDirectory { directory in
            let (pipe, file) = (directory + "/pipe", directory + "/file")
            mkfifo(pipe, 0o600)
            let reader = FileHandle(
                fileDescriptor: open(pipe, O_RDONLY | O_NONBLOCK), closeOnDealloc: true)
            try DurableFile.replace(pipe, with: [7], access: .shared)
            #expect(try reader.read(upToCount: 1) == Data([7]))
            try DurableFile.create(file, with: [1, 1])
            try FileStep.fault.withValue({ step, _ in step == .rename ? EBUSY : nil }) {
                try DurableFile.replace(file, with: [2], access: .shared)
                #expect(throws: FileError.self) { try DurableFile.replace(file, with: [3]) }
            }
            #expect(content(file) == [2])
        }
    }

    @Test func `a backup has contacts and journals, without their locks`() throws {
        try withScratchDirectory { home in
            for entry in [HomeEntry.lanes, .payments, .unconfirmed] {
                try entry.createDirectory(in: home)
                for name in ["a", ".a.lock", "a.7.tmp"] {
                    try DurableFile.create("\(entry.path(in: home))/\(name)", with: [])
                }
            }
            try HomeEntry.contacts.replace(in: home, with: [])
            #expect(
                HomeEntry.backedUpFiles(in: home) == [
                    "contacts.json", "lanes/a", "payments/a", "unconfirmed/a",
                ])
        }
    }

    @Test func `a backup has every key once, and never the signing record`() throws {
        try withScratchDirectory { home in
            try HomeEntry.signer.createDirectory(in: home)
            for entry in [HomeEntry.genesis, .consensusKey, .signedVotes, .exported, .peers] {
                try entry.replace(in: home, with: [])
            }
            try DurableFile.create(home + "/signer/old-1.json", with: [])
            #expect(
                HomeEntry.backedUpFiles(in: home) == [
                    "genesis.json", "signer/consensus.json", "signer/old-1.json",
                ])
        }
    }
}
