import API
import Chain
import Cryptography
import Terminal

/// Who has to sign a transaction, as a node says.
package struct Parties {
    /// Nil where the chain knows no key: the account belongs to the one that it is the hash of.
    var sender: SignerSet?
    var payer: SignerSet?
    /// The session key that signs in place of the sender's signers.
    var session: AccountKey?

    /// The sets of keys that must sign; nil for an account whose first key is not among these.
    func sets(of transaction: Transaction, among keys: [AccountKey]) -> [SignerSet?] {
        func first(of account: Address) -> SignerSet? {
            keys.first { $0.isFirst(of: account) }.map { SignerSet($0) }
        }
        let own = sender ?? first(of: transaction.sender)
        let isDelegated = own?.isReached(by: keys) != true && session.map(keys.contains) == true
        return [isDelegated ? session.map { SignerSet($0) } : own]
            + (transaction.otherPayer.map { [payer ?? first(of: $0)] } ?? [])
            + transaction.newSigners
    }

    /// Whether one of the keys is among the sender's own signers.
    func hasOwnKey(among keys: [AccountKey], for transaction: Transaction) -> Bool {
        keys.contains { sender?.contains($0) ?? $0.isFirst(of: transaction.sender) }
    }

    /// The session that lets one of the keys sign, unless the sender's own signers suffice.
    func session(among sessions: [SessionJSON], _ keys: [AccountKey], for transaction: Transaction)
        -> SessionJSON?
    {
        guard !(sender?.isReached(by: keys) ?? hasOwnKey(among: keys, for: transaction)) else {
            return nil
        }
        return sessions.first {
            $0.accountKey.map(keys.contains) == true && $0.permits(transaction)
        }
    }

    /// Those of the keys that the transaction carries; nil if they are too few.
    func choose(from keys: [AccountKey], for transaction: Transaction) -> [AccountKey]? {
        let sets = sets(of: transaction, among: keys)
        return sets.contains(nil) ? nil : SignerSet.choose(from: keys, for: sets.compactMap(\.self))
    }

    /// Those of the keys that count for anybody.
    package func counting(_ keys: [AccountKey], for transaction: Transaction) -> [AccountKey] {
        let sets = sets(of: transaction, among: keys).compactMap(\.self)
        return keys.filter { key in sets.contains { $0.contains(key) } }
    }

    /// Who else has to sign, a line for each party.
    package func missing(
        beside keys: [AccountKey], for transaction: Transaction, _ names: NameBook
    ) -> [String] {
        let roles = ["the account"] + (transaction.otherPayer == nil ? [] : ["the fee payer"])
        return sets(of: transaction, among: keys).enumerated().compactMap { index, set in
            let role = index < roles.count ? roles[index] : "the new keys"
            guard let set else { return "for \(role): its own key" }
            guard !set.isReached(by: keys) else { return nil }
            let signed = set.keys.filter { keys.contains($0.key) }
            // A node may name a threshold of 0, which no keys reach.
            let weight = signed.reduce(0) { $0 + UInt64($1.weight) }
            let lack = UInt64(set.threshold) - min(weight, UInt64(set.threshold))
            let open = set.keys.filter { !keys.contains($0.key) }
            let isPlain = open.allSatisfy { $0.weight == 1 }
            let list = open.map { names.short($0.key) + (isPlain ? "" : " (\($0.weight))") }
            let count = open.count == 1 ? "" : "\(isPlain ? "" : "a weight of ")\(lack) of "
            return "for \(role): \(count)\(list.joined(separator: ", "))"
        }
    }
}

extension Parties {
    /// Asks a node about a transaction that is made already.
    init(of transaction: Transaction, _ client: Client, _ chain: ChainInfo) async throws {
        let account = try await client.get(Routes.account, chain.text(transaction.sender))
        sender = account.authority.signers
        session = account.sessions?.first { $0.lane == transaction.lane }?.accountKey
        guard let other = transaction.otherPayer else { return }
        payer = try await client.get(Routes.account, chain.text(other)).authority.signers
    }
}

extension SessionJSON {
    func permits(_ transaction: Transaction) -> Bool {
        transaction.actions.allSatisfy { may.map(\.value).contains($0.permission) }
    }
}
