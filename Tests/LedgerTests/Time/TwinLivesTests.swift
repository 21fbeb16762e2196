import Chain
import TestScale
import Testing

@testable import Ledger

/// No rule but those of the calendar can tell a chain that stood still from one that did not. If
/// one reads a header's time where people act, a vote, a jail or a release comes apart here.
@Suite struct TwinLivesTests {
    /// What ends a period, or comes at its end.
    private static let wanted: Set = [
        "executed", "rejected", "expired", "extended", "reopened", "pauseEnded",
        "executionFailed", "failed", "unbonded", "merged", "commissionChanged",
        "jailed", "unjailed", "escrowReleased", "stakeReturned",
    ]

    @Test(arguments: Revision.newestTwo)
    func `a standstill changes nothing on the chain's own clock`(revision: Revision) throws {
        var missing = Self.wanted
        // More lives than the first ones only until every period has ended somewhere.
        for seed in 0..<20 as Range<UInt64> where seed < 3 || !missing.isEmpty {
            var lives = try TwinLives(seed: seed, revision: revision)
            for _ in 0..<250 {
                if let problem = try lives.step() {
                    Issue.record("seed \(seed), height \(lives.steady.height): \(problem)")
                    return
                }
            }
            #expect(lives.halting.time > lives.steady.time)
            #expect(lives.halting.now == lives.steady.now)
            #expect(lives.difference() == nil, "seed \(seed)")
            missing.subtract(lives.seen)
        }
        #expect(missing == [])
    }
}
