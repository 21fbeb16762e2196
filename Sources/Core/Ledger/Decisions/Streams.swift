import Chain
import Cryptography
import StateTree

/// Tokens that the treasury gave for somebody to claim over time.
///
/// All of a stream's tokens move to an account of its own when it is created, so that nothing which
/// happens to the treasury later touches them, and it counts in full for the row of spends. The
/// recipient claims what is due, and a fully paid stream has no record. `ManagedStreams` and
/// `Vesting` add the rules for streams with `StreamTerms`.
public enum Streams {
    static let account = Account(sequence: 0, authority: .module(StreamID.moduleID))

    // MARK: Checks

    /// The form of a stream, whatever the time.
    static func checkForm(_ plan: StreamPlan, isManaged: Bool = false, in state: State)
        throws(Rejection)
    {
        try checkRecipient(plan.recipient, in: state)
        guard plan.asset == .native || state.contains(.asset(plan.asset)) else {
            throw .unknownAsset(plan.asset)
        }
        guard !plan.schedule.amounts.contains(.zero) else { throw .treasury(.paymentZero) }
        switch plan.schedule {
        case .linear(_, let start, let cliff, let end):
            guard start <= cliff, cliff <= end, start < end else {
                throw .stream(.streamTimes)
            }
        case .tranches(let tranches):
            guard (1...StreamSchedule.tranchesMax).contains(tranches.count) else {
                throw .stream(.trancheCount(UInt64(tranches.count)))
            }
            for (a, b) in zip(tranches, tranches.dropFirst()) where a.time >= b.time && !isManaged {
                throw .stream(.trancheOrder)
            }
        }
        guard plan.schedule.total != nil else { throw .stream(.streamOverflow) }
    }

    /// The times of a stream that is proposed: within ten years, and not all of it over.
    static func checkTimes(_ schedule: StreamSchedule, at now: Timestamp) throws(Rejection) {
        let first: Timestamp =
            switch schedule {
            case .linear(_, let start, _, _): start
            case .tranches: schedule.firstDue
            }
        guard schedule.end <= now.advanced(by: StreamSchedule.spanMax),
            first >= now.lowered(by: StreamSchedule.spanMax)
        else { throw .stream(.streamTooLong) }
        guard schedule.end > now else { throw .stream(.streamEnded) }
    }

    /// A stream pays an account that somebody signs for: nothing could be claimed by another.
    static func checkRecipient(_ recipient: Address, in state: State) throws(Rejection) {
        guard !ModuleAccounts.holds(recipient, in: state) else {
            throw .treasury(.paymentToModule(recipient))
        }
        if case .module = state.read(.account(recipient), as: Account.self)?.authority,
            !Committees.exists(recipient, in: state)
        {
            throw .treasury(.paymentToModule(recipient))
        }
    }

    static func record(_ id: StreamID, in state: State) throws(Rejection) -> StreamRecord {
        guard let record: StreamRecord = state.read(.streams(.stream(id))) else {
            throw .stream(.unknownStream(id))
        }
        return record
    }

    // MARK: Life

    /// Takes all of a stream from the treasury.
    static func create(
        _ plan: StreamPlan, terms: StreamTerms? = nil, of proposal: ProposalID,
        at block: BlockContext,
        in state: inout State
    ) throws(Rejection) {
        guard let total = plan.schedule.total else {
            throw .stream(.streamOverflow)
        }
        let now = block.headerTime
        var record = StreamRecord(
            plan: plan.executed(at: now), proposal: proposal, createdAt: now, total: total)
        record.terms = terms
        try Transfers.transfer(
            total, of: plan.asset, from: ModuleAccounts.treasury, to: nextID(in: state).account,
            as: .stream,
            in: &state)
        let id = insert(record, in: &state)
        state.emit(
            .governance(
                .streamCreated(
                    proposal, id, recipient: plan.recipient, asset: plan.asset, amount: total)))
    }

    static func insert(_ record: StreamRecord, in state: inout State) -> StreamID {
        let id = nextID(in: state)
        state.write(.streams(.lastStream), id)
        state.write(.account(id.account), account)
        state.write(.streams(.stream(id)), record)
        for key in indexKeys(id, record) { state.write(key, id) }
        return id
    }

    private static func nextID(in state: State) -> StreamID {
        (state.read(.streams(.lastStream)) ?? StreamID(0)).advanced(by: 1)
    }

    private static func indexKeys(_ id: StreamID, _ record: StreamRecord) -> [StateKey] {
        let own = StateKey.streams(.streamOfRecipient(record.plan.recipient, id))
        guard let terms = record.management else { return [own] }
        return [own, .community(.streamExpiry(terms.expiry, id))]
            + (terms.isGrant ? [.streams(.streamOfRecipient(terms.manager, id))] : [])
    }

