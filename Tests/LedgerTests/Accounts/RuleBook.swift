import Chain
import Cryptography

/// The rules of an account, written a second time: the book keeps all that was done, and reads it
/// anew for each question. It shares no function with the ledger.
struct RuleBook {
    /// A rule that the book can be told to get wrong, to see that the comparison notices it.
    enum Flaw: CaseIterable {
        case thresholdIsOneLess, weightsAreOne, surplusKeysSign, anyOrderSigns, payerNeedNotSign
        case newKeysNeedNotSign, twoChangesAtOnce, passkeysStandAlone, halfOfGuardiansSuffices
        case guardsItself, changesWithoutDelay, agreementTakesNoDelay, anyAgreementIsAtOnce
        case agreementChangesGuardians, stopEndsAgreement, stopKeepsPlan, stopKeepsAgreement
        case strangersVote, oneGuardianSuffices, votesLastForEver, votesAreForAnyKeys
        case votesAreNotUsedUp, revoteProlongs, guardiansGoFirst, changeKeepsPlan, dueIsExclusive
        case changeKeepsSessions, sessionsNeverEnd, sessionsUseAnyLane, sessionsDoAnything
        case sessionsPayForOthers, signersAreSessions, sessionsShareLanes, revokingKeepsKeys
        case feesAreFree, failedFeesAreFree, othersFeesCount, stakeIsFree, daysNeverEnd
        case grantResetsDay, onlyFirstActionCounts, highestFeeNeedNotFit
    }

    enum Verdict: Equatable {
        case ok, failed, refused
    }

    /// A transaction that is in a block.
    private struct Deed {
        let time: UInt64
        let transaction: Transaction
        let session: AccountKey?
        let isDone: Bool
        let fee: UInt64
    }

    /// What follows from the past.
    struct Standing: Equatable {
        struct Pending: Equatable {
            var custody: Custody
            var at: UInt64
            var isStopped = false
        }

        struct Grant: Equatable {
            var session: Session
            /// The place in the past from which on it has been granted without a break.
            var since: Int
        }

        struct Vote: Equatable {
            let guardian: Address
            let signers: SignerSet
            let time: UInt64
        }

        var custody = Custody(SignerSet(AccountWorld.first))
        var planned: Pending?
        var agreed: Pending?
        var votes: [Vote] = []
        var grants: [Grant] = []
    }

    private static let account = AccountWorld.account

    let flaw: Flaw?
    private var past: [Deed] = []

    init(flaw: Flaw? = nil) {
        self.flaw = flaw
    }

    // MARK: Questions

    func standing(at time: UInt64) -> Standing {
        var standing = Standing()
        for (place, deed) in past.enumerated() where deed.isDone {
            pass(to: deed.time, in: &standing)
            for case .account(let action) in deed.transaction.actions {
                _ = apply(action, of: deed.transaction.sender, deed.time, place, to: &standing)
            }
        }
        pass(to: time, in: &standing)
        return standing
    }

    /// What a session key may still let leave today, of the native asset.
    func left(_ grant: Standing.Grant, at time: UInt64) -> UInt64 {
        var spent: UInt64 = 0
        for deed in past[grant.since...] where deed.session == grant.session.key {
            guard flaw == .daysNeverEnd || deed.time / 86_400_000 == time / 86_400_000 else {
                continue
            }
            spent += deed.isDone ? outflow(of: deed.transaction) : 0
            spent += deed.isDone || flaw != .failedFeesAreFree ? own(deed.fee, deed.transaction) : 0
        }
        let sum = grant.session.daily.first { $0.asset == .native }?.amount.value ?? 0
        return sum - min(sum, spent)
    }

    /// Says what becomes of a transaction, and remembers it.
    ///
    /// - Parameter fee: what the ledger charged; the book knows nothing of gas.
    mutating func judge(
        _ transaction: Transaction, by keys: [AccountKey], at time: UInt64, fee: UInt64
    ) -> Verdict {
        var standing = standing(at: time)
        var grant: Standing.Grant?
        if !isSigned(transaction, by: keys, standing, session: nil) {
            grant = standing.grants.first { $0.session.key == keys.first }
            guard let grant, isSigned(transaction, by: keys, standing, session: grant.session),
                permits(grant, transaction, at: time)
            else { return .refused }
        }
        var isDone = true
        for action in transaction.actions where isDone {
            if case .account(let action) = action {
                isDone = apply(action, of: transaction.sender, time, past.count, to: &standing)
            } else if case .transfer(_, _, let amount) = action {
                isDone = amount > .zero
            }
        }
        if let grant, transaction.sender == Self.account {
            isDone =
                isDone && outflow(of: transaction) + own(fee, transaction) <= left(grant, at: time)
        }
        past.append(
            Deed(
                time: time, transaction: transaction, session: grant?.session.key, isDone: isDone,
                fee: fee))
        return isDone ? .ok : .failed
    }

