import API
import Chain
import Cryptography
import KeyTool

/// The keys of a home that a transaction needs, each opened once.
package struct OpenKeys {
    package final class Key {
        package let secret: SigningKey

        package init(_ secret: consuming SigningKey) {
            self.secret = secret
        }
    }

    private let keys: [Key]
    private let genesisHash: Digest

    /// Where the home has too few, all of its keys that count.
    init(for plan: TransactionPlan, _ builder: TransactionBuilder) throws {
        genesisHash = builder.chain.genesisHash
        let own = plan.keys.map(\.accountKey) + builder.openKeys.keys
        let needed =
            plan.parties.choose(from: own, for: plan.transaction)
            ?? plan.parties.counting(own, for: plan.transaction)
        keys = try Set(needed).sorted().compactMap { key in
            if let open = builder.openKeys[key] { return open }
            guard let name = plan.keys.first(where: { $0.accountKey == key })?.name else {
                return nil
            }
            builder.openKeys[key] = Key(
                try builder.keystore.signingKey(named: name, password: builder.options.password))
            return builder.openKeys[key]
        }
    }

    func sign(_ transaction: Transaction) -> SharedTransaction {
        var shared = SharedTransaction(genesisHash: genesisHash, transaction: transaction)
        for key in keys { shared.sign(with: key.secret) }
        return shared
    }
}

extension KeyEntry {
    package var accountKey: AccountKey { .ed25519(publicKey) }
}

extension Keystore {
    /// A damaged file of another key keeps nobody from signing.
    ///
    /// - Parameter name: stands first, where one key has several names.
    package func readableEntries(preferring name: String? = nil) throws -> [KeyEntry] {
        try ((name.map { [$0] } ?? []) + names()).compactMap { try? entry($0) }
    }
}

extension AccountJSON {
    /// Whether one of the keys is a signer or a session key of the account at this address.
    package func isSigned(by keys: [AccountKey], at address: Address) -> Bool {
        keys.contains { key in
            authority.signers?.contains(key) ?? key.isFirst(of: address)
                || (sessions ?? []).contains { $0.accountKey == key }
        }
    }
}
