import ArgumentParser
import Cryptography
import Terminal

/// `althing keys`: the keys of accounts and what is signed with them outside of transactions.
public struct KeysCommand: ParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "keys",
        abstract: "Create, import and manage keys.",
        subcommands: [
            NewKey.self, ImportKey.self, ListKeys.self, ShowKey.self, ExportKey.self,
            DeleteKey.self, SignMessage.self, VerifyMessage.self,
        ])

    public init() {}
}

/// A key as JSON shows it: scripts rely on these names.
struct KeyView: JSONConvertible {
    let name: String
    let address: String
    let publicKey: String
    let encrypted: Bool
    /// Only when the key is made.
    var mnemonic: String?
    /// Only when the key is exported.
    var seed: String?

    /// - Parameter prefix: of the chain's addresses.
    init(_ entry: KeyEntry, prefix: String) {
        name = entry.name
        address = entry.address.text(prefix: prefix)
        publicKey = entry.publicKey.hex
        encrypted = entry.isEncrypted
    }

    var json: JSON {
        .object([
            "address": .string(address), "encrypted": .bool(encrypted),
            "mnemonic": mnemonic.map(JSON.string), "name": .string(name),
            "publicKey": .string(publicKey), "seed": seed.map(JSON.string),
        ])
    }

    var fields: [(name: String, value: String)] {
        [
            ("name", name), ("address", address), ("public key", publicKey),
            ("encrypted", encrypted ? "yes" : "no"),
        ] + (seed.map { [("seed", $0)] } ?? [])
    }
}