    // MARK: Signatures

    private func isSigned(
        _ transaction: Transaction, by keys: [AccountKey], _ standing: Standing, session: Session?
    ) -> Bool {
        func signers(of account: Address) -> SignerSet {
            let person = TestChain.people.first { $0.address == account }
            return account == Self.account
                ? standing.custody.signers : SignerSet(person?.key ?? TestChain.nobody.key)
        }
        var sets = [transaction.sender].map(signers)
        if let payer = transaction.feePayer, flaw != .payerNeedNotSign {
            sets.append(signers(of: payer))
        }
        if let session {
            let isOwn = transaction.sender == Self.account
            guard isOwn || flaw == .sessionsPayForOthers, !reaches(keys, standing.custody.signers)
            else { return false }
            sets[isOwn ? 0 : sets.count - 1] = SignerSet(session.key)
        }
        var new: [SignerSet] = []
        for case .account(.setAuthority(let custody)) in transaction.actions {
            new.append(custody.signers)
        }
        guard new.count < 2 || flaw == .twoChangesAtOnce else { return false }
        if flaw != .newKeysNeedNotSign { sets += new }
        func suffice(_ keys: [AccountKey]) -> Bool { sets.allSatisfy { reaches(keys, $0) } }
        let order = sets.flatMap { $0.keys.map(\.key) }
        let places = keys.map { order.firstIndex(of: $0) ?? order.count }
        return suffice(keys)
            && (flaw == .surplusKeysSign
                || !keys.contains { key in suffice(keys.filter { $0 != key }) })
            && (flaw == .anyOrderSigns || places == Set(places).sorted())
    }

    private func reaches(_ keys: [AccountKey], _ set: SignerSet) -> Bool {
        let weights = set.keys.filter { keys.contains($0.key) }.map(\.weight)
        let sum = flaw == .weightsAreOne ? UInt32(weights.count) : weights.reduce(0, +)
        return sum >= max(1, set.threshold - (flaw == .thresholdIsOneLess ? 1 : 0))
    }

    // MARK: Session keys

    private func permits(_ grant: Standing.Grant, _ transaction: Transaction, at time: UInt64)
        -> Bool
    {
        guard transaction.sender == Self.account else { return true }
        let may = grant.session.permissions
        let isAllowed = transaction.actions.allSatisfy { action in
            if case .transfer = action { return may.contains(.pay) }
            if case .staking(.delegate) = action { return may.contains(.stake) }
            return false
        }
        return (isAllowed || flaw == .sessionsDoAnything)
            && (time < grant.session.until.value || flaw == .sessionsNeverEnd)
            && (transaction.lane == grant.session.lane || flaw == .sessionsUseAnyLane)
            && (own(transaction.maxFee.value, transaction) <= left(grant, at: time)
                || flaw == .highestFeeNeedNotFit)
    }

    private func own(_ fee: UInt64, _ transaction: Transaction) -> UInt64 {
        flaw == .feesAreFree || transaction.feePayer != nil && flaw != .othersFeesCount ? 0 : fee
    }

    private func outflow(of transaction: Transaction) -> UInt64 {
        transaction.actions.prefix(flaw == .onlyFirstActionCounts ? 1 : .max).reduce(0) {
            if case .transfer(_, _, let amount) = $1 { return $0 + amount.value }
            guard case .staking(.delegate(_, let amount)) = $1, flaw != .stakeIsFree else {
                return $0
            }
            return $0 + amount.value
        }
    }

    private func grant(
        _ session: Session, _ time: UInt64, _ place: Int, in standing: inout Standing
    ) -> Bool {
        let old = standing.grants.first { $0.session.key == session.key }
        let others = standing.grants.filter { $0 != old && time < $0.session.until.value }
        let isSigner = standing.custody.signers.keys.contains { $0.key == session.key }
        guard time < session.until.value, !isSigner || flaw == .signersAreSessions,
            others.allSatisfy({ $0.session.lane != session.lane }) || flaw == .sessionsShareLanes
        else { return false }
        let since = flaw == .grantResetsDay ? place : old?.since ?? place
        standing.grants = others + [Standing.Grant(session: session, since: since)]
        return true
    }

