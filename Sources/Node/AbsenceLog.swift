import API
import APIServer
import Consensus
import Logging
import ServiceLifecycle

/// Says in the log why the node's validator is not elected: as the node starts, when something else
/// is the cause or its operator can do something about it, and now and then.
struct AbsenceLog {
    struct Line: Hashable {
        let level: Logger.Level
        let message: String
        let advice: String?
    }

    static let repeatMilliseconds: UInt64 = 600_000

    private var said: (notice: AbsenceNotice, at: Instant)?

    /// - Returns: what is to be said now.
    mutating func note(_ notice: AbsenceNotice?, at now: Instant) -> Line? {
        guard let notice else {
            defer { said = nil }
            return said == nil
                ? nil
                : Line(
                    level: .notice,
                    message: "This validator will rejoin the validator set at the next election.",
                    advice: nil)
        }
        // Amounts and dates in it change all the time.
        if let said, said.notice.reason == notice.reason,
            said.notice.isActionable == notice.isActionable,
            now < said.at.advanced(byMilliseconds: AbsenceLog.repeatMilliseconds)
        {
            return nil
        }
        said = (notice, now)
        return Line(
            level: .warning, message: "This validator is not elected: \(notice.message).",
            advice: notice.advice)
    }

    /// Looks every few seconds until the node stops.
    static func run(_ node: NodeAccess, _ logger: Logger) async {
        await cancelWhenGracefulShutdown {
            var log = AbsenceLog()
            while (try? await Task.sleep(for: .seconds(10))) != nil {
                let status = await node.status()
                // What it knows of the chain is old, or about to change.
                guard status.isStarted, status.lag <= ProgressLog.lagEnd else { continue }
                let notice = await node.absence(after: status)
                guard let line = log.note(notice, at: MonotonicClock.now()) else { continue }
                logger.log(
                    level: line.level, "\(line.message)",
                    metadata: line.advice.map { ["advice": "\($0)"] })
            }
        }
    }
}
