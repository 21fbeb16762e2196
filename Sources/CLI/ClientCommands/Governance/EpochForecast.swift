import API
import Chain
import CommandSupport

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

    /// Measures the block rate over the last epoch's worth of blocks. A younger chain, or a node
    /// without those blocks, is taken to be quiet. The result is signed, so the node cannot
    /// postpone it by claiming a later epoch or an impossibly fast rate.
    init(_ client: Client, _ parameters: Parameters) async throws {
        let status = try await client.unverified(Routes.status).marked.value
        let count = max(1, parameters.epochLength)
        var blockTime = max(parameters.blockInterval, parameters.idleInterval)
        if status.height.value > count,
            let old = try? await client.unverified(Routes.block, status.height.value - count).marked
        {
            blockTime = status.timeMs.lowered(by: old.timeMs.value).value / count
        }
        let current = try await client.get(Routes.epoch, "latest").epoch
        self.init(current: current, blockTime: max(blockTime, parameters.blockInterval), parameters)
    }
}
