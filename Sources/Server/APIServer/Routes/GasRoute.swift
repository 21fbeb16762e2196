import API
import Chain
import Ledger
import Synchronization

/// What the last blocks that had transactions paid for gas. Each block is looked at once.
final class PaidPricesCache: Sendable {
    static let blocksMax = 20
    /// How far back the first look goes: a quiet chain has few such blocks.
    private static let lookBackMax: UInt64 = 256

    private struct State {
        var head = Height.genesis
        /// The newest last.
        var blocks: [PaidPrices] = []
    }

    private let state = Mutex(State())

    func blocks(upTo head: Height, _ block: (Height) async -> FinalizedBlock?) async -> [PaidPrices]
    {
        var known = state.withLock { $0 }
        guard head > known.head else { return known.blocks }
        let lowest = max(known.head, head.lowered(by: PaidPricesCache.lookBackMax))
        var (height, newer) = (head, [PaidPrices]())
        // From the newest down, since a full block that has left the memory is dear to read.
        while height > lowest, newer.count < PaidPricesCache.blocksMax {
            let transactions = await block(height)?.block.body.transactions ?? []
            let offers = transactions.map(\.transaction).map {
                GasOffer(maxFee: $0.maxFee, gasLimit: $0.gasLimit)
            }
            if let prices = PaidPrices(of: offers) { newer.append(prices) }
            height = height.lowered(by: 1)
        }
        known.head = head
        known.blocks = (known.blocks + newer.reversed()).suffix(PaidPricesCache.blocksMax)
        state.withLock { if $0.head < known.head { $0 = known } }
        return known.blocks
    }
}

/// Estimates fees from recent blocks.
struct GasRoute: RouteGroup {
    let sources: RouteSources
    private let paidPrices = PaidPricesCache()
    let clearingPrices = ClearingPriceCache()

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.gas) { _, _ in
            let blocks = await paidPrices.blocks(upTo: await head()) { await finalizedBlock($0) }
            var json = GasJSON(
                floor: Queries.parameters(over: await node.state()).priceFloor,
                toExceed: await node.status().offerToExceed, paid: blocks)
            json.congestion = await congestionPrice().map { GasPriceJSON($0) }
            return json
        }
    }
}
