import Chain

// Recalled funds can pay for the same proposal's spends (<doc:Governance#Recalls>). That much stops
// counting on its original day, and `take` counts it again today.
extension OutflowLimits {
    /// Call this before the decisions run, while the streams still exist.
    func offsetRecalls(in decisions: [Decision], _ state: inout State) {
        for day in daysLowered(by: decisions, in: state) {
            state.write(.treasury(day.key), Amount(UInt64(clamping: day.amount)))
        }
    }

    /// The daily totals after the offset. Of several entries for one day, the last applies.
    func daysLowered(by decisions: [Decision], in state: State) -> [DailyTotals.Entry] {
        // Lower tracks come first, because their spends count against both limits.
        let recalls = decisions.compactMap { RecalledFunds($0, at: block, in: state) }
            .filter { ($0.track == .constitution) == (track == .constitution) }
            .sorted { $0.track < $1.track }
        var lowered: [DailyTotals.Entry] = []
        for (asset, sum) in Tracks.sums(of: Tracks.outflows(of: decisions)) {
            var outflow = sum
            for var funds in recalls where funds.asset == asset {
                for stored in totals(of: asset, on: funds.track).entries(at: block.now, in: state)
                where stored.expiry >= funds.expiry {
                    var day = lowered.last { $0.key == stored.key } ?? stored
                    let offset = min(outflow, funds.amount, day.amount)
                    guard offset > 0 else { continue }
                    outflow -= offset
                    funds.amount -= offset
                    day.amount -= offset
                    lowered.append(day)
                }
            }
        }
        return lowered
    }
}

/// The funds that a recall is about to return, and where their outflow was recorded.
private struct RecalledFunds {
    let asset: AssetID
    var amount: UInt128
    let track: Track
    /// When the outflow stops counting. Streams record header time, so a stall since then makes
    /// this too early, which can only shorten the offset.
    let expiry: Timestamp

    /// Nil unless the decision recalls a stream whose outflow still counts.
    init?(_ decision: Decision, at block: BlockContext, in state: State) {
        guard block.revision.offsetsRecalledFunds, case .recallStream(let id) = decision,
            let stream = try? Streams.record(id, in: state),
            let track = state.read(.proposal(stream.proposal), as: Proposal.self)?.vote?.spendTrack
        else { return nil }
        let owed = stream.management == nil ? stream.claimable(at: block.headerTime) : .zero
        asset = stream.plan.asset
        amount = UInt128(stream.total.lowered(by: stream.claimed.value + owed.value).value)
        self.track = track
        let age = block.headerTime.lowered(by: stream.createdAt.value)
        expiry = DailyTotals.expiry(of: block.now.lowered(by: age.value))
        guard expiry > block.now else { return nil }
    }
}
