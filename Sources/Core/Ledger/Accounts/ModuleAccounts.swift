import Chain
import Cryptography

/// The addresses of the accounts that the ledger itself controls, computed once.
public enum ModuleAccounts {
    public static let treasury = ModuleID.treasury.address
    public static let bondedPool = ModuleID.bondedPool.address
    public static let depositEscrow = ModuleID.depositEscrow.address
    public static let slashEscrow = ModuleID.slashEscrow.address
    public static let feeCollector = ModuleID.feeCollector.address

    /// Holds the deposits for balances, tokens and the storage of contracts. It is no `ModuleID`:
    /// chains of revision one have no record of it, and took payments to it.
    public static let deposits = Address(module: 8)

    public static let all = ModuleID.allCases.map(\.address)

    /// Whether the ledger itself holds the account, so that nobody could take out what it gets.
    static func holds(_ account: Address, in state: State) -> Bool {
        guard account == BalanceDeposits.account else { return all.contains(account) }
        // From revision two on, where the account has a use, a chain keeps what rules it had.
        return state.contains(.revisions)
    }

    /// Whether anybody may pay into the account: all but the ledger's own, save the treasury.
    static func acceptsPayments(_ account: Address) -> Bool {
        account == treasury || !all.contains(account)
    }
}
