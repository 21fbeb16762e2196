import API
import Chain
import Terminal
import Texts

extension UpgradeJSON.Scheduled {
    var window: String {
        windowEndMs.map { "epochs from \(firstEpoch) until \(WhenText.time($0))" }
            ?? "epochs \(firstEpoch) to \(lastEpoch)"
    }

    /// Of the power, that is ready.
    var share: String { PercentText.print(readyPower.value, of: totalPower.value) }
}

extension UpgradeJSON.Seat {
    var readiness: String { ready ? "ready" : "not ready" }
}
