import API
import Chain
import Ledger
import Synchronization

/// The clearing prices of the latest blocks. Each block is read once.
final class ClearingPriceCache: Sendable {
    private let known = Mutex<[Height: GasOffer?]>([:])

    func prices(upTo head: Height, _ block: (Height) async -> FinalizedBlock?) async -> [GasOffer] {
        let heights = (0..<UInt64(FeeEstimate.blockCount)).map { head.lowered(by: $0) }
        var prices = known.withLock { $0.filter { heights.contains($0.key) } }
        for height in heights where height > .genesis && prices.index(forKey: height) == nil {
            guard let found = await block(height) else { continue }
            let price = FeeEstimate.clearingPrice(of: found.block, receipts: found.receipts)
            prices.updateValue(price, forKey: height)
        }
        known.withLock { $0 = prices }
        return prices.values.compactMap(\.self)
    }
}

extension GasRoute {
    /// What a transaction must outbid while blocks are full; nil otherwise.
    func congestionPrice() async -> GasOffer? {
        let status = await node.status()
        guard status.mempoolCount > 0 else { return nil }
        let prices = await clearingPrices.prices(upTo: status.height) { await finalizedBlock($0) }
        guard !prices.isEmpty else { return nil }
        let floor = Queries.parameters(over: await node.state()).priceFloor
        return FeeEstimate.offerToExceed(prices, floor: floor)
    }
}
