import API
import Consensus
import Logging

/// Decides when health problems are logged: once they have lasted a moment, when their advice
/// changes, at intervals, and when they end.
struct HealthLog {
    struct Line: Equatable {
        let level: Logger.Level
        let message: String
        let metadata: Logger.Metadata
    }

    private struct Entry {
        var due: Instant
        var logged: HealthJSON.Issue?
    }

    private static let graceMilliseconds: UInt64 = 5_000
    private static let repeatMilliseconds: UInt64 = 600_000
    /// `ProgressLog` and `ReplicaLoop` log these in more detail.
    private static let ignored: [HealthCause] = [.started, .genesis, .behind, .finality, .watching]
    /// These cannot flap, so they need no grace period.
    private static let immediate: [HealthCause] = [
        .upgradePending, .upgradeUnsupported, .historyUnverified, .haltHeight, .halt,
    ]

    private var entries: [String: Entry] = [:]

    mutating func note(_ problems: [HealthJSON.Issue], at now: Instant) -> [Line] {
        var (lines, previous) = ([Line](), entries)
        entries = [:]
        for problem in problems {
            let cause = HealthCause(rawValue: problem.cause)
            guard !Self.ignored.contains(where: { $0 == cause }) else { continue }
            // Each upgrade and stage is news, while the numbers in other messages keep changing.
            let isImmediate = Self.immediate.contains { $0 == cause }
            let key = isImmediate ? problem.message : problem.cause
            var entry =
                previous.removeValue(forKey: key)
                ?? Entry(
                    due: now.advanced(byMilliseconds: isImmediate ? 0 : Self.graceMilliseconds))
            if now >= entry.due || entry.logged.map({ $0.advice != problem.advice }) == true {
                entry = Entry(
                    due: now.advanced(byMilliseconds: Self.repeatMilliseconds), logged: problem)
                lines.append(
                    Line(
                        level: problem.level, message: problem.message,
                        metadata: ["cause": "\(problem.cause)", "advice": "\(problem.advice)"]))
            }
            entries[key] = entry
        }
        // A node that is behind does not assess its validator, which resolves nothing.
        guard !problems.contains(where: { $0.cause == HealthCause.behind.rawValue }) else {
            entries.merge(previous) { new, _ in new }
            return lines
        }
        let ended = Set(previous.values.compactMap { $0.logged?.cause })
            .subtracting(problems.map(\.cause))
        return lines
            + ended.sorted().map {
                Line(level: .notice, message: "Health condition cleared: \($0).", metadata: [:])
            }
    }
}

extension HealthJSON.Issue {
    fileprivate var level: Logger.Level {
        isCritical ? .error : severity == "warning" ? .warning : .notice
    }
}
