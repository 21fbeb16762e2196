import Codec
import Cryptography

extension ProvenKey {
    /// Proves the possession of a key.
    public init(
        _ key: borrowing SigningKey, chainID: ChainID, operatorAddress: Address
    ) {
        self.key = key.publicKey
        proof = key.sign(
            GenesisEntry.proofBytes(
                chainID: chainID, operatorAddress: operatorAddress, key: key.publicKey))
    }

    public func isValid(chainID: ChainID, operatorAddress: Address) -> Bool {
        key.isValid(
            proof,
            for: GenesisEntry.proofBytes(
                chainID: chainID, operatorAddress: operatorAddress, key: key))
    }
}

extension ValidatorProfile {
    /// What two monikers have in common that people take for the same name: capitals of ASCII and
    /// spaces tell nobody apart.
    public static func likeness(of moniker: String) -> String {
        let bytes = moniker.utf8.filter { $0 != UInt8(ascii: " ") }
        return String(
            decoding: bytes.map { (65...90).contains($0) ? $0 + 32 : $0 }, as: UTF8.self)
    }

    public enum Field: String, Sendable {
        case networkKey, endpoint, moniker, website, contact
    }

    /// The first field that is not well formed; nil if all are.
    public func brokenField(_ revision: Revision) -> Field? {
        if !networkKey.isMainSubgroupPoint { return .networkKey }
        if !isEndpoint(endpoint, revision) { return .endpoint }
        if !isPlainText(moniker, bytesMax: GenesisEntry.monikerBytesMax) { return .moniker }
        return [(Field.website, website), (.contact, contact)].first { _, text in
            !text.isEmpty && !isPlainText(text, bytesMax: ValidatorProfile.websiteBytesMax)
        }?.0
    }
}
