import Chain
import Cryptography
import StateTree

/// How the signers and the guardians of an account change
/// (<doc:Accounts#Key-rotation-and-recovery>).
///
/// Without guardians a change counts at once. With them it counts at once only if both sides want
/// it; what one side wants waits for the delay, and the signers can stop it. So the key wins
/// against the guardians, and with their help the owner wins against a thief who has a copy of it.
enum Custodies {
    /// Accounts that one block looks at.
    static let sweptPerBlockMax = 64

    static func perform(
        _ action: AccountAction, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        switch action {
        case .setAuthority(let custody):
            try set(custody, context, in: &state)
            countChange(of: context.sender, isGuarded: context.isGuarded, context.block, in: &state)
        case .stop: stop(context.sender, in: &state)
        case .recover(let account, let signers):
            try vote(for: signers, of: account, context, in: &state)
        case .create(let custody): try create(custody, context, in: &state)
        case .grant(let session):
            // Granting a key again may narrow it, which an older grant must not undo.
            if state.contains(.session(context.sender, session.key)) {
                countChange(of: context.sender, isGuarded: false, context.block, in: &state)
            }
            try Sessions.grant(session, context, in: &state)
        case .revoke(let key):
            try Sessions.revoke(key, of: context.sender, in: &state)
            countChange(of: context.sender, isGuarded: false, context.block, in: &state)
        case .revokeAll:
            try Sessions.revokeAll(of: context.sender, in: &state)
            countChange(of: context.sender, isGuarded: false, context.block, in: &state)
        }
    }

    /// Gives an account its custody, and drops all that was on its way.
    static func begin(_ custody: Custody, of account: Address, in state: inout State) {
        let sequence = state.read(.account(account), as: Account.self)?.sequence ?? 0
        state.write(.account(account), Account(sequence: sequence, authority: .rights))
        var rights = Rights(custody)
        if let old: Rights = state.read(.rights(account)) {
            (rights.version, rights.isGuarded) = (old.version, old.isGuarded)
        }
        write(rights, of: account, in: &state)
    }

    /// Rejects a change of rights that was signed before the latest one, which it could undo.
    ///
    /// Accepting the guardians' signers needs no version. Otherwise a thief with a copy of the key
    /// could keep invalidating the owner's transaction by planning changes.
    static func checkVersion(of transaction: Transaction, in state: State) throws(Rejection) {
        let changes = transaction.actions.filter(\.changesRights)
        guard transaction.rightsVersion != nil || !changes.isEmpty else { return }
        let rights: Rights? = state.read(.rights(transaction.sender))
        if changes.count == 1, case .account(.setAuthority(let custody)) = changes[0],
            rights?.isAgreed(custody) == true
        {
            return
        }
        let current = rights?.version ?? 0
        if let signed = transaction.rightsVersion {
            if signed != current {
                throw .account(.rightsChanged(signed: signed, current: current))
            }
        } else if rights?.isGuarded == true {
            throw .account(.rightsVersionMissing)
        }
    }

    /// Lets what is due take effect, the oldest first. Each account that is looked at leaves the
    /// line, or goes back into it with a later step.
    static func sweep(_ state: inout State, at block: BlockContext) {
        for _ in 0..<sweptPerBlockMax {
            guard let entry = state.firstEntry(in: .rightsDue) else { return }
            // Module, kind and time come before the address.
            let account = Address(Array(entry.key.suffix(32)))
            guard var rights: Rights = state.read(.rights(account)), let due = rights.due else {
                return state.violate("an account in line has a change on its way: \(account)")
            }
            guard due <= block.now else { return }
            // Of two at one moment the signers' change is first.
            if let plan = rights.planned, plan.at == due {
                change(to: plan.custody, of: account, from: rights, in: &state)
            } else if let agreed = rights.agreed, !agreed.isStopped {
                let custody = Custody(agreed.signers, guardians: rights.custody.guardians)
                change(to: custody, of: account, from: rights, in: &state)
            } else {
                rights.agreed = nil
                write(rights, of: account, in: &state)
                continue
            }
            countChange(of: account, isGuarded: false, block, in: &state)
        }
    }

    // MARK: Actions

    private static func set(
        _ custody: Custody, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let account = context.sender
        let old: Rights? = state.read(.rights(account))
        // A guardian whose address has become a contract must not keep the others from helping.
        let isKept = custody.guardians != nil && custody.guardians == old?.custody.guardians
        try isKept
            ? check(custody.signers, in: &state)
            : check(custody, of: account, context.rules, in: &state)
        // Replacing a single key stays free: a thief may have emptied the account.
        if !custody.isSingleKey, old?.custody.isSingleKey ?? true {
            try RecordDeposits.chargeCustody(of: account, context, in: &state)
        }
        guard var rights = old, let guardians = rights.custody.guardians,
            !rights.isAgreed(custody)
        else { return change(to: custody, of: account, from: old, in: &state) }
        let time = context.block.now.advanced(by: guardians.delay)
        rights.planned = Rights.Plan(custody, at: time)
        write(rights, of: account, in: &state)
        tell(.planned(at: time), of: account, to: [guardians, custody.guardians], in: &state)
    }

