import Chain

/// The gas price that gets a transaction into full blocks. It follows from fees that were paid,
/// because offers that only wait in the mempool cost nothing to make.
public enum FeeEstimate {
    /// How many of the latest blocks count.
    public static let blockCount = 3
    /// Clients outbid each other automatically only up to this multiple of the minimum price.
    private static let multipleMax: UInt64 = 100

    /// The price that a full block's cheapest quarter of gas reached; nil if the block had space.
    /// The very cheapest say nothing: they used the reserved space or filled a gap.
    public static func clearingPrice(of block: Block, receipts: [Receipt]) -> GasOffer? {
        let transactions = block.body.transactions
        let bytes = transactions.reduce(0) { $0 + $1.encodedByteCount }
        guard
            block.header.gasUsed >= block.header.gasLimit / 10 * 9
                || bytes >= Limits.transactionsBytesMax / 10 * 9
        else { return nil }
        let offers = transactions.map(\.transaction).map {
            GasOffer(maxFee: $0.maxFee, gasLimit: $0.gasLimit)
        }
        var gas: UInt64 = 0
        for (offer, receipt) in zip(offers, receipts).sorted(by: { $0.0.isLess(than: $1.0) }) {
            gas += receipt.gasUsed
            if gas >= block.header.gasUsed / 4 { return offer }
        }
        return nil
    }

    /// The offer to exceed; nil unless most of the latest blocks were full, so that one leader
    /// cannot raise it.
    ///
    /// - Parameter prices: the clearing prices of those among them that were full.
    public static func offerToExceed(_ prices: [GasOffer], floor: Ratio) -> GasOffer? {
        guard prices.count > blockCount / 2 else { return nil }
        return capped(prices.sorted { $1.isLess(than: $0) }[blockCount / 2], floor: floor)
    }

    /// Bounds an offer that clients outbid automatically. Every input of an estimate passes here.
    public static func capped(_ offer: GasOffer, floor: Ratio) -> GasOffer {
        let cap = GasOffer(
            maxFee: Amount(multipleMax * UInt64(floor.numerator)),
            gasLimit: UInt64(floor.denominator))
        return cap.isLess(than: offer) ? cap : offer
    }
}
