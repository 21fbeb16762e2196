import ArgumentParser
import Cryptography
import Foundation
import Terminal

/// What a person signs: the tagged hash of the text, so that it never passes for a transaction, a
/// vote or a handshake.
public enum SignedMessage {
    public static func bytes(_ message: [UInt8]) -> [UInt8] {
        Digest(.message, message).bytes
    }
}

struct SignMessage: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "sign",
        abstract: "Sign a message.",
        discussion: "Example: althing keys sign bob 'I am bob'")

    @Argument(help: "The name of the key.")
    var name: String

    @Argument(help: "The message; - reads standard input.")
    var message: String

    @OptionGroup var password: PasswordOptions
    @OptionGroup var keystore: KeystoreOptions
    @OptionGroup var output: OutputOptions

    func run() throws {
        let key = try keystore.keystore().signingKey(named: name, password: password)
        let signature = key.sign(SignedMessage.bytes(try MessageText.bytes(message)))
        let address = Address(key.publicKey).text(prefix: keystore.prefix)
        let result = JSON.object([
            "address": .string(address), "publicKey": .string(key.publicKey.hex),
            "signature": .string(signature.hex),
        ])
        try output.deliver(
            result, id: signature.hex,
            fields: [
                ("address", address), ("public key", key.publicKey.hex),
                ("signature", signature.hex),
            ])
    }
}

struct VerifyMessage: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "verify",
        abstract: "Verify a message's signature; the exit code is 1 if it does not match.",
        discussion: """
            Verification needs the public key. For an address, the key must be in the keystore or \
            given with --public-key.

            Example: althing keys verify bob SIGNATURE 'I am bob'
            """)

    @Argument(help: "A public key, an address, or the name of a key.")
    var signer: String

    @Argument(help: "The signature, 128 hexadecimal digits.")
    var signature: String

    @Argument(help: "The message; - reads standard input.")
    var message: String

    @Option(help: "The public key of the address.")
    var publicKey: String?

    @OptionGroup var keystore: KeystoreOptions
    @OptionGroup var output: OutputOptions

    func run() throws {
        let key = try signerKey()
        guard let signature = Signature(hex: signature.lowercased()) else {
            throw CommandError(
                "keys.signature", "the signature is not 128 hexadecimal digits", exit: .usage)
        }
        let text = try MessageText.bytes(message)
        guard key.isValid(signature, for: SignedMessage.bytes(text)) else {
            throw CommandError(
                "keys.signature_invalid",
                "this is not a valid signature of the message by \(signer)")
        }
        let address = Address(key).text(prefix: keystore.prefix)
        try output.deliver(
            JSON.object(["address": .string(address), "valid": .bool(true)]), id: address,
            fields: [("valid", "yes"), ("address", address)])
        output.note(
            "this only verifies the key; query a node to see whether it still controls the account")
    }

    private func signerKey() throws -> PublicKey {
        if let key = PublicKey(hex: signer.lowercased()) {
            return key
        }
        let store = try keystore.keystore()
        // Keys are the same on all chains, whatever their addresses begin with.
        let prefix = (try? Bech32.decode(signer.trimmingInvisible))?.prefix
        let found = try store.account(signer, prefix: prefix ?? Address.defaultPrefix)
        if let name = found.name { return try store.publicKey(named: name) }
        return try key(of: found.address, in: store)
    }

    private func key(of address: Address, in store: Keystore) throws -> PublicKey {
        if let publicKey {
            guard let key = PublicKey(hex: publicKey.lowercased()), Address(key) == address else {
                throw CommandError(
                    "keys.public_key", "--public-key is not the key of \(signer)", exit: .usage)
            }
            return key
        }
        guard let entry = try store.list().first(where: { $0.address == address }) else {
            throw CommandError(
                "keys.not_found", "the public key of \(signer) is not in the keystore",
                hint: "pass it with --public-key", exit: .notFound)
        }
        return try store.publicKey(named: entry.name)
    }
}

enum MessageText {
    /// The text of an argument, or all of standard input for `-`.
    static func bytes(_ argument: String) throws -> [UInt8] {
        guard argument == "-" else { return Array(argument.utf8) }
        return try GivenText.bytes(fileOrInput: "-", atMost: GivenText.largeBytesMax)
    }
}
