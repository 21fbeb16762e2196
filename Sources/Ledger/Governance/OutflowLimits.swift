import Chain
import Cryptography
import StateTree

/// How much decided spends may take out of the treasury in 30 days
/// (<doc:Governance#Outflow-limits>).
///
/// In each asset: at most max(floor, 3 % of the average) by spends on rows below spend-L, and
/// max(floor, 10 %) on spend-L, each counting all spends of both kinds. The floors are parameters
/// in the native asset; other assets have none. Tokens of users have no limit and no average.
///
/// Spends on the row of the constitution are counted apart, so that large decisions and small
/// grants do not block each other. Under revision one they have no limit. From revision two on they
/// take at most max(floor of spend-L, a third of the average), so that a holder who wins the
/// highest row by surprise does not have the treasury at once. The third is rounded up, and of an
/// asset whose average is not kept the balance counts: no limiter blocks an asset for ever.
///
/// Outflows are kept by the day, so that a sum reads at most 31 records; one counts until 30 whole
/// days have passed. The average is that of 90 days, from I = Σ balance·Δt as epoch starts leave it
/// (the state before an epoch's first block is the one after the last block of the epoch before),
/// with one remembered value of I for each day; over the chain's age while that is less.
enum OutflowLimits {
    static let window = 30 * Milliseconds.day
    static let averageWindow = 90 * Milliseconds.day
    /// Assets of the treasury that have an average; what lies beyond is spent on the row of the
    /// constitution.
    static let assetsMax = 64
    private static let trimmedPerWrite = 4

    /// Counts what a proposal took out, or refuses it.
    ///
    /// - Parameters:
    ///   - sums: what it took, already gone from the treasury.
    ///   - track: the row of its spends.
    static func take(
        _ sums: [(asset: AssetID, sum: UInt128)], on track: Track, at block: BlockContext,
        in state: inout State
    ) throws(Rejection) {
        let isHighest = track == .constitution
        guard !isHighest || block.revision >= .two else { return }
        let today = block.now.value / Milliseconds.day
        let first = block.now.lowered(by: window).value / Milliseconds.day
        for (asset, sum) in sums where !Tokens.isToken(asset, in: state) {
            func key(_ day: UInt64) -> StateKey {
                isHighest
                    ? .treasury(.constitutionOutflow(asset, day: day))
                    : .treasury(.outflow(asset, day: day))
            }
            let outflow = outflow(from: key(first), to: key(today + 1), in: state) + sum
            let limit = limit(of: asset, spent: sum, on: track, at: block, in: state)
            guard outflow <= limit else {
                throw .treasury(.outflowLimit(asset: asset, outflow: outflow, limit: limit))
            }
            let before: Amount = state.read(key(today)) ?? .zero
            let after = Amount(UInt64(clamping: UInt128(before.value) + sum))
            state.write(key(today), after)
            trim(before: key(first), in: &state)
        }
    }

    /// What spends took out on the days from one key to another, the last not included.
    private static func outflow(
        from first: StateKey, to last: StateKey, in state: State
    ) -> UInt128 {
        let range = StateKeyRange(from: first, to: last)
        return state.entries(in: range, limit: 64).reduce(0) { sum, entry in
            sum + UInt128(State.decode(entry.value, as: Amount.self).value)
        }
    }

    /// Removes days of the same asset that no longer count.
    private static func trim(before key: StateKey, in state: inout State) {
        let end = key.bytes
        let start = Array(end.dropLast(8)) + [UInt8](repeating: 0, count: 8)
        for _ in 0..<trimmedPerWrite {
            guard let entry = state.firstEntry(from: start, to: end) else { return }
            state.remove(key: entry.key)
        }
    }

    /// What may leave in 30 days.
    ///
    /// - Parameter spent: what left the balance a moment ago.
    private static func limit(
        of asset: AssetID, spent: UInt128, on track: Track, at block: BlockContext, in state: State
    ) -> UInt128 {
        let parameters = Decisions.parameters(in: state)
        let isLarge = track >= .spendLarge
        let floor =
            asset == .native
            ? (isLarge ? parameters.outflowFloorLarge : parameters.outflowFloorSmall) : .zero
        let balance = UInt128(Treasury.balance(of: asset, in: state).value) + spent
        let (integral, time) = average(of: asset, balance: balance, at: block, in: state)
        if track == .constitution {
            let isKept = state.contains(.treasury(.treasuryIntegral(asset)))
            let (whole, parts) = isKept ? (integral, 3 * UInt128(time)) : (balance, 3)
            return max(UInt128(floor.value), whole.dividedUp(by: parts))
        }
        // At most 2^64 · 2^63 · 10.
        let (product, overflow) = integral.multipliedReportingOverflow(by: isLarge ? 10 : 3)
        let part = overflow ? .max : product / (100 * UInt128(time))
        return max(UInt128(floor.value), part)
    }

