import API
import Consensus
import Testing

@testable import Node

@Suite struct HealthLogTests {
    private func lines(_ steps: [(seconds: UInt64, problems: [HealthJSON.Issue])]) -> [String] {
        var log = HealthLog()
        return steps.flatMap { seconds, problems in
            log.note(problems, at: Instant(nanoseconds: seconds * 1_000_000_000))
                .map { "\(seconds) \($0.level) \($0.message)" }
        }
    }

    @Test func `a problem is logged when it lasts, its advice changes, time passes and it ends`() {
        let waiting = HealthJSON.Issue(.jailed, "jailed", advice: "wait")
        let free = HealthJSON.Issue(.jailed, "jailed", advice: "unjail")
        let found = lines([
            (0, [waiting]), (5, [waiting]), (20, [.init(.jailed, "other dates", advice: "wait")]),
            (30, [free]), (40, [.init(.behind, "behind")]), (629, [free]), (630, [free]),
            (640, []), (650, []),
        ])
        #expect(
            found == [
                "5 error jailed", "30 error jailed", "630 error jailed",
                "640 notice Health condition cleared: jailed.",
            ])
    }

    @Test func `a brief problem is not logged, but every stage of an upgrade is`() {
        let found = lines([
            (0, [.init(.clock, "off"), .init(.upgradePending, "voting")]),
            (4, [.init(.upgradePending, "queued")]), (9, [.init(.upgradePending, "queued")]),
        ])
        #expect(found == ["0 notice voting", "4 notice queued"])
    }
}
