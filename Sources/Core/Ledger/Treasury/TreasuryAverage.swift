import Chain
import Cryptography
import StateTree

/// The treasury's average balance over 90 days, or over the chain's age while that is less.
///
/// It follows from I = Σ balance·Δt, which is updated when an epoch starts and sampled once a day.
enum TreasuryAverage {
    static let averageWindow = 90 * Milliseconds.day
    /// Assets of the treasury that have an average; what lies beyond is spent on the row of the
    /// constitution.
    static let assetsMax = 64
    private static let trimmedPerWrite = 4

    /// The average balance as a fraction: the integral over a time, and that time, at least 1.
    static func average(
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
        StateKeyRange(.treasurySample, asset)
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
