import Chain
import StateTree

/// How much of an asset proposals may spend or mint in 30 days (<doc:Governance#Outflow-limits>).
///
/// Each limit is a share of the treasury's average balance, or a floor if that is greater: 3 % for
/// small and medium spends, 10 % for those and large spends together, and a third for the
/// constitution track, which is counted separately so that it blocks no grants.
struct OutflowLimits {
    /// How long a spend may wait for a limit after its timelock has ended.
    static let waitMax = 45 * Milliseconds.day

    private struct Limit {
        let amount: UInt128
        let counting: [DailyTotals]
    }

    let track: Track
    var block: BlockContext
    /// When the proposal's vote opened; nil before that.
    var openedAt: Timestamp?

    /// Counts what a proposal has just taken out of the treasury, or rejects it.
    func take(_ sums: [(asset: AssetID, sum: UInt128)], in state: inout State) throws(Rejection) {
        guard track != .constitution || block.revision >= .two else { return }
        for (asset, sum) in sums
        where block.revision.limitsEveryAsset || !Tokens.isToken(asset, in: state) {
            let balance = UInt128(Treasury.balance(of: asset, in: state).value) + sum
            for limit in limits(of: asset, balance: balance, in: state) {
                let outflow = limit.counting.reduce(sum) { $0 + $1.sum(at: block.now, in: state) }
                guard outflow <= limit.amount else {
                    throw .treasury(
                        .outflowLimit(asset: asset, outflow: outflow, limit: limit.amount))
                }
            }
            totals(of: asset, on: track).add(sum, at: block.now, in: &state)
        }
    }

    /// Rejects a sum that would exceed a limit even without earlier outflow.
    func checkFitsAlone(_ sum: Amount, of asset: AssetID, in state: State) throws(Rejection) {
        let balance = UInt128(Treasury.balance(of: asset, in: state).value)
        for limit in limits(of: asset, balance: balance, in: state) where sum.value > limit.amount {
            throw .treasury(
                .outflowLimit(asset: asset, outflow: UInt128(sum.value), limit: limit.amount))
        }
    }

    /// When enough earlier spends will have stopped counting for these decisions to fit today's
    /// limits. Nil if they fit now, never will, or may not wait.
    func endOfWait(for decisions: [Decision], in state: State) -> Timestamp? {
        let revision = block.revision
        guard track == .constitution ? revision.defersEverySpend : revision.defersLimitedSpends
        else { return nil }
        let lowered = daysLowered(by: decisions, in: state)
        var end = block.now
        for (asset, sum) in Tracks.sums(of: Tracks.outflows(of: decisions)) {
            let balance = UInt128(Treasury.balance(of: asset, in: state).value)
            for limit in limits(of: asset, balance: balance, in: state) {
                guard sum <= limit.amount else { return nil }
                let earlier = limit.counting.flatMap { $0.entries(at: block.now, in: state) }
                    .map { day in lowered.last { $0.key == day.key } ?? day }
                var outflow = earlier.reduce(sum) { $0 + $1.amount }
                for day in earlier.sorted(by: { $0.expiry < $1.expiry })
                where outflow > limit.amount {
                    outflow -= day.amount
                    end = max(end, day.expiry)
                }
            }
        }
        return end > block.now ? end : nil
    }

    /// Counts a mint that is about to happen, or rejects it. The mints of 30 days may add half of
    /// the earlier supply, which costs holders a third of their share.
    static func take(_ mint: AssetMint, at now: Timestamp, in state: inout State) throws(Rejection)
    {
        let totals = DailyTotals { .minted(mint.asset, day: $0) }
        let supply = UInt128(state.supply(of: mint.asset).value)
        // The first tokens dilute nobody.
        guard supply > 0 else { return }
        let earlier = totals.sum(at: now, in: state)
        let minted = earlier + UInt128(mint.amount.value)
        let limit = (supply - min(supply, earlier)).dividedUp(by: 2)
        guard minted <= limit else {
            throw .treasury(.mintLimit(asset: mint.asset, minted: minted, limit: limit))
        }
        totals.add(UInt128(mint.amount.value), at: now, in: &state)
    }

