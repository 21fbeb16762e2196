import ArgumentParser
import Chain
import Cryptography
import Terminal

/// `althing keys`: the keys of accounts and what is signed with them outside of transactions.
public struct KeysCommand: ParsableCommand {
    public static let configuration = CommandConfiguration(
        commandName: "keys",
        abstract: "Create, import and manage keys.",
        subcommands: [
            NewKey.self, ImportKey.self, LinkKey.self, ListKeys.self, ShowKey.self, ExportKey.self,
            DeleteKey.self, SignMessage.self, VerifyMessage.self,
        ])

    public init() {}
}

/// A key as JSON shows it: scripts rely on these names.
struct KeyView: JSONConvertible {
    let name: String
    /// Nil for a P-256 key.
    let address: String?
    let agent: String?
    let publicKey: String
    let encrypted: Bool
    /// Only when the key is made.
    var mnemonic: String?
    /// Only when the key is exported.
    var seed: String?

    /// - Parameter prefix: of the chain's addresses.
    init(_ entry: KeyEntry, prefix: String) {
        name = entry.name
        address = entry.address?.text(prefix: prefix)
        agent = entry.agent
        publicKey = entry.accountKey.text
        encrypted = entry.isEncrypted
    }

    var id: String { address ?? publicKey }
    var protection: String { agent != nil ? "in an agent" : encrypted ? "yes" : "no" }

    var json: JSON {
        .object([
            "address": address.map(JSON.string) ?? .null, "agent": agent.map(JSON.string),
            "encrypted": .bool(encrypted),
            "mnemonic": mnemonic.map(JSON.string), "name": .string(name),
            "publicKey": .string(publicKey), "seed": seed.map(JSON.string),
        ])
    }

    var fields: [(name: String, value: String)] {
        [
            ("name", name), ("address", address ?? "-"), ("public key", publicKey),
            agent.map { ("agent", $0) } ?? ("encrypted", protection),
        ] + (seed.map { [("seed", $0)] } ?? [])
    }
}
