import API
import Chain
import CommandSupport
import Cryptography
import Terminal

/// Lists the multisigs that still accept a key which an account has replaced, each with its fix.
struct FormerKeys {
    private static let shownMax = 100

    private let account: String
    private let current: SignerSet
    private let client: Client
    private let names: NameBook

    init(
        of account: Address, now current: SignerSet, _ client: Client, _ chain: ChainInfo,
        _ names: NameBook
    ) {
        (self.account, self.current) = (chain.text(account), current)
        (self.client, self.names) = (client, names)
    }

    /// For all former keys that the node knows, as after a recovery.
    func lines() async -> [Line] {
        let found = try? await client.unverifiedList(
            Routes.formerKeys, account, limit: Self.shownMax
        ).unmarked(.advice)
        let keys = (found ?? []).flatMap(\.keys).compactMap { AccountKey(text: $0) }
        return await lines(of: (found ?? []).map(\.address.text), accepting: keys)
    }

    /// For a key rotation, which may still be in its timelock.
    func lines(replacing keys: [AccountKey]) async -> [Line] {
        var accounts: Set<String> = []
        for key in keys {
            guard
                let found = try? await client.unverifiedList(
                    Routes.keyAccounts, key.text, limit: Self.shownMax
                ).unmarked(.advice)
            else {
                return [
                    .sentence(
                        "if an old key is lost, also replace it in every multisig that uses it")
                ]
            }
            accounts.formUnion(found.filter { !$0.soleSigner }.map(\.address.text))
        }
        return await lines(of: accounts.subtracting([account]).sorted(), accepting: keys)
    }

    private func lines(of accounts: [String], accepting old: [AccountKey]) async -> [Line] {
        // Nothing says which of several keys succeeds the old one.
        let successor = current.keys.count == 1 ? current.keys.first?.key : nil
        var lines: [Line] = []
        for address in accounts {
            guard let signers = try? await client.get(Routes.account, address).authority.signers,
                old.contains(where: signers.contains)
            else { continue }
            let words = [
                "account", "authority", "--keys",
                Self.keys(of: signers, replacing: old, with: successor, names),
                "--threshold", "\(signers.threshold)", "--save",
                "keys-\(printable(address).suffix(6)).json",
            ]
            lines += [
                Line.warning(
                    "still signs for \(names.long(address)); if you know that multisig, run:",
                    label: "OLD KEY"),
                .more(NextCommand.text(words, from: [names.argument(address)])).hint,
            ]
        }
        return lines
    }

    /// The value of `--keys` in which one key takes over the weight of the old ones.
    static func keys(
        of signers: SignerSet, replacing old: [AccountKey], with new: AccountKey?, _ names: NameBook
    ) -> String {
        func text(_ name: String, _ weight: UInt64) -> String {
            weight == 1 ? name : "\(name)=\(weight)"
        }
        var (kept, weight) = ([String](), UInt64(0))
        for signer in signers.keys {
            if old.contains(signer.key) || signer.key == new {
                weight += UInt64(signer.weight)
            } else {
                kept.append(text(names.short(signer.key), UInt64(signer.weight)))
            }
        }
        return (kept + [text(new.map(names.short) ?? "NEWKEY", weight)]).joined(separator: ",")
    }
}
