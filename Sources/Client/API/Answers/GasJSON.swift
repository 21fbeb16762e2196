import Chain

/// A price of gas: so many base units of the native asset for so much gas.
public struct GasPriceJSON: Codable, Hashable, Sendable {
    public let numerator: Number
    public let denominator: Number

    public var offer: GasOffer {
        GasOffer(maxFee: Amount(numerator.value), gasLimit: denominator.value)
    }

    public init(_ offer: GasOffer) {
        numerator = Number(offer.maxFee.value)
        denominator = Number(offer.gasLimit)
    }
}

/// What the transactions of some blocks paid for gas.
public struct PaidPrices: Hashable, Sendable {
    public let low: GasOffer
    public let middle: GasOffer
    public let high: GasOffer

    /// nil for none.
    public init?(of offers: [GasOffer]) {
        let sorted = offers.sorted { $0.isLess(than: $1) }
        guard let first = sorted.first, let last = sorted.last else { return nil }
        (low, middle, high) = (first, sorted[sorted.count / 2], last)
    }

    /// Over several blocks, each of which counts the same, however many transactions it has.
    public init?(of blocks: [PaidPrices]) {
        guard let lows = PaidPrices(of: blocks.map(\.low)),
            let middles = PaidPrices(of: blocks.map(\.middle)),
            let highs = PaidPrices(of: blocks.map(\.high))
        else { return nil }
        (low, middle, high) = (lows.low, middles.middle, highs.high)
    }
}

/// What gas costs.
public struct GasJSON: Codable, Sendable {
    /// By the transactions of the last blocks that had any.
    public struct Paid: Codable, Sendable {
        public let low: GasPriceJSON
        public let middle: GasPriceJSON
        public let high: GasPriceJSON
        /// How many blocks.
        public let blocks: Number
    }

    /// No transaction may offer less.
    public let least: GasPriceJSON
    /// What gets into this node's pool now: more than `least` while that is full.
    public let entering: GasPriceJSON
    /// null where none of the last blocks had a transaction.
    @Nullable public var paid: Paid?
    /// While blocks are full, the price to exceed by an eighth; absent otherwise.
    public var congestion: GasPriceJSON?

    /// - Parameter offer: the cheapest one of a pool that is full.
    public init(floor: Ratio, toExceed offer: GasOffer?, paid blocks: [PaidPrices]) {
        let least = GasOffer(
            maxFee: Amount(UInt64(floor.numerator)), gasLimit: UInt64(floor.denominator))
        let raised = offer.flatMap { offer in
            offer.raised(forGas: offer.gasLimit).map {
                GasOffer(maxFee: $0, gasLimit: offer.gasLimit)
            }
        }
        self.least = GasPriceJSON(least)
        entering = GasPriceJSON(raised.map { least.isLess(than: $0) ? $0 : least } ?? least)
        paid = PaidPrices(of: blocks).map {
            Paid(
                low: GasPriceJSON($0.low), middle: GasPriceJSON($0.middle),
                high: GasPriceJSON($0.high), blocks: Number(blocks.count))
        }
    }
}
