import ArgumentParser
import Cryptography
import Foundation
import Terminal

struct ListKeys: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "list", abstract: "List the keys.",
        discussion: "Example: althing keys list")

    @OptionGroup var keystore: KeystoreOptions
    @OptionGroup var output: OutputOptions

    func run() throws {
        let prefix = keystore.prefix
        let keys = try keystore.keystore().list().map { KeyView($0, prefix: prefix) }
        output.show(
            list: keys, id: \.name,
            header: ["name", "address", "encrypted"]
        ) { [$0.name, $0.address ?? "-", $0.protection] }
    }
}

struct ShowKey: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "show", abstract: "Show a key's address and public key.",
        discussion: "Example: althing keys show bob")

    @Argument(help: "The name of the key.")
    var name: String

    @OptionGroup var keystore: KeystoreOptions
    @OptionGroup var output: OutputOptions

    func run() throws {
        let view = KeyView(try keystore.keystore().entry(name), prefix: keystore.prefix)
        try output.deliver(view, id: view.id, fields: view.fields)
    }
}

struct ExportKey: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "export",
        abstract: "Show a key's secret seed, which `keys import` reads.",
        discussion: """
            A file that receives the output becomes readable only by you.

            Example: althing keys export bob -q > bob.seed
            """)

    @Argument(help: "The name of the key.")
    var name: String

    @OptionGroup var password: PasswordOptions
    @OptionGroup var keystore: KeystoreOptions
    @OptionGroup var output: OutputOptions

    func run() throws {
        let store = try keystore.keystore()
        var view = KeyView(try store.entry(name), prefix: keystore.prefix)
        let key = try store.signingKey(named: name, password: password)
        try Console.makeOutputPrivate()
        let seed = key.withSeed(\.hex)
        view.seed = seed
        Console.note("warning: anyone who sees the seed controls the key \(name)")
        try output.deliver(view, id: seed, fields: view.fields)
    }
}

struct DeleteKey: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "delete", abstract: "Delete a key permanently.",
        discussion: "Example: althing keys delete bob --yes")

    @Argument(help: "The name of the key.")
    var name: String

    @Flag(name: .shortAndLong, help: "Skip the confirmation.")
    var yes = false

    @OptionGroup var keystore: KeystoreOptions

    func run() throws {
        let store = try keystore.keystore()
        // A damaged file may be deleted too, so the file is not read.
        guard try store.names().contains(name) else {
            _ = try store.entry(name)
            return
        }
        let isLinked = (try? store.entry(name))?.agent != nil
        try confirm(isLinked: isLinked)
        try store.delete(name)
        Console.note(
            isLinked ? "unlinked \(name); the key remains on its device" : "deleted the key \(name)"
        )
    }

    private func confirm(isLinked: Bool) throws {
        guard !yes else { return }
        guard Console.isInputTerminal else {
            throw CommandError(
                "confirm.needed",
                "deleting \(name) needs confirmation, but no terminal is available",
                hint: "confirm with --yes", exit: .refused)
        }
        guard
            Console.confirmOnLine(
                isLinked
                    ? "Unlink \(name)?"
                    : "Without its recovery phrase or a backup, \(name) is lost forever. Delete?"
            )
        else {
            throw CommandError("confirm.declined", "nothing was deleted", exit: .refused)
        }
    }
}
