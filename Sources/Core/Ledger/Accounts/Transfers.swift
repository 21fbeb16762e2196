import Chain
import Cryptography
import StateTree

/// Tokens that change hands.
enum Transfers {
    /// What an account sends itself. What the ledger pays begins a balance whatever its size.
    static func send(
        _ amount: Amount, of asset: AssetID, to recipient: Address, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        guard context.rules.revision >= .two else {
            try transfer(amount, of: asset, from: context.sender, to: recipient, in: &state)
            return
        }
        if context.rules.revision.refusesLostPayments { try checkCanSpend(recipient, in: state) }
        let isNew = try beginsBalance(of: recipient, asset, in: state)
        try transfer(amount, of: asset, from: context.sender, to: recipient, in: &state)
        // First back, so that one who has nothing else can pass an asset on.
        try BalanceDeposits.end(of: context.sender, asset, context.rules.revision, in: &state)
        if isNew {
            try BalanceDeposits.begin(of: recipient, asset, with: amount, context, in: &state)
        }
    }

    /// Refuses a contract, and a committee that can never act again. A contract's own payments skip
    /// this check, so that no recipient can block a call that owes it a refund.
    static func checkCanSpend(_ recipient: Address, in state: State) throws(Rejection) {
        let authority = state.read(.account(recipient), as: Account.self)?.authority
        if authority == .module(ContractRecord.moduleID) { throw .recipientIsContract(recipient) }
        guard authority == .module(Committee.moduleID) else { return }
        guard let committee = Committees.find(recipient, in: state) else {
            throw .committee(.dissolved(recipient))
        }
        guard committee.isElected || !committee.isFrozen else {
            throw .committee(.frozen(recipient))
        }
    }

    /// Whether a payment begins a balance that needs a deposit.
    ///
    /// - Throws: if the recipient could never take the tokens out again.
    static func beginsBalance(
        of recipient: Address, _ asset: AssetID, in state: State
    ) throws(Rejection) -> Bool {
        guard recipient != BalanceDeposits.account else { throw .recipientIsModule(recipient) }
        // What holders decide about the treasury's balances pays no deposits back.
        let isNew =
            recipient != ModuleAccounts.treasury
            && state.balance(of: recipient, asset: asset) == .zero
        // A stream pays out its own asset alone.
        if isNew,
            case .module(let module) = state.read(.account(recipient), as: Account.self)?.authority,
            module != ContractRecord.moduleID, module != Committee.moduleID
        {
            throw .recipientIsModule(recipient)
        }
        return isNew
    }

    static func transfer(
        _ amount: Amount, of asset: AssetID, from sender: Address, to recipient: Address,
        as kind: Movement.Kind = .transfer, for proposal: ProposalID? = nil, in state: inout State
    ) throws(Rejection) {
        guard asset == .native || state.contains(.asset(asset)) else {
            throw .unknownAsset(asset)
        }
        guard amount > .zero else { throw .amountZero }
        guard ModuleAccounts.acceptsPayments(recipient) else {
            throw .recipientIsModule(recipient)
        }
        try state.move(amount, from: sender, to: recipient, asset: asset, as: kind, for: proposal)
        state.emit(.transferred(from: sender, to: recipient, asset: asset, amount: amount))
    }
}
