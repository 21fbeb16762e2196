import Chain
import Ledger

public struct HolderJSON: Codable, Sendable {
    public let account: AddressJSON
    public let balance: Amount
    /// Zero for any asset but the native token. It is also part of the bonded pool's balance.
    public let bonded: Amount

    public init(_ view: HolderView, _ chain: ChainDescription) {
        (account, balance, bonded) = (chain.text(view.account), view.balance, view.bonded)
    }
}
