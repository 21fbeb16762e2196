import Chain
import StateTree

/// How fast blocks come, and what follows from it for heights to come. All times that it tells are
/// of the chain's own clock, as the deadlines of stake are.
struct StakePace {
    /// So many blocks, at least, are needed to tell.
    private static let blocksMin: UInt64 = 8

    private let height: Height
    private let now: Timestamp
    private let epoch: Epoch
    private let parameters: Parameters
    private let pace: BlockPace

    init(_ point: ChainPoint, in state: State) {
        height = point.height
        now = point.time.lowered(by: ChainTime.stood(in: state))
        epoch = Epochs.current(in: state)
        parameters = Rules(over: state.base).parameters
        let measured = point.pace ?? StakePace.average(point, epoch, parameters, in: state)
        // Only an outage is this slow, or a development chain whose clock was advanced.
        let slowest = 10 * max(parameters.blockInterval, parameters.idleInterval, 1)
        let isOutage =
            parameters.kind != .development && measured.milliseconds / measured.blocks > slowest
        pace = isOutage ? BlockPace(blocks: 10, milliseconds: slowest) : measured
    }

    /// What the state alone tells: the average since the beginning of the epoch before.
    private static func average(
        _ point: ChainPoint, _ epoch: Epoch, _ parameters: Parameters, in state: State
    ) -> BlockPace {
        // Since the beginning of the epoch before, so that a new epoch has something to tell by.
        let starts = [epoch.lowered(by: 1), epoch].compactMap { epoch in
            state.read(.epoch(epoch), as: EpochRecord.self)?.start?.base
        }
        guard let base = starts.first(where: { $0.height > .genesis }) ?? starts.first,
            point.height >= base.height.advanced(by: blocksMin),
            point.time > base.timestamp
        else {
            return BlockPace(
                blocks: 1,
                milliseconds: max(parameters.blockInterval, parameters.idleInterval, 1))
        }
        return BlockPace(
            blocks: point.height.value - base.height.value,
            milliseconds: point.time.value - base.timestamp.value)
    }

    /// When a height is likely to be reached; now if it is already.
    func time(of other: Height) -> Timestamp {
        guard other > height else { return now }
        let rest = other.value - height.value
        let wait = multiplyDividingUp(rest, pace.milliseconds, by: pace.blocks) ?? .max
        return now.advanced(by: wait)
    }

    /// When what left at `exit` is free: t > end(x + 1) + unbonding.
    func release(of exit: Epoch, in state: State) -> StakeRelease {
        let last = exit.advanced(by: 1)
        let record = state.read(.epoch(last), as: EpochRecord.self)
        if let end = record?.endTime {
            let time = end.advanced(by: parameters.unbonding).advanced(by: 1)
            return StakeRelease(
                exit: exit, isFree: now >= time,
                expected: ExpectedTime(time: time, isEstimate: false))
        }
        let end = time(of: record?.last ?? boundary(of: last, in: state))
        return StakeRelease(
            exit: exit, isFree: false,
            expected: ExpectedTime(
                time: end.advanced(by: parameters.unbonding), isEstimate: true))
    }

    /// The last height of an epoch whose record is not written yet: epochs as long as one that was
    /// elected now.
    private func boundary(of last: Epoch, in state: State) -> Height {
        let known = epoch.advanced(by: 1)
        guard let record = state.read(.epoch(known), as: EpochRecord.self), last > known else {
            return height
        }
        let (length, overflow) = parameters.epochLength.multipliedReportingOverflow(
            by: last.value - known.value)
        return record.last.advanced(by: overflow ? .max : length)
    }
}
