import Chain
import Cryptography
import StateTree

// The money behind proposals. It lies in the escrow; the escrow's balance is at least the sum of
// what it owes, and nothing but these functions moves it.
extension Governance {
    /// Adds to a deposit that is not complete and, from revision two on, to one of a proposal that
    /// waits for a place, which moves up in its line.
    static func addDeposit(
        _ amount: Amount, to id: ProposalID, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let old = try proposal(id, in: state)
        let mayOutbid = context.block.revision >= .two
        switch old.phase {
        case .draft:
            // A sponsor's money must not back text that can change.
            guard context.sender == old.proposer else { throw .community(.isDraft(id)) }
        case .collecting(let until) where context.block.now < until: break
        case .waiting where !mayOutbid: throw .governance(.depositComplete(id))
        case .waiting(let until) where context.block.now < until: break
        case .collecting, .waiting, .voting, .queued, .ended:
            throw .governance(.notInDeposit(id, old.status))
        }
        let missing = old.deposit.missing
        let minimum = leastDeposit(for: old, by: context.sender, in: state)
        guard amount >= minimum else {
            throw .governance(.depositTooLow(deposit: amount, minimum: minimum))
        }
        guard mayOutbid || amount <= missing else {
            throw .governance(.depositTooHigh(deposit: amount, missing: missing))
        }
        var proposal = old
        try takeDeposit(amount, of: context.sender, for: &proposal, in: &state)
        lineUpIfMet(&proposal, at: context.block)
        store(proposal, replacing: old, in: &state)
    }

    /// A least part for each depositor, so that nobody can fill the list with dust: a 64th of the
    /// whole, and from who is not on the list at least its part of what is missing among the places
    /// that are left. The second is more only if the deposit rose after others had met it.
    private static func leastDeposit(
        for proposal: Proposal, by account: Address, in state: State
    ) -> Amount {
        let missing = proposal.deposit.missing
        let part = Amount(proposal.deposit.required.value.dividedUp(by: 64))
        // Of a complete deposit nothing is missing; what outbids others is no dust either.
        let least = missing > .zero ? min(missing, part) : part
        let places = depositorsMax - min(proposal.deposit.depositors, depositorsMax)
        guard places > 0, !state.contains(.deposit(proposal.id, account)) else { return least }
        // Of a complete deposit, which friends may still raise, a place on the list costs as much
        // as if the whole were to come from those that are left.
        let open = missing > .zero ? missing : proposal.deposit.sum
        return max(least, Amount(open.value.dividedUp(by: UInt64(places))))
    }

    /// Moves a deposit into the escrow and writes it down; the caller checked its size.
    static func takeDeposit(
        _ amount: Amount, of account: Address, for proposal: inout Proposal, in state: inout State
    ) throws(Rejection) {
        let key = StateKey.deposit(proposal.id, account)
        let own = state.read(key, as: Amount.self)
        if own == nil {
            guard proposal.deposit.depositors < depositorsMax else {
                throw .governance(.tooManyDepositors(limit: depositorsMax))
            }
            proposal.deposit.depositors += 1
        }
        try state.move(
            amount, from: account, to: ModuleAccounts.depositEscrow, as: .deposit, for: proposal.id)
        let overflow = Rejection.balanceOverflow(
            account: ModuleAccounts.depositEscrow, asset: .native)
        guard let part = (own ?? .zero).adding(amount),
            let sum = proposal.deposit.sum.adding(amount),
            let escrowed = proposal.deposit.escrowed.adding(amount),
            let total = depositsTotal(in: state).adding(amount)
        else { throw overflow }
        proposal.deposit.sum = sum
        proposal.deposit.escrowed = escrowed
        state.write(key, part)
        state.write(.depositsTotal, total)
        state.emit(.governance(.deposited(proposal.id, account: account, amount: amount)))
    }

    /// Pays a depositor or candidate back what the proposal's end leaves of the deposit.
    static func claim(
        _ id: ProposalID, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let old = try proposal(id, in: state)
        let wasCandidate = Nominations.claim(by: context.sender, in: old, &state)
        let key = StateKey.deposit(id, context.sender)
        let payment: Amount
        switch (old.deposit.refund, state.read(key, as: Amount.self)) {
        case (.held, _), (.none, _), (_, nil):
            if wasCandidate { return }
            throw .governance(.nothingToClaim(id))
        case (.all, let part?): payment = part
        case (.fourFifths, let part?): payment = Amount(part.value - part.value.dividedUp(by: 5))
        }
        var proposal = old
        proposal.deposit.depositors -= 1
        state.remove(key)
        try release(payment, of: &proposal, to: context.sender, in: &state)
        if proposal.deposit.depositors == 0 {
            // What rounding left.
            let rest = proposal.deposit.escrowed
            try release(rest, of: &proposal, to: ModuleAccounts.treasury, in: &state)
            if rest > .zero, context.block.revision.reportsEveryMovement {
                state.emit(.governance(.depositForfeited(id, amount: rest)))
            }
        }
        state.emit(.governance(.depositClaimed(id, account: context.sender, amount: payment)))
        store(proposal, replacing: old, in: &state)
    }