    // MARK: Changes

    /// - Returns: whether the action succeeds.
    private func apply(
        _ action: AccountAction, of sender: Address, _ time: UInt64, _ place: Int,
        to standing: inout Standing
    ) -> Bool {
        switch action {
        case .setAuthority(let custody): return set(custody, at: time, in: &standing)
        case .stop:
            if flaw != .stopKeepsPlan { standing.planned = nil }
            if flaw != .stopKeepsAgreement { standing.agreed?.isStopped = true }
            if flaw == .stopEndsAgreement { standing.agreed = nil }
            return true
        case .recover(_, let signers): return vote(of: sender, for: signers, time, in: &standing)
        case .grant(let session): return grant(session, time, place, in: &standing)
        case .revoke(let key):
            let count = standing.grants.count
            defer {
                if flaw != .revokingKeepsKeys {
                    standing.grants.removeAll { $0.session.key == key }
                }
            }
            return standing.grants.count { $0.session.key != key } < count
        case .revokeAll:
            standing.grants = []
            return true
        default: return true
        }
    }

    private func set(_ custody: Custody, at time: UInt64, in standing: inout Standing) -> Bool {
        let lasting = custody.signers.keys.map(\.key).filter { $0.kind != .passkey }
        if let new = custody.guardians {
            let least = new.accounts.count / 2 + (flaw == .halfOfGuardiansSuffices ? 0 : 1)
            guard new.needed >= least, !new.accounts.contains(Self.account) || flaw == .guardsItself
            else { return false }
        } else if !reaches(lasting, custody.signers), flaw != .passkeysStandAlone {
            return false
        }
        let agreed = standing.agreed?.custody
        let isWantedByBoth =
            agreed == custody || agreed != nil && flaw == .anyAgreementIsAtOnce
            || agreed?.signers == custody.signers && flaw == .agreementChangesGuardians
        if let old = standing.custody.guardians, !isWantedByBoth, flaw != .changesWithoutDelay {
            standing.planned = Standing.Pending(custody: custody, at: time + old.delay)
        } else {
            take(custody, in: &standing)
        }
        return true
    }

    private func vote(
        of guardian: Address, for signers: SignerSet, _ time: UInt64, in standing: inout Standing
    ) -> Bool {
        guard let guardians = standing.custody.guardians,
            guardians.accounts.contains(guardian) || flaw == .strangersVote
        else { return false }
        standing.votes.removeAll { $0.guardian == guardian }
        standing.votes.append(Standing.Vote(guardian: guardian, signers: signers, time: time))
        let same = standing.votes.filter {
            ($0.signers == signers || flaw == .votesAreForAnyKeys)
                && (time - $0.time < guardians.delay || flaw == .votesLastForEver)
        }
        guard same.count >= guardians.needed || flaw == .oneGuardianSuffices else { return true }
        if flaw != .votesAreNotUsedUp { standing.votes.removeAll(where: same.contains) }
        let custody = Custody(signers, guardians: guardians)
        let isUnderway = standing.agreed?.custody == custody && standing.agreed?.isStopped == false
        guard !isUnderway || flaw == .revoteProlongs else { return true }
        let delay = flaw == .agreementTakesNoDelay ? 0 : guardians.delay
        standing.agreed = Standing.Pending(custody: custody, at: time + delay)
        return true
    }

    private func pass(to time: UInt64, in standing: inout Standing) {
        func isDue(_ pending: Standing.Pending) -> Bool {
            flaw == .dueIsExclusive ? pending.at < time : pending.at <= time
        }
        if let agreed = standing.agreed, agreed.isStopped, isDue(agreed) { standing.agreed = nil }
        let all = [standing.planned, standing.agreed].compactMap(\.self).filter(isDue)
        let ordered = flaw == .guardiansGoFirst ? all.reversed() : all
        if let first = ordered.min(by: { $0.at < $1.at }) { take(first.custody, in: &standing) }
    }

    private func take(_ custody: Custody, in standing: inout Standing) {
        standing = Standing(
            custody: custody,
            planned: flaw == .changeKeepsPlan && standing.planned?.custody != custody
                ? standing.planned : nil,
            grants: flaw == .changeKeepsSessions ? standing.grants : [])
    }
}
