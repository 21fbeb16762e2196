import API
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Terminal

/// Leads from a restored key back to the accounts that it signs for.
enum KeyAccounts {
    private static let shownMax = 1_000

    /// Notes each account that lists one of the keys, except those that are already shown.
    static func note(
        _ keys: [KeyEntry], except shown: [String], _ client: Client, _ names: NameBook
    ) async {
        var isAnyUnnamed = false
        for key in keys {
            let found = try? await client.unverifiedList(
                Routes.keyAccounts, key.accountKey.text, limit: shownMax
            ).unmarked(.advice)
            for account in found ?? [] where !shown.contains(account.address.text) {
                let name = names.long(account.address.text)
                isAnyUnnamed = isAnyUnnamed || name == account.address.text
                Console.note(
                    "the key \(key.name) \(account.pending ? "will sign" : "signs") for \(name)"
                        + (account.soleSigner ? "" : ", which also has other signers"))
            }
        }
        guard isAnyUnnamed else { return }
        Console.note(
            "Anybody can add your key to an account that they control. Check it with `account show "
                + "ADDRESS`, then name it for --from with `contacts add NAME ADDRESS`.")
    }
}
