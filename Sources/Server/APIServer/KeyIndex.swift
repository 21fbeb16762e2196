import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree

/// Finds accounts by signer key.
///
/// The first query builds it from the state, so it is complete on pruned and state-synced nodes.
/// Later queries add the accounts that recent blocks changed, or rebuild it after a long gap.
actor KeyIndex {
    /// May also hold former signers until the next rebuild.
    private var accounts: [AccountKey: Set<Address>] = [:]
    /// The listed keys, by the address that each derives.
    private var firstKeys: [Address: AccountKey] = [:]
    private var height: Height?

    /// The accounts that may list the key, ascending.
    ///
    /// - Parameter state: at least as new as `head`.
    func candidates(
        for key: AccountKey, at head: Height, over state: any StateReader & Sendable,
        _ feed: FinalityFeed
    ) -> [Address] {
        update(to: head, over: state, feed)
        WorkMeter.charge(accounts[key]?.count ?? 0, .scannedItem)
        return accounts[key]?.sorted() ?? []
    }

    /// An account's original key, if any account lists it. The account's own record forgets it.
    func firstKey(
        of account: Address, at head: Height, over state: any StateReader & Sendable,
        _ feed: FinalityFeed
    ) -> AccountKey? {
        update(to: head, over: state, feed)
        return firstKeys[account]
    }

    private func update(to head: Height, over state: some StateReader, _ feed: FinalityFeed) {
        guard height.map({ $0 < head }) ?? true else { return }
        defer { self.height = head }
        guard let height, let blocks = feed.recent(height.advanced(by: 1)...head) else {
            (accounts, firstKeys) = ([:], [:])
            return Queries.forEachRights(over: state, add)
        }
        for block in blocks {
            for case .account(let event) in block.receipts.flatMap(\.events) + block.events {
                guard let rights = Queries.rights(of: event.account, over: state) else { continue }
                add(event.account, rights)
            }
        }
    }

    private func add(_ account: Address, _ rights: Rights) {
        for signer in rights.signerSets.flatMap(\.keys) {
            accounts[signer.key, default: []].insert(account)
            if let key = signer.key.ed25519 { firstKeys[Address(key)] = signer.key }
        }
    }
}
