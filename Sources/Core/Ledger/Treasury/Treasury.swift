import Chain
import Cryptography
import StateTree

/// What belongs to all holders, and leaves only by a proposal.
public enum Treasury {
    public static func balance(of asset: AssetID = .native, in state: State) -> Amount {
        state.balance(of: ModuleAccounts.treasury, asset: asset)
    }

    /// Pays all recipients; the caller's checkpoint undoes the first payments if a later one fails.
    public static func spend(_ spend: TreasurySpend, in state: inout State) throws(Rejection) {
        for payment in spend.payments {
            try Transfers.transfer(
                payment.amount, of: payment.asset, from: ModuleAccounts.treasury,
                to: payment.recipient, as: .spend, in: &state)
        }
    }
}
