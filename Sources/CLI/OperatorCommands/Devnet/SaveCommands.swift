import ArgumentParser
import Chain
import Foundation
import HomeDirectory
import KeyTool
import Terminal

extension DevnetCommand {
    struct Save: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "save",
            abstract: "Save the current state of the whole network.",
            discussion: "Example:\n  althing devnet save before-vote")

        @Argument(help: "A name for the saved state; an existing one is overwritten.")
        var name: String

        @OptionGroup var options: DevnetOptions

        func run() async throws {
            let devnet = try options.devnet()
            try await devnet.alone { try devnet.save(as: name) }
            Console.note(
                "saved; to restore: " + Shell.command(["devnet", "restore", name]))
        }
    }

    struct Restore: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "restore",
            abstract: "Restore a saved network, including its clock.",
            discussion: "Example:\n  althing devnet restore before-vote")

        @Argument(help: "The name of the saved state.")
        var name: String

        @OptionGroup var options: DevnetOptions

        func run() async throws {
            let devnet = try options.devnet()
            try await devnet.alone {
                try devnet.restore(name)
                let numbers = devnet.nodes.map(\.number)
                let height = try await devnet.awaitBlock(on: numbers)
                Console.note("restored the saved devnet; it has produced block \(height)")
            }
        }
    }
}

extension Devnet {
    /// What belongs to the chain and its time. Keys and logs are never taken back.
    private var chainFiles: [String] {
        [DevnetDirectory.conditions, DevnetDirectory.record] + nodes.map(\.name)
    }

    private func folder(ofSaved name: String) throws -> String {
        guard Keystore.isName(name) else {
            throw CommandError(
                "devnet.name", "`\(printable(name))` is not a valid name",
                hint: "1 to 32 of a-z, 0-9, - and _", exit: .usage)
        }
        return "\(path)/saved/\(name)"
    }

    /// Copies the files while all processes stand still: what a power cut at this moment leaves,
    /// from which every validator goes on.
    func save(as name: String) throws {
        let folder = try folder(ofSaved: name)
        let running = processes().values.filter { !$0.isPaused }
        for process in running { kill(process.id, SIGSTOP) }
        let now = Timestamp.machine
        defer { for process in running { kill(process.id, SIGCONT) } }
        try Devnet.copy(chainFiles, from: path, to: folder + ".new")
        var record = try record()
        record.stopped = record.stopped ?? now
        try Devnet.write(record, to: "\(folder).new/\(DevnetDirectory.record)")
        try? FileManager.default.removeItem(atPath: folder)
        try DurableFile.move(folder + ".new", to: folder)
    }

    /// Puts the saved files in the place of the present ones, and starts all validators.
    func restore(_ name: String) throws {
        let folder = try folder(ofSaved: name)
        let manager = FileManager.default
        guard manager.fileExists(atPath: folder) else {
            let names = (try? manager.contentsOfDirectory(atPath: path + "/saved")) ?? []
            throw CommandError(
                "devnet.not_saved", "nothing was saved as \(name)",
                hint: names.isEmpty
                    ? nil : "saved devnets: " + names.sorted().joined(separator: ", "),
                exit: .notFound)
        }
        // Without room for the copy the present network goes on.
        try Devnet.copy(chainFiles, from: folder, to: path + "/restored")
        let listen = try record().listen
        try stop(within: 0)
        // A validator's home may also hold keys that the user added.
        func entries(in root: String) -> [String] {
            nodes.flatMap { node in
                Devnet.names(in: "\(root)/\(node.name)").filter { $0 != HomeEntry.keys.name }
                    .map { "\(node.name)/\($0)" }
            }
        }
        for file in entries(in: path) { try? manager.removeItem(atPath: "\(path)/\(file)") }
        let records = [DevnetDirectory.conditions, DevnetDirectory.record]
        for file in entries(in: path + "/restored") + records {
            try DurableFile.move("\(path)/restored/\(file)", to: "\(path)/\(file)")
        }
        try? manager.removeItem(atPath: path + "/restored")
        try change { $0.listen = listen }
        // These know blocks and transactions that the chain has forgotten.
        for home in [path, "\(path)/\(DevnetFounder.faucet)"] {
            for entry in [HomeEntry.lightClients, .payments, .notify, .unconfirmed] {
                try? manager.removeItem(atPath: entry.path(in: home))
            }
        }
        try start(nodes.map(\.number))
        try noteChange()
    }

    /// - Throws: with nothing left of the copy.
    private static func copy(_ files: [String], from folder: String, to other: String) throws {
        let manager = FileManager.default
        try? manager.removeItem(atPath: other)
        do {
            try DurableFile.createDirectory(other, access: .shared)
            for file in files {
                try manager.copyItem(atPath: "\(folder)/\(file)", toPath: "\(other)/\(file)")
            }
        } catch {
            try? manager.removeItem(atPath: other)
            throw CommandError("file.write", "cannot write \(other): \(reason(error))")
        }
    }
}