    /// The track's own limit, and how much of it the last 30 days have used.
    fileprivate func view(of asset: AssetID, in state: State) -> OutflowView? {
        guard track != .constitution || block.revision >= .two,
            block.revision.limitsEveryAsset || !Tokens.isToken(asset, in: state)
        else { return nil }
        let balance = UInt128(Treasury.balance(of: asset, in: state).value)
        return limits(of: asset, balance: balance, in: state).first.map { limit in
            let used = limit.counting.reduce(0) { $0 + $1.sum(at: block.now, in: state) }
            return OutflowView(track: track, limit: limit.amount, used: used)
        }
    }

    func totals(of asset: AssetID, on track: Track) -> DailyTotals {
        if track == .constitution { return DailyTotals { .constitutionOutflow(asset, day: $0) } }
        let isSeparate = track >= .spendLarge && block.revision.separatesLargeSpends
        return DailyTotals { isSeparate ? .largeOutflow(asset, day: $0) : .outflow(asset, day: $0) }
    }

    /// - Parameter balance: the treasury's balance before the spend.
    private func limits(of asset: AssetID, balance: UInt128, in state: State) -> [Limit] {
        let smallFloor = floor(.outflowFloorSmall, of: asset, in: state)
        let largeFloor = floor(.outflowFloorLarge, of: asset, in: state)
        let (integral, time) = base(of: asset, balance: balance, in: state)
        let own = [totals(of: asset, on: track)]
        guard track != .constitution else {
            // Rounded up, so that no balance is locked permanently.
            let third = integral.dividedUp(by: 3 * UInt128(time))
            return [Limit(amount: max(largeFloor, third), counting: own)]
        }
        func share(percent: UInt128) -> UInt128 {
            let (product, overflow) = integral.multipliedReportingOverflow(by: percent)
            return overflow ? .max : product / (100 * UInt128(time))
        }
        let small = Limit(amount: max(smallFloor, share(percent: 3)), counting: own)
        let large = Limit(amount: max(largeFloor, share(percent: 10)), counting: own)
        guard block.revision.separatesLargeSpends else {
            return [track >= .spendLarge ? large : small]
        }
        let combined = Limit(
            amount: max(small.amount, large.amount),
            counting: [totals(of: asset, on: .spendSmall), totals(of: asset, on: .spendLarge)])
        return track >= .spendLarge ? [combined] : [small, combined]
    }

    /// The balance that limits are a share of, as a fraction. Anybody can create tokens, so the
    /// ledger keeps no average for them.
    private func base(
        of asset: AssetID, balance: UInt128, in state: State
    ) -> (integral: UInt128, time: UInt64) {
        let usesAverage =
            track == .constitution
            ? state.contains(.treasury(.treasuryIntegral(asset)))
            : !Tokens.isToken(asset, in: state)
        guard usesAverage else { return (balance, 1) }
        return TreasuryAverage.average(of: asset, balance: balance, at: block, in: state)
    }

    private func floor(_ floor: GeneralParameter, of asset: AssetID, in state: State) -> UInt128 {
        guard asset == .native else { return 0 }
        let parameters = Decisions.parameters(in: state)
        return UInt128(
            OutflowFloors.lowest(floor, since: openedAt ?? block.now, parameters, in: state))
    }
}

public struct OutflowView: Hashable, Sendable {
    public let track: Track
    public let limit: UInt128
    public let used: UInt128
}

extension Queries {
    public static func outflowLimits(
        of asset: AssetID, in block: BlockContext, over reader: some StateReader
    ) -> [OutflowView] {
        [Track.spendMedium, .spendLarge, .constitution].compactMap {
            OutflowLimits(track: $0, block: block).view(of: asset, in: State(over: reader))
        }
    }
}
