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

    func lines(_ action: AccountAction) -> [String] {
        switch action {
        case .setAuthority(let custody):
            return [
                "give these keys and guardians sole control of the account, and revoke its "
                    + "session keys"
            ]
                + rows(keys(custody.signers) + guardians(custody.guardians))
        case .stop: return ["cancel all pending key changes"]
        case .recover(let account, let signers):
            return ["vote as a guardian to give these keys control of an account and all its funds"]
                + rows(
                    [("account", names.long(chain.text(account)))] + keys(signers) + [
                        ("fingerprint", "keys " + Self.mark(signers.hash))
                    ])
        case .create(let custody):
            return ["create an account controlled by these keys"]
                + rows(keys(custody.signers) + guardians(custody.guardians))
        case .grant(let session):
            let may = session.permissions.map(\.name).joined(separator: ", ")
            let sums = session.daily.map { book.text($0.amount, of: $0.asset) }
            let daily = sums.isEmpty ? "nothing" : sums.joined(separator: ", ")
            return ["grant a session key"]
                + rows([
                    ("key", names.long(session.key)), ("may", may),
                    ("until", WhenText.print(at: session.until)),
                    ("daily limit", "\(daily), including stake and fees"),
                ])
        case .revoke(let key): return ["revoke a session key"] + rows([("key", names.long(key))])
        case .revokeAll: return ["revoke every session key"]
        }
    }

    /// The chain keeps only a hash of what a guardian has voted for.
    static func mark(_ signers: Digest) -> String { String(signers.hex.prefix(8)) }

    func keys(_ signers: SignerSet) -> [(name: String, value: String)] {
        let isPlain = signers.keys.allSatisfy { $0.weight == 1 }
        let sum = signers.keys.reduce(0) { $0 + UInt64($1.weight) }
        let share = "\(isPlain ? "" : "a weight of ")\(signers.threshold) of \(sum) must sign"
        return (signers.keys.count > 1 ? [("threshold", share)] : [])
            + signers.keys.map { ("key", names.long($0.key) + (isPlain ? "" : " = \($0.weight)")) }
    }

    func guardians(_ guardians: Guardians?) -> [(name: String, value: String)] {
        guard let guardians else { return [("guardians", "none")] }
        let power =
            "\(guardians.needed) of \(guardians.accounts.count) can replace the keys after "
            + DurationText.print(guardians.delay)
        return [("guardians", power)]
            + guardians.accounts.map { ("guardian", names.long(chain.text($0))) }
    }

    private func rows(_ rows: [(name: String, value: String)]) -> [String] {
        rows.map { "  " + $0.name.padding(to: 13) + $0.value }
    }
}
