import API
import Chain
import CommandSupport
import Cryptography
import Terminal

/// Finds keys that an account has had before. A thief may hold one, and ask to have it restored.
enum UsedKeys {
    private static let historyMax = 10_000

    /// An address proves its first key. Later ones come from the node's history.
    static func warnings(
        about new: SignerSet, for address: Address, _ account: AccountJSON,
        _ builder: TransactionBuilder
    ) async -> [String] {
        // The history also names the keys of the recovery that is under way.
        let candidates = new.keys.map(\.key).filter {
            account.authority.signers?.contains($0) != true
                && account.recovery?.authority?.signers?.contains($0) != true
        }
        let past = await keyChanges(of: builder.chain.text(address), builder.client)
        let used = candidates.filter { key in
            key.isFirst(of: address) || past.texts.contains { $0.contains(key.bytes.hex) }
        }
        guard used.isEmpty else {
            return used.map {
                "the account has had the key \($0.text) before, so a thief may hold it. "
                    + "Ask the owner for a new key"
            }
        }
        return past.isComplete
            ? [] : ["this node cannot list all of the account's former keys; accept only a new key"]
    }

    /// The JSON of the transactions and events that named keys for the account.
    private static func keyChanges(of account: String, _ client: Client) async -> (
        texts: [String], isComplete: Bool
    ) {
        guard
            let history = try? await client.unverifiedList(
                Routes.history, account, query: [("kind", "keys")], limit: historyMax
            ).unmarked(.advice)
        else { return ([], false) }
        var (texts, isComplete) = (history.map(\.json.compact), history.count < historyMax)
        for entry in history where entry.events.contains(where: { $0.changesSigners(of: account) })
        {
            guard let hash = entry.tx else { continue }
            let found = try? await client.unverified(Routes.transaction, hash).unmarked(.advice)
            if let found { texts.append(found.json.compact) } else { isComplete = false }
        }
        return (texts, isComplete)
    }
}

extension EventJSON {
    fileprivate func changesSigners(of address: String) -> Bool {
        let json = JSON(sent: self)
        let types = ["accountCreated", "authorityPlanned", "authorityChanged", "recoveryAgreed"]
        return json["account"]?.text == address && types.contains(json["type"]?.text ?? "")
    }
}