    /// The average balance as a fraction: the integral over a time, and that time, at least 1.
    private static func average(
        of asset: AssetID, balance: UInt128, at block: BlockContext, in state: State
    ) -> (integral: UInt128, time: UInt64) {
        let now = block.now
        let genesis = state.read(.chainFacts, as: ChainFacts.self)?.time ?? now
        let last = state.read(.proposals(.round), as: ProposalRound.self)?.startedAt ?? genesis
        let known: TreasuryIntegral? = state.read(.treasury(.treasuryIntegral(asset)))
        let elapsed = now.value - min(last.value, now.value)
        let sum = (known?.sum ?? 0) + balance * UInt128(elapsed)
        let start = now.lowered(by: averageWindow)
        if let sample = sample(of: asset, at: start, in: state), sample.at < now {
            return (sum - min(sample.sum, sum), now.value - sample.at.value)
        }
        let age = now.value - min(max(genesis, start).value, now.value)
        return age == 0 ? (balance, 1) : (sum, age)
    }

    /// The last remembered integral at or before a time.
    private static func sample(
        of asset: AssetID, at time: Timestamp, in state: State
    ) -> TreasuryIntegral? {
        let range = samples(of: asset)
        var found: TreasuryIntegral?
        for entry in state.entries(in: range, limit: 2 + trimmedPerWrite) {
            let sample: TreasuryIntegral = State.decode(entry.value)
            guard sample.at <= time else { break }
            found = sample
        }
        return found
    }

    private static func samples(of asset: AssetID) -> StateKeyRange {
        StateKeyRange(.governance, kind: 42, asset)
    }

    // MARK: Epoch starts

    /// Brings the integrals up to now.
    ///
    /// - Parameter last: up to when they reach.
    static func integrate(from last: Timestamp, at block: BlockContext, in state: inout State) {
        let elapsed = UInt128(block.now.value - min(last.value, block.now.value))
        for (asset, balance) in holdings(in: state) {
            let key = StateKey.treasury(.treasuryIntegral(asset))
            let before: TreasuryIntegral? = state.read(key)
            guard before != nil || hasRoom(in: state) else { continue }
            let sum = (before?.sum ?? 0).addingReportingOverflow(
                UInt128(balance.value) * elapsed)
            guard !sum.overflow else { continue }
            state.write(key, TreasuryIntegral(sum: sum.partialValue, at: block.now))
        }
        remember(at: block, in: &state)
    }

    /// The treasury's first balances. Anybody may send it any number of tokens, so from a token
    /// the search goes on at the next asset that holders made.
    private static func holdings(in state: State) -> [(AssetID, Amount)] {
        func asset(_ entry: StateEntry) -> AssetID {
            AssetID(endOf: entry.key)
        }
        var holdings: [(AssetID, Amount)] = []
        var next: AssetID? = .native
        while let first = next, holdings.count < assetsMax {
            let balances = StateKeyRange(
                from: .balance(ModuleAccounts.treasury, first),
                to: .balance(ModuleAccounts.treasury, AssetID(.max)))
            guard let entry = state.firstEntry(in: balances) else { break }
            let id = asset(entry)
            if Tokens.isToken(id, in: state) {
                next = state.firstEntry(in: .assetRecords.after(.assets(.asset(id)))).map(asset)
            } else {
                holdings.append((id, State.decode(entry.value)))
                next = id.advanced(by: 1)
            }
        }
        return holdings
    }

    private static let integrals = StateKeyRange(
        from: .treasury(.treasuryIntegral(.native)),
        to: .treasury(.treasuryIntegral(AssetID(.max))))

    private static func hasRoom(in state: State) -> Bool {
        state.entries(in: integrals, limit: assetsMax).count < assetsMax
    }

    /// Keeps each integral once a day, and of those older than the average's time only the last.
    private static func remember(at block: BlockContext, in state: inout State) {
        let day = block.now.value / Milliseconds.day
        let start = block.now.lowered(by: averageWindow)
        for entry in state.entries(in: integrals, limit: assetsMax) {
            let asset = AssetID(endOf: entry.key)
            let key = StateKey.treasury(.treasurySample(asset, day: day))
            guard !state.contains(key) else { continue }
            let integral: TreasuryIntegral = State.decode(entry.value)
            state.write(key, TreasuryIntegral(sum: integral.sum, at: block.now))
            let oldest = state.entries(in: samples(of: asset), limit: 1 + trimmedPerWrite)
            for (old, next) in zip(oldest, oldest.dropFirst()) {
                let sample: TreasuryIntegral = State.decode(next.value)
                guard sample.at <= start else { break }
                state.remove(key: old.key)
            }
        }
    }
}
