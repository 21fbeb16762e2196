import Chain
import Cryptography

/// Stake from vesting streams (<doc:Community#Vesting>).
///
/// Locked tokens never stay in a spendable balance, so nothing else needs a lock check. They
/// become ordinary stake, and staking payouts repay the stream until the remaining stake covers
/// the advance.
enum Vesting {
    private typealias Advance = (id: StreamID, record: StreamRecord, amount: Amount)

    static func delegate(
        _ amount: Amount, from id: StreamID, to validator: Address, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        try Pauses.check(.staking, in: context.rules.pauses, at: context.block)
        let (account, time) = (context.sender, context.block.headerTime)
        let record = try Streams.record(id, in: state)
        guard record.plan.recipient == account else { throw .stream(.notStreamRecipient(id)) }
        guard let advanced = record.advanced, time < record.plan.schedule.end else {
            throw .community(.notVesting(id))
        }
        if let other = advance(of: account, at: time, in: state), other.id != id {
            throw .community(.otherAdvance(other.id))
        }
        let balance = state.balance(of: id.account)
        guard amount <= balance else {
            throw .community(.aboveAllowance(id, available: AssetBalance(amount: balance)))
        }
        try Transfers.transfer(
            amount, of: .native, from: id.account, to: account, as: .stream, in: &state)
        try Staking.delegate(amount, to: validator, context, in: &state)
        store((id, record, advanced.advanced(by: amount.value)), in: &state)
    }

    /// How much of the account's next staking payouts would return to its stream.
    static func shortfall(of account: Address, at time: Timestamp, in state: State) -> Amount {
        guard let advance = advance(of: account, at: time, in: state) else { return .zero }
        return advance.amount.lowered(by: Staking.bonded(of: account, in: state).value)
    }

    /// Repays the stream from what staking has paid since the account's balance was `before`.
    static func repay(
        from account: Address, above before: Amount, at time: Timestamp, in state: inout State
    ) {
        guard var advance = advance(of: account, at: time, in: state) else { return }
        let payout = state.balance(of: account).lowered(by: before.value)
        guard payout > .zero else { return }
        let amount = min(payout, shortfall(of: account, at: time, in: state))
        guard amount > .zero else { return }
        // A session key that claims rewards has not spent them.
        state.withoutCountingOutflow { state in
            do {
                try Transfers.transfer(
                    amount, of: .native, from: account, to: advance.id.account, as: .stream,
                    in: &state)
            } catch {
                state.violate("the account still holds its payout: \(error)")
            }
        }
        advance.amount = advance.amount.lowered(by: amount.value)
        store(advance, in: &state)
    }

    static func writeGenesis(_ genesis: Genesis, into state: inout State) throws(Rejection) {
        for entry in genesis.vesting {
            var record = StreamRecord(
                plan: entry.plan.stream.executed(at: genesis.time), proposal: ProposalID(0),
                createdAt: genesis.time, total: entry.plan.amount)
            record.terms = .vesting(advanced: .zero)
            let id = Streams.insert(record, in: &state)
            try state.credit(id.account, entry.unstaked)
            if entry.staked > .zero { store((id, record, entry.staked), in: &state) }
        }
    }

    /// Nil once the stream has fully vested.
    private static func advance(of account: Address, at time: Timestamp, in state: State)
        -> Advance?
    {
        guard let id: StreamID = state.read(.community(.advance(account))),
            let record = try? Streams.record(id, in: state), let amount = record.advanced,
            time < record.plan.schedule.end
        else { return nil }
        return (id, record, amount)
    }

    private static func store(_ advance: Advance, in state: inout State) {
        var record = advance.record
        record.terms = .vesting(advanced: advance.amount)
        state.write(.streams(.stream(advance.id)), record)
        state.write(
            .community(.advance(record.plan.recipient)), advance.id,
            removingIf: advance.amount == .zero)
    }
}