    /// It succeeds where there is nothing to stop, so that wallets can send it before each change.
    private static func stop(_ account: Address, in state: inout State) {
        guard var rights: Rights = state.read(.rights(account)),
            rights.planned != nil || rights.agreed?.isStopped == false
        else { return }
        let told = [rights.custody.guardians, rights.planned?.custody.guardians]
        rights.planned = nil
        rights.agreed?.isStopped = true
        write(rights, of: account, in: &state)
        tell(.stopped, of: account, to: told, in: &state)
    }

    private static func vote(
        for signers: SignerSet, of account: Address, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        guard var rights: Rights = state.read(.rights(account)),
            let guardians = rights.custody.guardians, guardians.accounts.contains(context.sender)
        else { throw .account(.notGuardian(of: account)) }
        try check(signers, in: &state)
        let (now, hash) = (context.block.now, signers.hash)
        let end = now.advanced(by: guardians.delay)
        rights.votes.removeAll { $0.until <= now || $0.guardian == context.sender }
        rights.votes.append(Rights.Vote(guardian: context.sender, signers: hash, until: end))
        rights.votes.sort { $0.guardian < $1.guardian }
        tell(.voted(guardian: context.sender), of: account, to: [guardians], in: &state)
        if rights.votes.count(where: { $0.signers == hash }) >= guardians.needed {
            // The votes are used up: after a stop, no guardian renews the agreement alone.
            rights.votes.removeAll { $0.signers == hash }
            // Who votes again for what is on its way does not make the owner wait longer.
            if rights.agreed?.signers != signers || rights.agreed?.isStopped == true {
                rights.agreed = Rights.Agreement(signers, at: end)
                tell(.agreed(at: end), of: account, to: [guardians], in: &state)
            }
        }
        write(rights, of: account, in: &state)
    }

    private static func create(
        _ custody: Custody, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let account = context.place.address(of: context.sender)
        // A lane that has expired begins at 0 again; its owner must not get the group's account.
        guard !state.contains(.account(account)) else { throw .account(.exists(account)) }
        try check(custody, of: account, context.rules, in: &state)
        try RecordDeposits.chargeCustody(of: account, context, in: &state)
        begin(custody, of: account, in: &state)
        tell(.created(by: context.sender), of: account, to: [custody.guardians], in: &state)
    }

    // MARK: Checks

    private static func check(
        _ custody: Custody, of account: Address, _ rules: Rules, in state: inout State
    ) throws(Rejection) {
        try check(custody.signers, in: &state)
        guard !custody.hasPasskeysAlone else { throw .account(.passkeysAlone) }
        guard let guardians = custody.guardians else { return }
        guard guardians.isWellFormed(for: account, on: rules.parameters.rulesKind),
            guardians.accounts.allSatisfy({ canSign($0, in: state) })
        else { throw .account(.guardians) }
    }

    private static func check(_ signers: SignerSet, in state: inout State) throws(Rejection) {
        guard signers.isWellFormed else { throw .account(.signers) }
        for signer in signers.keys where try !isOnCurve(signer.key, in: &state) {
            throw .account(.signers)
        }
    }

    /// An Ed25519 key that is no point is let through: it signs nothing, and the check is dear.
    static func isOnCurve(_ key: AccountKey, in state: inout State) throws(Rejection) -> Bool {
        guard let point = key.point else { return true }
        try state.work(GasSchedule.p256Point)
        return point.isPoint
    }

    static func canSign(_ account: Address, in state: State) -> Bool {
        if case .module = state.read(.account(account), as: Account.self)?.authority {
            return false
        }
        return account != ModuleAccounts.deposits
    }

    // MARK: Records

    /// Session keys end with it: a thief may have granted them.
    private static func change(
        to custody: Custody, of account: Address, from old: Rights?, in state: inout State
    ) {
        begin(custody, of: account, in: &state)
        Sessions.endAll(of: account, in: &state)
        tell(.changed, of: account, to: [old?.custody.guardians, custody.guardians], in: &state)
    }

    private static func countChange(
        of account: Address, isGuarded: Bool, _ block: BlockContext, in state: inout State
    ) {
        guard block.revision.checksPreconditions, var rights: Rights = state.read(.rights(account))
        else { return }
        rights.version += 1
        if isGuarded { rights.isGuarded = true }
        write(rights, of: account, in: &state)
    }

    /// Keeps the account's one place in the line of what is due.
    private static func write(_ rights: Rights, of account: Address, in state: inout State) {
        let before = state.read(.rights(account), as: Rights.self)?.due
        if before != rights.due {
            if let before { state.remove(.rightsDue(before, account)) }
            if let due = rights.due { state.write(.rightsDue(due, account), Presence()) }
        }
        state.write(.rights(account), rights)
    }

    private static func tell(
        _ step: AccountEvent.Step, of account: Address, to guardians: [Guardians?],
        in state: inout State
    ) {
        let all = Set(guardians.flatMap { $0?.accounts ?? [] }).sorted()
        state.emit(.account(AccountEvent(step, of: account, guardians: all)))
    }
}

extension Custody {
    fileprivate var isSingleKey: Bool { signers.keys.count == 1 && guardians == nil }
}
