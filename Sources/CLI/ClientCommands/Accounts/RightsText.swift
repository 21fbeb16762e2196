import API
import Chain
import CommandSupport
import Cryptography
import Terminal
import Texts

/// What changes rights, in rows: a person compares each key and each guardian before signing.
struct RightsText {
    let chain: ChainInfo
    let names: NameBook
    let book: AssetBook

    /// Starts with a title.
    func lines(_ action: AccountAction) -> [Line] {
        switch action {
        case .setAuthority(let custody):
            let title =
                "give these keys and guardians sole control of the account, and revoke its "
                + "session keys"
            return [.title(title)] + keys(custody.signers) + guardians(custody.guardians)
        case .stop: return [.title("cancel all pending key changes")]
        case .recover(let account, let signers):
            return [
                .title(
                    "vote as a guardian to give these keys control of an account and "
                        + "all its funds"),
                .field("account", names.long(chain.text(account))),
            ] + keys(signers) + [.field("fingerprint", "keys " + Self.mark(signers.hash))]
        case .create(let custody):
            return [.title("create an account controlled by these keys")] + keys(custody.signers)
                + guardians(custody.guardians)
        case .grant(let session):
            let sums = session.daily.map { book.text($0.amount, of: $0.asset) }
            let daily = sums.isEmpty ? "nothing" : sums.joined(separator: ", ")
            return [
                .title("grant a session key"), .field("key", names.long(session.key)),
                .field("may", session.permissions.map(\.name).joined(separator: ", ")),
                .field("until", WhenText.print(at: session.until)),
                .field("daily limit", "\(daily), including stake and fees"),
            ]
        case .revoke(let key):
            return [.title("revoke a session key"), .field("key", names.long(key))]
        case .revokeAll: return [.title("revoke every session key")]
        }
    }

    /// The chain keeps only a hash of what a guardian has voted for.
    static func mark(_ signers: Digest) -> String { String(signers.hex.prefix(8)) }

    func keys(_ signers: SignerSet, label: String = "key") -> [Line] {
        let isPlain = signers.keys.allSatisfy { $0.weight == 1 }
        let sum = signers.keys.reduce(0) { $0 + UInt64($1.weight) }
        let share = "\(isPlain ? "" : "a weight of ")\(signers.threshold) of \(sum) must sign"
        return (signers.keys.count > 1 ? [Line.field("threshold", share)] : [])
            + signers.keys.map {
                Line.field(label, names.long($0.key) + (isPlain ? "" : " = \($0.weight)"))
            }
    }

    func guardians(_ guardians: Guardians?) -> [Line] {
        guard let guardians else { return [Line.field("guardians", "none")] }
        let power =
            "\(guardians.needed) of \(guardians.accounts.count) can replace the keys after "
            + DurationText.print(guardians.delay)
        return [Line.field("guardians", power)]
            + guardians.accounts.map { .field("guardian", names.long(chain.text($0))) }
    }
}
