import API
import Chain
import Codec
import Cryptography
import Foundation
import HomeDirectory
import Host
import Ledger
import Storage
import Synchronization

/// Finds the validator that a node serves, and remembers it in the home directory, so that a node
/// without its keys or its signer does not pass for a healthy follower.
final class ValidatorIdentity: Sendable {
    private let home: HomeFolder
    private let networkKey: PublicKey
    private let remembered: Mutex<PublicKey?>

    /// - Parameter networkKey: the home's own, even if a signer supplies another.
    init(_ home: HomeFolder, networkKey: PublicKey) {
        let text = (try? String(contentsOfFile: home.validator, encoding: .utf8)) ?? ""
        (self.home, self.networkKey) = (home, networkKey)
        remembered = Mutex(PublicKey(hex: text.filter(\.isHexDigit)))
    }

    /// Even a retired key identifies a validator.
    func record(_ parts: AccessParts, over state: Snapshot) -> ValidatorRecord? {
        let keys = parts.signing.publicKeys + parts.signing.unusedKeys
        return keys.lazy.compactMap { Queries.validator(key: $0, over: state) }.first
            ?? Queries.validator(networkKey: parts.epochs.networkKey, over: state)
            ?? Queries.validator(networkKey: networkKey, over: state)
            ?? remembered.withLock { $0 }.flatMap { Queries.validator(key: $0, over: state) }
    }

    /// Retried with the next call if the write fails.
    func remember(_ key: PublicKey) {
        guard remembered.withLock({ $0 != key }),
            (try? HomeEntry.validator.replace(in: home.path, with: Array("\(key.hex)\n".utf8)))
                != nil
        else { return }
        remembered.withLock { $0 = key }
    }

    /// For a node that has none of the validator's keys.
    var advice: String {
        "Restore the keys, pair the node again with `signer connect`, or register new keys with "
            + "`validator rotate-key`. If this node no longer serves that validator, delete "
            + "\(home.validator) and restart."
    }

    /// For a node that uses neither a signer nor a registered key.
    var lostSigner: HealthJSON.Issue? {
        guard access(home.signerClientKey, F_OK) == 0 else { return nil }
        return .init(
            .keyMissing, "This node is paired with a remote signer, but signer.remote is not set.",
            advice:
                "Stop the node and run `althing signer connect SIGNER-ADDRESS --node-home HOME`. "
                + "To make it a follower, delete \(home.signerClientKey) and \(home.validator).")
    }
}
