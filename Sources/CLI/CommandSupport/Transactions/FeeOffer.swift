import API
import Chain
import Ledger
import Terminal

/// What a command offers for gas: what `--fee` says, else the least that gets in.
struct FeeOffer {
    /// The highest fee that the person named.
    let named: Amount?
    let floor: Ratio
    /// The offer to outbid while the node's mempool or recent blocks are full.
    let toExceed: GasOffer?

    /// - Parameter mempool: the node's answer about it, if it was asked.
    init(named: Amount?, floor: Ratio, mempool: MempoolJSON? = nil, congestion: GasOffer? = nil) {
        self.named = named
        self.floor = floor
        let cheapest = mempool?.offerToExceed.map {
            GasOffer(maxFee: $0.maxFee, gasLimit: $0.gasLimit.value)
        }
        toExceed = [cheapest, congestion].compactMap(\.self).max { $0.isLess(than: $1) }
            .map { FeeEstimate.capped($0, floor: floor) }
    }

    /// The highest fee for a gas limit.
    ///
    /// - Parameter text: how the chain's people write an amount.
    func fee(forGas gas: UInt64, _ text: (Amount) -> String) throws -> Amount {
        guard let least = Fees.minimumFee(gasLimit: gas, floor: floor),
            let fee = toExceed.map({ $0.raised(forGas: gas) }) ?? least
        else {
            throw CommandError("fee.overflow", "the fee for \(gas) gas exceeds the maximum amount")
        }
        guard let named else { return max(fee, least) }
        guard named >= least else {
            throw CommandError(
                "fee.below_floor", "--fee is \(text(named)), but the minimum fee is \(text(least))",
                hint: "nothing was sent", exit: .usage)
        }
        return named
    }
}
