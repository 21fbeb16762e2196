import APIServer
import Chain
import Consensus
import Cryptography
import Ledger
import Logging
import Replica
import Synchronization

/// Logs and counts broken ledger invariants, and bans the transactions that a leader dropped for
/// one (<doc:StateAndEncoding#Broken-invariants>).
final class ViolationLog: Sendable {
    private struct State {
        var counts: [BrokenInvariant.Stage: UInt64] = [:]
        var quietUntil: [BrokenInvariant.Stage: Instant] = [:]
        var banned = RecentDigests(capacity: Mempool.Limits().remembered)
    }

    /// Anyone can repeat a violation for free, and must not fill the disk with log lines.
    private static let quietMilliseconds: UInt64 = 1_000

    private let logger: Logger
    private let state = Mutex(State())

    init(_ logger: Logger) {
        self.logger = logger
    }

    func record(_ violation: BrokenInvariant, during stage: BrokenInvariant.Stage) {
        let now = MonotonicClock.now()
        let shouldLog = state.withLock { state in
            state.counts[stage, default: 0] += 1
            // Only here: in a peer's block, a Byzantine leader could frame an honest transaction.
            if stage == .building, let id = violation.transaction {
                state.banned.insert(contentsOf: [id])
            }
            guard now >= state.quietUntil[stage] ?? now else { return false }
            state.quietUntil[stage] = now.advanced(byMilliseconds: Self.quietMilliseconds)
            return true
        }
        guard shouldLog else { return }
        logger.critical(
            "A ledger invariant is broken; the execution was discarded.",
            metadata: [
                "stage": "\(stage)", "invariant": "\(violation.invariant)",
                "transaction": "\(violation.transaction?.hex ?? "none")",
                "advice": "run `althing db check`, and report this line privately as a bug",
            ])
    }

    func isBanned(_ transaction: Digest) -> Bool {
        state.withLock { $0.banned.contains(transaction) }
    }

    var metric: MetricFamily {
        let counts = state.withLock { $0.counts }
        return MetricFamily(
            name: "ledger_broken_invariants_total",
            help: "Executions discarded because of a ledger bug, by stage.",
            content: .counter(
                BrokenInvariant.Stage.allCases.map {
                    MetricSample(.init(counts[$0] ?? 0), labels: [("stage", $0.rawValue)])
                }))
    }
}