    /// Decides what comes back of the deposits of a vote that ends without passing.
    static func settleDeposits(
        of proposal: inout Proposal, by vote: ProposalVote, _ revision: Revision,
        in state: inout State
    ) throws(Rejection) {
        proposal.deposit.refund = .all
        // The deposits of a reopened vote have been claimable since it first passed.
        guard proposal.petitions.reopenedFrom == nil, proposal.deposit.escrowed > .zero else {
            return
        }
        if !Tally.hasQuorum(vote.tally, total: vote.totalPower, row: vote.row) {
            try forfeitFifth(&proposal, in: &state)
            proposal.deposit.refund = .fourFifths
        } else if Tally.destroysDeposits(
            vote.tally, total: vote.totalPower, row: vote.row, revision: revision)
        {
            try destroyDeposits(of: &proposal, in: &state)
            proposal.deposit.refund = .none
        }
    }

    /// The proposer's own deposit goes to the treasury.
    static func forfeitOwn(_ proposal: inout Proposal, in state: inout State) throws(Rejection) {
        let key = StateKey.deposit(proposal.id, proposal.proposer)
        guard let own = state.read(key, as: Amount.self) else { return }
        state.remove(key)
        proposal.deposit.depositors -= 1
        try release(own, of: &proposal, to: ModuleAccounts.treasury, in: &state)
        state.emit(.governance(.depositForfeited(proposal.id, amount: own)))
    }

    /// A fifth of the proposer's own deposit goes to the treasury.
    static func forfeitOwnFifth(_ proposal: inout Proposal, in state: inout State) throws(Rejection)
    {
        let key = StateKey.deposit(proposal.id, proposal.proposer)
        guard let own = state.read(key, as: Amount.self) else { return }
        let fifth = Amount(own.value / 5)
        state.write(key, own.lowered(by: fifth.value))
        try release(fifth, of: &proposal, to: ModuleAccounts.treasury, in: &state)
        state.emit(.governance(.depositForfeited(proposal.id, amount: fifth)))
    }

    /// A fifth of all deposits goes to the treasury; each depositor claims the rest of its own.
    static func forfeitFifth(_ proposal: inout Proposal, in state: inout State) throws(Rejection) {
        let fifth = Amount(proposal.deposit.escrowed.value / 5)
        try release(fifth, of: &proposal, to: ModuleAccounts.treasury, in: &state)
        state.emit(.governance(.depositForfeited(proposal.id, amount: fifth)))
    }

    /// All deposits leave the supply.
    static func destroyDeposits(
        of proposal: inout Proposal, in state: inout State
    ) throws(Rejection) {
        let amount = proposal.deposit.escrowed
        try owe(amount, lessFor: &proposal, in: &state)
        try state.debit(ModuleAccounts.depositEscrow, amount, for: proposal.id)
        guard let rest = state.supply().subtracting(amount) else {
            throw .governance(.supplyChanged)
        }
        state.write(.supply(.native), rest)
        state.emit(.governance(.depositDestroyed(proposal.id, amount: amount)))
    }

    private static func release(
        _ amount: Amount, of proposal: inout Proposal, to account: Address, in state: inout State
    ) throws(Rejection) {
        guard amount > .zero else { return }
        try owe(amount, lessFor: &proposal, in: &state)
        try state.move(
            amount, from: ModuleAccounts.depositEscrow, to: account,
            as: account == ModuleAccounts.treasury ? .forfeit : .refund, for: proposal.id)
    }

    private static func owe(
        _ amount: Amount, lessFor proposal: inout Proposal, in state: inout State
    ) throws(Rejection) {
        let total = depositsTotal(in: state)
        guard let rest = proposal.deposit.escrowed.subtracting(amount),
            let totalRest = total.subtracting(amount)
        else {
            throw .governance(.escrowShort(balance: total, needed: amount))
        }
        proposal.deposit.escrowed = rest
        state.write(.depositsTotal, totalRest, removingIf: totalRest == .zero)
    }

    static func depositsTotal(in state: State) -> Amount {
        state.read(.depositsTotal, as: Amount.self) ?? .zero
    }
}

extension Proposal {
    /// Whether a shortfall costs the proposer nothing, because the deposit was met before it rose.
    func isExcusedFromDeposit(_ revision: Revision) -> Bool {
        revision.refundsRaisedDeposits && steps.last?.reason?.code == Reason.depositRose.code
    }
}

extension UnsignedInteger {
    /// ⌈self / divisor⌉ for a divisor of at least 1.
    func dividedUp(by divisor: Self) -> Self {
        self / divisor + (self % divisor == 0 ? 0 : 1)
    }
}
