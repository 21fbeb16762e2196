import Chain
import Cryptography

/// An account that lists a key as a signer. Anybody can list any key, so this proves no ownership.
public struct KeyAccountJSON: Codable, Sendable {
    public let address: AddressJSON
    /// Whether the key signs only once a planned change or a recovery takes effect.
    public let pending: Bool
    /// Whether it is the only key in that signer set.
    public let soleSigner: Bool

    /// Nil if the rights do not list the key.
    public init?(_ account: Address, _ rights: Rights, key: AccountKey, _ chain: ChainDescription) {
        guard let signers = rights.signerSets.first(where: { $0.contains(key) }) else { return nil }
        address = chain.text(account)
        pending = signers != rights.custody.signers
        soleSigner = signers.keys.count == 1
    }
}

/// A multisig that still accepts a key which another account has replaced.
public struct FormerKeyJSON: Codable, Sendable {
    /// Anybody can list any key, so the key's owner may not know this account.
    public let address: AddressJSON
    /// Each is `HEX`, `p256:HEX` or `passkey:HEX`.
    public let keys: [String]

    package init(_ account: Address, keys: [AccountKey], _ chain: ChainDescription) {
        (address, self.keys) = (chain.text(account), keys.map(\.text))
    }
}