    /// Pays the recipient what is due and was not paid; the last claim takes what there is.
    static func claim(
        _ id: StreamID, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        var record = try record(id, in: state)
        guard record.plan.recipient == context.sender else {
            throw .stream(.notStreamRecipient(id))
        }
        guard record.management == nil else { throw .community(.notClaimable(id)) }
        let now = context.block.headerTime
        let isLast = record.plan.schedule.due(at: now) == record.total
        let balance = state.balance(of: id.account, asset: record.plan.asset)
        // What somebody sent to the account by mistake goes with the last claim. The balance of a
        // vesting stream lacks what is staked.
        let amount = isLast ? balance : min(balance, record.claimable(at: now))
        guard amount > .zero || isLast else {
            if balance == .zero { throw .community(.allStaked(id)) }
            let next = record.plan.schedule.nextDue(after: now)
            throw .stream(.nothingDue(id, next: next))
        }
        try pay(amount, of: id, record.plan.asset, to: record.plan.recipient, in: &state)
        record.claimed = record.claimed.advanced(by: amount.value)
        if isLast {
            remove(id, record, context.block.revision, in: &state)
        } else {
            state.write(.streams(.stream(id)), record)
        }
        state.emit(
            .governance(
                .streamClaimed(
                    record.proposal, id, recipient: record.plan.recipient, asset: record.plan.asset,
                    amount: amount)))
    }

    /// Pays what is due to the recipient, and the rest back to the treasury.
    static func recall(
        _ id: StreamID, of proposal: ProposalID, at block: BlockContext, in state: inout State
    ) throws(Rejection) {
        // The recipient's last claim must not make the rest of an approved proposal fail.
        if block.revision.remembersEndedStreams, !state.contains(.streams(.stream(id))) { return }
        let record = try record(id, in: state)
        guard record.advanced == nil else { throw .community(.irrevocable(id)) }
        guard record.management == nil else { return ManagedStreams.end(id, at: block, in: &state) }
        let asset = record.plan.asset
        let due = record.claimable(at: block.headerTime)
        try pay(due, of: id, asset, to: record.plan.recipient, in: &state)
        let rest = state.balance(of: id.account, asset: asset)
        try pay(rest, of: id, asset, to: ModuleAccounts.treasury, in: &state)
        remove(id, record, block.revision, in: &state)
        state.emit(
            .governance(
                .streamRecalled(
                    proposal, id, recipient: record.plan.recipient, paid: due, returned: rest)))
    }

    static func pay(
        _ amount: Amount, of id: StreamID, _ asset: AssetID, to account: Address,
        in state: inout State
    ) throws(Rejection) {
        guard amount > .zero else { return }
        // Streams of the genesis name proposal 0.
        let proposal = (try? record(id, in: state))?.proposal
        try Transfers.transfer(
            amount, of: asset, from: id.account, to: account, as: .stream,
            for: proposal == ProposalID(0) ? nil : proposal, in: &state)
    }

    static func remove(
        _ id: StreamID, _ record: StreamRecord, _ revision: Revision, in state: inout State
    ) {
        state.remove(.streams(.stream(id)))
        for key in indexKeys(id, record) { state.remove(key) }
        let advance = StateKey.community(.advance(record.plan.recipient))
        if state.read(advance, as: StreamID.self) == id { state.remove(advance) }
        // The account record is what makes later transfers fail instead of losing their tokens.
        if !revision.remembersEndedStreams { state.remove(.account(id.account)) }
    }
}

extension StreamPlan: DecisionRules {
    func need() -> DecisionNeed { DecisionNeed(group: .treasury, track: nil) }

    var gas: UInt64 { 20_000 }
    /// It counts in full when it is created.
    var outflows: [TreasuryPayment] { payments }
    var turn: CheckTurn { .first }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        try Streams.checkForm(self, in: state)
        let now = context.block.headerTime
        try Streams.checkTimes(executed(at: now).schedule, at: now)
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        if context.rechecksRecipients { try Streams.checkForm(self, in: state) }
        try Streams.create(self, of: context.proposal, at: context.block, in: &state)
    }
}

/// Ends a stream before its time.
struct StreamRecall: DecisionRules {
    let id: StreamID

    func need() -> DecisionNeed { DecisionNeed(group: .treasury, track: .spendSmall) }

    var gas: UInt64 { 20_000 }
    var turn: CheckTurn { .first }

    func check(_ context: DecisionContext, in state: State) throws(Rejection) {
        _ = try Streams.record(id, in: state)
        guard !context.earlier.contains(.recallStream(id)) else {
            throw .stream(.duplicateRecall(id))
        }
    }

    func perform(_ context: DecisionContext, in state: inout State) throws(Rejection) {
        try Streams.recall(id, of: context.proposal, at: context.block, in: &state)
    }
}
