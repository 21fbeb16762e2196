import API
import AlthingClient
import Chain
import Cryptography
import KeyTool
import Terminal

/// The keys of a home that a transaction needs, each opened once.
package struct OpenKeys {

    private let keys: [any TransactionSigner]
    private let genesisHash: Digest

    /// Where the home has too few, all of its keys that count.
    init(for plan: TransactionPlan, _ builder: TransactionBuilder) throws {
        genesisHash = builder.chain.genesisHash
        let (parties, transaction) = (plan.parties, plan.transaction)
        let counting = parties.counting(plan.keys.map(\.accountKey), for: transaction)
        // Only agents whose keys count are asked.
        let available = plan.keys.filter {
            $0.agent == nil
                || (counting.contains($0.accountKey) || $0.accountKey == parties.session)
                    && $0.isAvailable
        }
        let open = Array(builder.openKeys.keys)
        // Key files come first, because an agent still lists an unplugged device. If an absent
        // device is needed to send, its own error is reported.
        let choices =
            [available.filter { $0.agent == nil }, available]
            + (builder.options.save == nil ? [plan.keys] : [])
        let needed =
            choices.lazy.compactMap {
                parties.choose(from: $0.map(\.accountKey) + open, for: transaction)
            }.first
            ?? parties.counting(available.map(\.accountKey) + open, for: transaction)
        keys = try Set(needed).sorted().compactMap { key in
            if let open = builder.openKeys[key] { return open }
            guard let entry = (available + plan.keys).first(where: { $0.accountKey == key }) else {
                return nil
            }
            builder.openKeys[key] = try builder.keystore.signer(entry, builder.options.password)
            return builder.openKeys[key]
        }
    }

    func sign(_ transaction: Transaction) async throws -> SharedTransaction {
        var shared = SharedTransaction(genesisHash: genesisHash, transaction: transaction)
        for key in keys { try await shared.sign(with: key) }
        return shared
    }
}

private struct AgentSigner: TransactionSigner {
    let key: AccountKey
    let agent: SSHAgent

    func signature(for signBytes: [UInt8]) throws -> TransactionSignature {
        try agent.sign(signBytes, with: key)
    }
}

extension Keystore {
    package func signer(_ entry: KeyEntry, _ password: PasswordOptions) throws
        -> any TransactionSigner
    {
        guard let socket = entry.agent else {
            return SoftwareSigner(try signingKey(named: entry.name, password: password))
        }
        return AgentSigner(key: entry.accountKey, agent: SSHAgent(socket: socket))
    }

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
