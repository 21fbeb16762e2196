import ArgumentParser
import Cryptography
import Foundation
import GenesisTool
import KeyTool
import Terminal
import Testing

@testable import OperatorCommands

/// `althing init` makes a home or nothing.
@Suite struct InitCommandTests {
    private static let devnet = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent()
        .appendingPathComponent("Genesis").path

    /// A copy of the development genesis, with one text of its keys changed.
    private func folder(replacing old: String, with new: String) throws -> ScratchFolder {
        let folder = try ScratchFolder()
        let files = FileManager.default
        try files.copyItem(atPath: Self.devnet + "/devnet.json", toPath: folder.path + "/g.json")
        let keys = try String(contentsOfFile: Self.devnet + "/devnet-keys.json", encoding: .utf8)
        #expect(keys.contains(old))
        try folder.write(keys.replacing(old, with: new), "g-keys.json")
        return folder
    }

    private func run(_ folder: ScratchFolder, _ more: String...) -> CommandError? {
        do {
            let command = try InitCommand.parse(
                ["--home", folder.path + "/home", "-q"] + more)
            try command.run()
            return nil
        } catch {
            return error as? CommandError ?? CommandError("other", "\(error)")
        }
    }

    @Test(arguments: ["Zoë", "treasury"])
    func `a home that is refused leaves nothing, and the mended one is made`(
        _ name: String
    ) throws {
        let folder = try folder(replacing: "\"bob\"", with: "\"\(name)\"")
        let genesis = ["--genesis", folder.path + "/g.json"]
        #expect(run(folder, genesis[0], genesis[1])?.exit != nil)
        #expect(!FileManager.default.fileExists(atPath: folder.path + "/home"))
        let sound = try self.folder(replacing: "\"bob\"", with: "\"bob\"")
        #expect(run(folder, "--genesis", sound.path + "/g.json") == nil)
        #expect(try Keystore(home: folder.path + "/home").names().contains("bob"))
    }

    @Test func `keys that are there stay when settings are made anew`() throws {
        let folder = try ScratchFolder()
        #expect(run(folder, "--moniker", "olga") == nil)
        let home = NodeHome(folder.path + "/home")
        let key = try home.readKey(.consensus).publicKey
        try FileManager.default.removeItem(atPath: home.configuration)
        #expect(run(folder, "--moniker", "bert\r") == nil)
        #expect(try home.readKey(.consensus).publicKey == key)
        #expect(try NodeSettings.text(home.configuration).contains("moniker = \"bert\"\n"))
        #expect(run(folder)?.code == "home.exists")
    }

    @Test func `a setting that is refused leaves nothing`() throws {
        let folder = try ScratchFolder()
        #expect(run(folder, "--peer-address", "tcp://0.0.0.0:26656")?.code == "config.invalid")
        #expect(!FileManager.default.fileExists(atPath: folder.path + "/home"))
    }
}
