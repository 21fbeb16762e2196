import Chain

// Stake that leaves within one exit period shares a record, and starts unbonding when it ends.
extension Staking {
    /// The last epoch of the exit period that contains an epoch.
    static func exit(of epoch: Epoch, period: UInt64, _ revision: Revision, in state: State)
        -> Epoch
    {
        let regular = exit(of: epoch, period: period)
        guard revision.boundsExitPeriodInTime, let early: Epoch = state.read(.staking(.earlyExit)),
            early >= epoch
        else { return regular }
        return min(regular, early)
    }

    /// When a period ends, limits the next one to a day at the pace of the last epoch. On a quiet
    /// chain, 24 epochs would add up to five days to the unbonding period.
    static func planExitPeriod(_ clock: StakeClock, in state: inout State) {
        guard clock.revision.boundsExitPeriodInTime, clock.exit(in: state) == clock.epoch else {
            return
        }
        let epochsPerDay = Milliseconds.day / max(1, clock.elapsed(in: state))
        state.write(.staking(.earlyExit), clock.epoch.advanced(by: max(1, epochsPerDay)))
    }

    private static func exit(of epoch: Epoch, period: UInt64) -> Epoch {
        let period = max(1, period)
        let (end, overflow) = (epoch.value / period + 1).multipliedReportingOverflow(by: period)
        return Epoch(overflow ? .max : end - 1)
    }
}
