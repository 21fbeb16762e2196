import Chain
import Cryptography
import StateTree

/// The session keys of accounts, and what they spend (<doc:Accounts#Session-keys>).
enum Sessions {
    static func record(_ key: AccountKey, of account: Address, in state: State) -> SessionRecord? {
        state.read(.session(account, key))
    }

    /// Those that have ended stay until the next grant or change.
    static func all(of account: Address, in state: State) -> [SessionRecord] {
        state.values(in: .sessions(of: account), limit: Session.perAccountMax)
    }

    /// The live key in whose lane a transaction stands.
    static func owner(
        ofLane transaction: Transaction, at time: Timestamp, in state: State
    ) -> SessionRecord? {
        guard transaction.lane != 0 else { return nil }
        return all(of: transaction.sender, in: state).first {
            $0.session.lane == transaction.lane && time < $0.session.until
        }
    }

    // MARK: Actions

    static func grant(
        _ session: Session, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let (account, time) = (context.sender, context.block.headerTime)
        var record = SessionRecord(session)
        var others: [Session] = []
        let existing = all(of: account, in: state)
        for old in existing {
            try state.work(GasSchedule.search)
            if old.session.key == session.key {
                // The day's count stays.
                record = old
                record.session = session
            } else if time < old.session.until {
                others.append(old.session)
            } else {
                state.remove(.session(account, old.session.key))
            }
        }
        let signers = state.read(.rights(account), as: Rights.self)?.custody.signers
        guard session.isWellFormed, time < session.until, others.count < Session.perAccountMax,
            !others.contains(where: { $0.lane == session.lane }),
            !(signers?.contains(session.key) ?? session.key.isFirst(of: account)),
            try Custodies.isOnCurve(session.key, in: &state)
        else { throw .account(.session) }
        try RecordDeposits.sessions.update(
            from: existing.count, to: others.count + 1, context, in: &state)
        state.write(.session(account, session.key), record)
        state.emit(.account(AccountEvent(.granted(session.key), of: account)))
    }

    static func revoke(
        _ key: AccountKey, of account: Address, in state: inout State
    ) throws(Rejection) {
        guard state.contains(.session(account, key)) else { throw .account(.noSession) }
        let count = all(of: account, in: state).count
        RecordDeposits.sessions.refund(1, of: count, to: account, in: &state)
        state.remove(.session(account, key))
        state.emit(.account(AccountEvent(.revoked(key), of: account)))
    }

    /// Succeeds without any key too, because the sender may not know whether it has one.
    static func revokeAll(of account: Address, in state: inout State) throws(Rejection) {
        for record in all(of: account, in: state) {
            try state.work(GasSchedule.search)
            state.emit(.account(AccountEvent(.revoked(record.session.key), of: account)))
        }
        endAll(of: account, in: &state)
    }

    static func endAll(of account: Address, in state: inout State) {
        let records = all(of: account, in: state)
        RecordDeposits.sessions.refund(records.count, of: records.count, to: account, in: &state)
        for record in records {
            state.remove(.session(account, record.session.key))
        }
    }

    // MARK: A transaction

    /// What keeps a transaction of a session key out of every block. Its highest fee has to fit,
    /// since one that fails pays as well.
    static func check(
        _ transaction: Transaction, by record: SessionRecord, at time: Timestamp
    ) throws(Rejection) {
        let session = record.session
        guard time < session.until else { throw .account(.sessionEnded(session.until)) }
        if let objection = session.objection(to: transaction) { throw .account(objection) }
        _ = try spending([], beside: transaction.maxFee, of: transaction, by: record, at: time)
    }

    /// The record with what the actions took out. There must be room for the fee as well, which
    /// `charge` counts.
    static func spending(
        _ outflow: [AssetBalance], beside fee: Amount, of transaction: Transaction,
        by record: SessionRecord, at time: Timestamp
    ) throws(Rejection) -> SessionRecord {
        var all = outflow
        if transaction.otherPayer == nil { all.add(AssetBalance(amount: fee)) }
        do throws(AccountRejection) {
            _ = try record.spending(all, at: time)
            return try record.spending(outflow, at: time)
        } catch {
            throw .account(error)
        }
    }

    /// Counts the fee, whatever became of the actions, and writes the record.
    static func charge(
        _ fee: Amount, of transaction: Transaction, to record: SessionRecord, at time: Timestamp,
        in state: inout State
    ) {
        let own = transaction.otherPayer == nil ? [AssetBalance(amount: fee)] : []
        guard let charged = try? record.spending(own, at: time) else {
            return state.violate("the day had room for the fee: \(record)")
        }
        state.write(.session(transaction.sender, record.session.key), charged)
    }
}
