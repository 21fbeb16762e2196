import API
import Chain
import Terminal
import Texts

extension UpgradeJSON.Scheduled {
    package var window: String {
        windowEndMs.map { "epochs from \(firstEpoch) until \(WhenText.time($0))" }
            ?? "epochs \(firstEpoch) to \(lastEpoch)"
    }

    /// Of the power, that is ready.
    package var share: String { PercentText.print(readyPower.value, of: totalPower.value) }
}

extension UpgradeJSON.Seat {
    package var readiness: String { ready ? "ready" : "not ready" }
}
