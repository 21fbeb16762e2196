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

    /// Measures the block rate over the last complete epoch. A younger chain is taken to be quiet.
    /// The result is signed, so it uses only proven records.
    init(_ client: Client, _ parameters: Parameters) async throws {
        func end(of epoch: Epoch) async throws -> (height: Height, time: Timestamp)? {
            let record = try await client.get(Routes.epoch, epoch.value).value
            return record.endTime.flatMap { TimeText.parse($0.text) }.map {
                (record.lastHeight, $0)
            }
        }
        let current = try await client.get(Routes.epoch, "latest").epoch
        var blockTime = parameters.idleInterval
        if current.value >= 2, let old = try await end(of: current.lowered(by: 2)),
            let new = try await end(of: current.lowered(by: 1)), new.height > old.height
        {
            let blocks = new.height.value - old.height.value
            blockTime = new.time.lowered(by: old.time.value).value / blocks
        }
        self.init(current: current, blockTime: max(blockTime, parameters.blockInterval), parameters)
    }
}
