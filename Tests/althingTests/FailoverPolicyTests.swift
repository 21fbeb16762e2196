import Chain
import Host
import Testing

@testable import OperatorCommands

@Suite struct FailoverPolicyTests {
    /// Runs nodes `a` (active at first) and `b` for 20 minutes, with faults from second 100 on.
    ///
    /// - Parameter fault: changes a node's report, or sets it to nil for no heartbeat.
    /// - Returns: the seconds at which a node was promoted.
    private func promotions(
        hasNullified: Bool = false, isSigning: Bool = false,
        _ fault: (_ node: String, _ isActive: Bool, _ second: Int, inout NodeReport?) -> Void
    ) -> [Int] {
        var (policy, active, found) = (FailoverPolicy(), "a", [Int]())
        for second in 0..<1_200 {
            if isSigning { policy.signedAt = .seconds(second) }
            for node in ["a", "b"] {
                var report: NodeReport? = NodeReport()
                report?.height = Height(UInt64(second))
                report?.isSynced = true
                report?.hasQuorum = true
                if second >= 100 { fault(node, node == active, second, &report) }
                if let report { policy.hear(node, report, at: .seconds(second)) }
            }
            guard
                let next = policy.update(
                    active: active, standbys: [active == "a" ? "b" : "a"],
                    hasNullified: hasNullified, at: .seconds(second))
            else { continue }
            active = next
            found.append(second)
        }
        return found
    }

    @Test func `a faulty node is replaced once, and does not return when it recovers`() {
        #expect(promotions { if $0 == "a", $2 < 200 { $3 = nil } } == [105])
        #expect(promotions { if $0 == "a" { $3?.hasQuorum = false } } == [103])
        #expect(promotions { if $0 == "b", $2 < 110 { $3?.isMissingVotes = true } } == [103])
    }

    @Test func `brief or shared faults change nothing`() {
        #expect(promotions { if $1, $2 % 10 < 4 { $3 = nil } } == [])
        #expect(promotions { if $2 < ($1 ? 205 : 200) { $3 = nil } } == [])
        #expect(promotions { $3?.hasQuorum = false } == [])
    }

    @Test func `only a steady, synced standby is promoted`() {
        #expect(promotions { if $1 { $3 = nil } else { $3?.isSynced = false } } == [])
        #expect(promotions { if $1 { $3 = nil } else { $3?.height = Height(50) } } == [])
        #expect(promotions { $3?.hasQuorum = !$1 && $2 % 5 > 0 } == [])
    }

    @Test func `a standby's false claims do not depose a node that votes`() {
        #expect(promotions(isSigning: true) { $3?.isMissingVotes = !$1 } == [])
        #expect(promotions(isSigning: true) { $3?.isStalled = !$1 } == [])
    }

    @Test func `a standby without a quorum is the last resort`() {
        #expect(promotions { if $0 == "a" { $3 = nil } else { $3?.hasQuorum = false } } == [162])
    }

    @Test func `votes withheld for the startup check are no fault`() {
        let times = promotions { _, isActive, second, report in
            report?.isWatching = isActive && second < 120
            report?.isMissingVotes = second < 125
        }
        #expect(times.isEmpty)
    }

    @Test func `in a stall, only a node that owes its vote is replaced`() {
        #expect(promotions(hasNullified: true) { $3?.isStalled = true } == [])
        #expect(promotions { $3?.isStalled = $2 < 110 } == [103])
    }

    @Test func `failovers that do not help stop, or become rare`() {
        #expect(promotions { $3?.isMissingVotes = true } == [103, 224])
        let times = promotions { $3?.hasQuorum = !$1 }
        #expect(times.prefix(4) == [103, 164, 285, 526])
    }

    @Test func `a successor that worked is replaced without delay`() {
        #expect(promotions { if $0 == "a" ? $2 < 110 : $2 >= 130 { $3 = nil } } == [105, 135])
    }
}
