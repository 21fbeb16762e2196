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
