import Foundation
import Machine
import TestScale
import Testing

@testable import ContractKit

@Suite(.serialized) struct ContractFolderTests {
    @Test func `the same sources give the same image in two folders`() throws {
        try Folders.withNew { first in
            try Folders.withNew("other") { second in
                let image = try first.build()
                #expect(try second.compile().image.bytes == image.bytes)
                #expect(try Files.read(first.imagePath) == image.bytes)
                #expect(first.scenarioPaths == [first.path + "/vault.scenario"])
                #expect(first.sourceLine(of: 0x1_0000)?.hasPrefix("SDK/Runtime.c:") == true)
                #expect(first.sourceLine(of: 0x1_FFFC) == nil)
                #expect(second.sourceLine(of: 0x1_0000) == nil)
            }
        }
    }

    @Test func `an image is current until a file changes or its folder moves`() throws {
        try Folders.withNew { folder in
            #expect(folder.currentImage == nil)
            let image = try folder.build()
            try folder.edit("vault.scenario", "alice", to: "carol")
            #expect(folder.currentImage?.bytes == image.bytes)
            for name in ["Vault.swift", "SDK/Runtime.c", "vault.image", "vault.elf"] {
                let bytes = try Files.read("\(folder.path)/\(name)")
                try Files.write([name: bytes + [10]], into: folder.path)
                #expect(folder.currentImage == nil, "\(name)")
                try Files.write([name: bytes], into: folder.path)
            }
            #expect(folder.currentImage != nil)
            try Files.write([:], into: folder.path + "s")
            try FileManager.default.moveItem(atPath: folder.path, toPath: folder.path + "s/vault")
            #expect(ContractFolder(path: folder.path + "s/vault").currentImage == nil)
        }
    }

    @Test func `the author hears the compiler's warnings, and none of the SDK`() throws {
        try Folders.withNew { folder in
            var warnings: [String] = []
            try folder.build { warnings.append($0) }
            #expect(warnings.isEmpty)
            try folder.edit("Vault.swift", "let id =", to: "var id =")
            try folder.build { warnings.append($0) }
            #expect(warnings.count == 1)
            #expect(warnings.first?.contains("Vault.swift:15:13: warning") == true)
        }
    }

    @Test func `a new contract overwrites nothing`() throws {
        try Folders.withNew { folder in
            for path in [folder.path, folder.path + "/Vault.swift"] {
                #expect(throws: KitError.exists(path: path)) { try ContractFolder.create(at: path) }
            }
            let path = folder.path + "/missing"
            #expect(throws: KitError.noSources(path: path)) {
                try ContractFolder(path: path).build()
            }
        }
    }

    @Test func `another toolchain builds only if the author asks for it`() throws {
        try Folders.withNew { folder in
            let version = try Toolchain().version
            try folder.edit("SDK/TOOLCHAIN", version, to: "Swift 9\r")
            #expect(throws: KitError.otherToolchain(expected: "Swift 9", found: version)) {
                try folder.build()
            }
            try folder.build(anyToolchain: true)
        }
    }

    @Test(
        .slow,
        arguments: [
            ("last.value + 1", "lost", "Vault.swift:15:18: error"),
            ("last.value + 1", "UInt64(Double(until) * 1.5)", "does not link"),
            ("last.value + 1", "UInt64(Set([until, 1]).count)", "does not link"),
            (", until: u64", "", "lockOf has 56 bytes, but its declared type has 48"),
            ("until: u64", "until: time", "a type is unknown"),
            ("\"unlock\"", "\"lock\"", "`lock` is defined twice"),
            ("m.add(\"unlock\"", "last.value = 1; m.add(\"unlock\"", "may only add methods"),
        ])
    func `the builder names a mistake and writes no image`(
        _ old: String, _ new: String, _ message: String
    ) throws {
        try Folders.withNew { folder in
            try folder.edit("Vault.swift", old, to: new)
            let error = try #require(throws: KitError.self) { try folder.build() }
            #expect(error.message.contains(message))
            #expect(!FileManager.default.fileExists(atPath: folder.imagePath))
        }
    }
}
