import Chain
import Cryptography
import StateTree

/// What a balance deposits for the room that it takes in every node's state, as long as it exists.
///
/// Native tokens are their own deposit: a balance begins with at least `least`, and an account
/// takes out all of it or leaves as much, so that nobody fills the state with balances of one unit.
/// For a balance of another asset the sender who begins it deposits native tokens, and the owner
/// who empties it gets them back.
enum BalanceDeposits {
    static let account = ModuleAccounts.deposits

    /// In base units of the native asset.
    static func least(_ rules: Rules) -> Amount {
        rules.revision.chargesBalanceDeposits ? least(rules.parameters) : .zero
    }

    static func least(_ parameters: Parameters) -> Amount {
        parameters.minBalance
    }

    // MARK: A transfer

    /// Throws unless a balance may begin with an amount; takes the deposit for another asset from
    /// the sender.
    static func begin(
        of recipient: Address, _ asset: AssetID, with amount: Amount, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        try Committees.checkNotDissolved(recipient, in: state)
        let least = least(context.rules)
        guard least > .zero else { return }
        if asset == .native {
            guard amount >= least else {
                throw .balanceTooSmall(account: recipient, found: amount, minimum: least)
            }
        } else {
            try move(
                least, from: context.depositor, to: account, context.rules.revision, in: &state)
            state.write(.balanceDeposit(recipient, asset), least)
        }
    }

    /// Pays the deposit for another asset back to who has nothing left of it.
    static func end(
        of owner: Address, _ asset: AssetID, _ revision: Revision, in state: inout State
    ) throws(Rejection) {
        guard let deposit = release(of: owner, asset, in: &state) else { return }
        try move(deposit, from: account, to: owner, revision, in: &state)
    }

    private static func move(
        _ amount: Amount, from sender: Address, to recipient: Address, _ revision: Revision,
        in state: inout State
    ) throws(Rejection) {
        try state.move(
            amount, from: sender, to: recipient, as: sender == account ? .refund : .deposit)
        guard revision.reportsEveryMovement else { return }
        state.emit(.transferred(from: sender, to: recipient, asset: .native, amount: amount))
    }

    /// Forgets the deposit of a balance that is empty; the caller pays it back.
    static func release(of owner: Address, _ asset: AssetID, in state: inout State) -> Amount? {
        guard asset != .native, state.balance(of: owner, asset: asset) == .zero,
            let deposit: Amount = state.read(.balanceDeposit(owner, asset))
        else { return nil }
        state.remove(.balanceDeposit(owner, asset))
        return deposit
    }

    // MARK: A transaction

    /// Throws if the actions of a transaction leave its sender less than a deposit, but something.
    ///
    /// - Parameters:
    ///   - before: the sender's balance before the actions, less the maximum fee.
    ///   - unused: what of the maximum fee comes back to the sender.
    static func checkRest(
        of sender: Address, before: Amount, unused: Amount, _ rules: Rules, in state: State
    ) throws(Rejection) {
        let least = least(rules)
        let rest = state.balance(of: sender)
        // Fees alone may use up a balance to the last unit.
        guard rest > .zero, rest < before, let sum = rest.adding(unused), sum < least else {
            return
        }
        throw .balanceTooSmall(account: sender, found: sum, minimum: least)
    }

    /// Whether what is unused of a fee stays with the chain: where the actions took out everything,
    /// it would be a balance below the deposit, which nobody could ever take out.
    static func keepsRefund(
        _ unused: Amount, of sender: Address, before: Amount, _ rules: Rules, in state: State
    ) -> Bool {
        unused < least(rules) && before > .zero && state.balance(of: sender) == .zero
    }
}
