import Cryptography

/// Why the ledger refuses a change of rights, or what a session key has signed.
public enum AccountRejection: Error, Hashable, Sendable {
    case signers
    case passkeysAlone
    case guardians
    case notGuardian(of: Address)
    /// A lane that began anew has led to an address that it gave before.
    case exists(Address)
    case session
    case noSession
    case sessionEnded(Timestamp)
    case notAllowed(action: String)
    case otherLane(UInt16)
    case dailyLimit(asset: AssetID, left: Amount, needed: Amount)
    case rightsChanged(signed: UInt64, current: UInt64)
    case rightsVersionMissing

    var reason: Reason {
        switch self {
        case .signers: Reason("account.signers")
        case .passkeysAlone: Reason("account.passkeys_alone")
        case .guardians: Reason("account.guardians")
        case .notGuardian(let account):
            Reason("account.not_guardian", ["account": .account(account)])
        case .exists(let account): Reason("account.exists", ["account": .account(account)])
        case .rightsChanged(let signed, let current):
            Reason(
                "account.rights_changed", ["signed": .number(signed), "current": .number(current)])
        case .rightsVersionMissing: Reason("account.rights_version_missing")
        case .session: Reason("account.session")
        case .noSession: Reason("account.no_session")
        case .sessionEnded(let time): Reason("account.session_ended", ["until": .date(time)])
        case .notAllowed(let action): Reason("account.not_allowed", ["action": .word(action)])
        case .otherLane(let lane): Reason("account.not_allowed", ["lane": .number(UInt64(lane))])
        case .dailyLimit(let asset, let left, let needed):
            Reason(
                "account.daily_limit",
                ["left": .amount(left, of: asset), "needed": .amount(needed, of: asset)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .dailyLimit: true
        case .signers, .passkeysAlone, .guardians, .notGuardian, .exists, .session, .noSession,
            .sessionEnded, .notAllowed, .otherLane, .rightsChanged, .rightsVersionMissing:
            false
        }
    }
}
