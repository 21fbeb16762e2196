import Chain
import Cryptography
import Texts

/// What an account asks for about who may act for it, or for another one.
public enum RightsActionJSON: Codable, Sendable {
    case setAuthority(
        keys: [WeightedKeyJSON], threshold: UInt32, guardians: Nullable<GuardiansJSON>)
    case stopChange
    case recoverAccount(account: AddressJSON, keys: [WeightedKeyJSON], threshold: UInt32)
    case createAccount(
        keys: [WeightedKeyJSON], threshold: UInt32, guardians: Nullable<GuardiansJSON>)
    case grantSession(
        key: BytesJSON, kind: Name<AccountKey.Kind>?, may: [Name<Session.Permission>],
        untilMs: Timestamp, lane: UInt16, daily: [DailySumJSON])
    case revokeSession(key: BytesJSON, kind: Name<AccountKey.Kind>?)
    case revokeAllSessions

    enum CodingKeys: String, CodingKey, CaseIterable {
        case setAuthority, stopChange, recoverAccount, createAccount, grantSession, revokeSession
        case revokeAllSessions
    }

    init(_ action: AccountAction, _ chain: ChainDescription) {
        switch action {
        case .setAuthority(let custody):
            self = .setAuthority(
                keys: custody.signers.json, threshold: custody.signers.threshold,
                guardians: Nullable(custody.guardians.map { GuardiansJSON($0, chain) }))
        case .stop: self = .stopChange
        case .revokeAll: self = .revokeAllSessions
        case .recover(let account, let signers):
            self = .recoverAccount(
                account: chain.text(account), keys: signers.json, threshold: signers.threshold)
        case .create(let custody):
            self = .createAccount(
                keys: custody.signers.json, threshold: custody.signers.threshold,
                guardians: Nullable(custody.guardians.map { GuardiansJSON($0, chain) }))
        case .grant(let session):
            self = .grantSession(
                key: BytesJSON(session.key.bytes), kind: Name(session.key.kind),
                may: session.permissions.map { Name($0) }, untilMs: session.until,
                lane: session.lane,
                daily: session.daily.map { DailySumJSON(asset: $0.asset, amount: $0.amount) })
        case .revoke(let key):
            self = .revokeSession(key: BytesJSON(key.bytes), kind: Name(key.kind))
        }
    }

    func value(_ chain: ChainDescription) throws(IntentProblem) -> AccountAction {
        switch self {
        case .setAuthority(let keys, let threshold, let guardians):
            .setAuthority(try Custody(keys, threshold, guardians, chain))
        case .stopChange: .stop
        case .revokeAllSessions: .revokeAll
        case .recoverAccount(let account, let keys, let threshold):
            .recover(try chain.address(account, "account"), try SignerSet(json: keys, threshold))
        case .createAccount(let keys, let threshold, let guardians):
            .create(try Custody(keys, threshold, guardians, chain))
        case .grantSession(let key, let kind, let may, let until, let lane, let daily):
            .grant(
                Session(
                    key: try AccountKey(key, kind, at: "key"),
                    may: try may.reading("may") { name throws(IntentProblem) in try name.known("")
                    },
                    until: until, lane: lane,
                    daily: daily.map { AssetBalance(asset: $0.asset, amount: $0.amount) }))
        case .revokeSession(let key, let kind): .revoke(try AccountKey(key, kind, at: "key"))
        }
    }
}

/// What a session key may let leave the account in a day, of one asset.
public struct DailySumJSON: Codable, Sendable {
    public let asset: AssetID
    public let amount: Amount
}

extension Custody {
    fileprivate init(
        _ keys: [WeightedKeyJSON], _ threshold: UInt32, _ guardians: Nullable<GuardiansJSON>,
        _ chain: ChainDescription
    ) throws(IntentProblem) {
        self.init(
            try SignerSet(json: keys, threshold),
            guardians: try guardians.wrappedValue?.value(chain))
    }
}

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
