import Chain
import Cryptography

/// Budgets and grants: the schedule caps what the manager may have paid so far, and whatever is
/// unpaid at the end returns to the treasury (<doc:Community#Budgets-and-grants>).
enum ManagedStreams {
    static func pay(
        _ funds: AssetBalance, from id: StreamID, to recipient: Address, paidBefore: Amount?,
        _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        var record = try Streams.record(id, in: state)
        let (asset, amount) = (record.plan.asset, funds.amount)
        guard let terms = record.management, terms.manager == context.sender else {
            throw .community(.notManager(id))
        }
        guard context.block.now < terms.expiry else { throw .community(.streamExpired(id)) }
        guard !terms.isGrant || recipient == record.plan.recipient else {
            throw .community(.fixedRecipient(id, record.plan.recipient))
        }
        guard recipient != id.account else { throw .recipientIsModule(recipient) }
        guard paidBefore ?? record.claimed == record.claimed else {
            let paid = AssetBalance(asset: asset, amount: record.claimed)
            throw .community(.paidDiffers(id, paid: paid))
        }
        let available = AssetBalance(
            asset: asset, amount: record.claimable(at: context.block.headerTime))
        guard funds.asset == asset, amount <= available.amount else {
            throw .community(.aboveAllowance(id, available: available))
        }
        if context.rules.revision.refusesLostPayments {
            try Transfers.checkCanSpend(recipient, in: state)
        }
        let isNew = try Transfers.beginsBalance(of: recipient, asset, in: state)
        try Transfers.transfer(
            amount, of: asset, from: id.account, to: recipient, as: .stream, for: record.proposal,
            in: &state)
        if isNew {
            try BalanceDeposits.begin(of: recipient, asset, with: amount, context, in: &state)
        }
        state.emit(.community(.streamPaid(id, manager: terms.manager, recipient: recipient, funds)))
        record.claimed = record.claimed.advanced(by: amount.value)
        guard record.claimed < record.total else { return end(id, at: context.block, in: &state) }
        state.write(.streams(.stream(id)), record)
    }

    static func close(_ id: StreamID, _ context: ActionContext, in state: inout State)
        throws(Rejection)
    {
        let record = try Streams.record(id, in: state)
        guard let terms = record.management,
            [terms.manager, record.plan.recipient].contains(context.sender)
        else { throw .community(.notManager(id)) }
        end(id, at: context.block, in: &state)
    }

    static func expire(at block: BlockContext, in state: inout State) {
        let due: [StreamID] = state.values(
            in: .expiredStreams(at: block.now), limit: Governance.expiriesPerBlock)
        for id in due { end(id, at: block, in: &state) }
    }

    static func end(_ id: StreamID, at block: BlockContext, in state: inout State) {
        guard let record = try? Streams.record(id, in: state), let terms = record.management else {
            return state.violate("stream \(id) exists and is managed")
        }
        let asset = record.plan.asset
        let rest = AssetBalance(asset: asset, amount: state.balance(of: id.account, asset: asset))
        // The treasury's balance cannot overflow, because the supply fits.
        try? Streams.pay(rest.amount, of: id, asset, to: ModuleAccounts.treasury, in: &state)
        Streams.remove(id, record, block.revision, in: &state)
        state.emit(
            .community(
                .streamClosed(
                    id, manager: terms.manager, recipient: record.plan.recipient, returned: rest)))
    }
}
