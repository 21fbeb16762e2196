// Protocol versions 1 and 2 need an upgrade window in epochs; later versions only accept one.

import API
import Chain
import CommandSupport
import Texts

/// In which epoch an upgrade that is proposed now will be executed. That depends on traffic.
struct EpochForecast {
    /// If the chain is busy throughout and a petition reopens the vote.
    let latest: Epoch
    /// Opens a full-length window that contains the execution at the current block rate. Where
    /// possible it is early enough not to delay the upgrade if the chain turns quiet.
    let windowStart: Epoch

    /// - Parameter blockTime: the recent average, in milliseconds.
    init(current: Epoch, blockTime: UInt64, _ parameters: Parameters) {
        func epochs(in time: UInt64, blockTime: UInt64) -> UInt64 {
            time / max(1, blockTime) / max(1, parameters.epochLength)
        }
        let row = parameters.row(.protocol)
        let usual = row.period.advanced(clampingBy: row.delay)
        let longest = usual.advanced(clampingBy: parameters.petitionPeriod)
            .advanced(clampingBy: row.delay)
        let slowest = max(blockTime, parameters.idleInterval)
        func start(covering blockTime: UInt64) -> Epoch {
            current.advanced(by: epochs(in: longest, blockTime: blockTime))
                .lowered(by: UpgradePlan.windowMax - 2)
        }
        let quiet = current.advanced(by: epochs(in: usual, blockTime: slowest))
        let expected = current.advanced(by: epochs(in: usual, blockTime: blockTime))
        let first = max(
            current.advanced(by: 1), min(quiet, start(covering: parameters.blockInterval)),
            min(expected, start(covering: blockTime)))
        windowStart = min(first, current.advanced(by: UpgradePlan.aheadMax))
        latest = current.advanced(by: epochs(in: longest, blockTime: parameters.blockInterval))
    }

    /// The result is signed, so it uses only proven records.
    init(_ client: Client, _ parameters: Parameters) async throws {
        let current = try await client.get(Routes.epoch, "latest").epoch
        var ended: [EpochJSON] = []
        for epoch in current.lowered(by: 2).value..<current.value {
            ended.append(try await client.get(Routes.epoch, epoch).value)
        }
        self.init(current: current, blockTime: Self.blockTime(over: ended, parameters), parameters)
    }

    /// The average between the ends of these epochs. Without an epoch's worth of blocks between
    /// them, as on a new or restarted chain, the chain is taken to be quiet.
    static func blockTime(over epochs: [EpochJSON], _ parameters: Parameters) -> UInt64 {
        let quiet = max(parameters.blockInterval, parameters.idleInterval)
        guard let old = epochs.first, let new = epochs.last,
            let start = old.endTime.flatMap({ TimeText.parse($0.text) }),
            let end = new.endTime.flatMap({ TimeText.parse($0.text) })
        else { return quiet }
        let blocks = new.lastHeight.lowered(by: old.lastHeight.value).value
        guard blocks >= max(1, parameters.epochLength) else { return quiet }
        let average = end.lowered(by: start.value).value / blocks
        // A slower average comes from an outage, which says nothing about the coming weeks.
        let slowest = max(quiet, Parameters.standard.idleInterval)
        return min(max(parameters.blockInterval, average), slowest)
    }
}
