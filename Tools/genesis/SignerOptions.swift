import ArgumentParser
import Chain
import Cryptography
import KeyTool
import Terminal

/// The flags that name the signers of an account, in a genesis and on a running chain.
public struct SignerOptions: ParsableArguments {
    @Option(
        help: """
            Comma-separated key names, public keys, p256:HEX or passkey:HEX; KEY=2 sets a weight.
            """)
    public var keys: String?

    @Option(help: "The total weight that must sign; required for more than one key.")
    public var threshold: UInt32?

    public init() {}

    /// Nil if no key is named.
    public func read(_ keystore: Keystore) throws -> SignerSet? {
        guard let keys else {
            guard threshold == nil else { throw ValidationError("--threshold needs --keys") }
            return nil
        }
        let members = try keys.split(separator: ",").map { text in
            let parts = text.split(separator: "=").map { String($0).trimmingInvisible }
            guard let name = parts.first, parts.count <= 2,
                let weight = UInt32(parts.dropFirst().first ?? "1")
            else { throw ValidationError("--keys: `\(printable(String(text)))` is not KEY=WEIGHT") }
            return Signer(key: try keystore.accountKey(name), weight: weight)
        }
        guard let threshold = threshold ?? (members.count == 1 ? members[0].weight : nil) else {
            throw ValidationError("set the number of required signatures with --threshold")
        }
        let signers = SignerSet(keys: members.sorted { $0.key < $1.key }, threshold: threshold)
        guard signers.isWellFormed else {
            throw ValidationError(
                "specify 1 to \(Authority.keysMax) distinct keys with positive weights, and a "
                    + "threshold from 1 to their total weight")
        }
        return signers
    }

    public func require(_ keystore: Keystore) throws -> SignerSet {
        guard let signers = try read(keystore) else {
            throw ValidationError("list the keys with --keys")
        }
        return signers
    }
}

extension Keystore {
    /// The key that a person means: by its name here, or written out.
    public func accountKey(_ text: String) throws -> AccountKey {
        let word = text.trimmingInvisible
        if let key = AccountKey(text: word.lowercased()), key.isUsable { return key }
        let contact = try contacts.all().first { $0.name == word }
        if let key = contact?.key { return .ed25519(key) }
        let isContact = contact != nil
        guard isContact || word.utf8.count > 32 else { return try entry(word).accountKey }
        let isAddress = isContact || word.wholeMatch(of: /[a-z]+1[a-z0-9]{58}/) != nil
        throw CommandError(
            "key.invalid",
            "`\(printable(word))` is " + (isAddress ? "an account, not a key" : "not a public key"),
            hint: isAddress
                ? "its owner can get the public key with `althing keys show NAME`"
                : "copy the full key: 64 hexadecimal digits, or 66 after p256: or passkey:",
            exit: .usage)
    }
}
