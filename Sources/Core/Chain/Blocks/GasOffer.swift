/// What a transaction offers for gas at most: its highest fee for its gas limit.
public struct GasOffer: Hashable, Sendable {
    public let maxFee: Amount
    public let gasLimit: UInt64

    public init(maxFee: Amount, gasLimit: UInt64) {
        self.maxFee = maxFee
        self.gasLimit = gasLimit
    }

    /// Whether this one offers less for each gas.
    public func isLess(than other: GasOffer) -> Bool {
        UInt128(maxFee.value) * UInt128(other.gasLimit)
            < UInt128(other.maxFee.value) * UInt128(gasLimit)
    }

    /// The least highest fee that offers an eighth more for each gas; nil if no amount does.
    public func raised(forGas gas: UInt64) -> Amount? {
        guard gasLimit > 0 else { return nil }
        let (product, overflow) = (UInt128(maxFee.value) * UInt128(gas))
            .multipliedReportingOverflow(by: 9)
        guard !overflow else { return nil }
        let (fee, rest) = product.quotientAndRemainder(dividingBy: 8 * UInt128(gasLimit))
        return UInt64(exactly: fee + (rest > 0 ? 1 : 0)).map { Amount($0) }
    }
}
