import Chain
import Cryptography
import Texts

extension ActionSentences {
    func sentence(_ action: RightsActionJSON) -> String {
        switch action {
        case .setAuthority(let keys, let threshold, let guardians):
            "Give control of the account and all its funds to \(signers(keys, threshold)), and "
                + "revoke its session keys. " + guarding(guardians)
        case .stopChange: "Cancel all pending key changes."
        case .revokeAllSessions: "Revoke every session key."
        case .recoverAccount(let owner, let keys, let threshold):
            "Vote as a guardian to give control of \(account(owner)) and all its funds to "
                + "\(signers(keys, threshold))."
        case .createAccount(let keys, let threshold, let guardians):
            "Create an account controlled by \(signers(keys, threshold)). " + guarding(guardians)
        case .grantSession(let bytes, let kind, let may, let until, let lane, let daily):
            "Let the key \(key(bytes, kind)) \(may.map(\.text).joined(separator: ", ")) "
                + "for the account until \(time(TimeJSON(until))), in lane \(lane). "
                + (daily.isEmpty
                    ? "It cannot spend anything, including fees."
                    : "Daily spending limit, including fees and stake: "
                        + daily.map { amount($0.amount, $0.asset) }.joined(separator: ", ") + ".")
        case .revokeSession(let bytes, let kind): "Revoke the session key \(key(bytes, kind))."
        }
    }

    private func key(_ bytes: BytesJSON, _ kind: Name<AccountKey.Kind>?) -> String {
        (try? AccountKey(bytes, kind, at: "")).map(key) ?? "of an unknown kind"
    }

    private func signers(_ keys: [WeightedKeyJSON], _ threshold: UInt32) -> String {
        guard keys.map(\.weight) != [1] || threshold != 1 else {
            return keys.map { "the key \(key($0.publicKey, $0.kind)) alone" }.joined()
        }
        let isPlain = keys.allSatisfy { $0.weight == 1 }
        let list = keys.map { key($0.publicKey, $0.kind) + (isPlain ? "" : " with \($0.weight)") }
        return "these keys, of which \(isPlain ? "" : "a weight of ")\(threshold) must sign: "
            + list.joined(separator: ", ")
    }

    private func guarding(_ guardians: Nullable<GuardiansJSON>) -> String {
        guard let guardians = guardians.wrappedValue else { return "It has no guardians." }
        return "\(guardians.needed) of these guardians can replace its keys after "
            + "\(DurationText.print(guardians.delayMs.value)): "
            + guardians.accounts.map(account).joined(separator: ", ") + "."
    }
}
