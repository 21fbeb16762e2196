import Codec
import Cryptography

extension AssetMint {
    /// As the row of spends counts it.
    public var payment: TreasuryPayment {
        TreasuryPayment(recipient: recipient, asset: asset, amount: amount)
    }
}
