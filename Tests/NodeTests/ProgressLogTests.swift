import API
import Chain
import Consensus
import Cryptography
import Logging
import Testing

@testable import Node

@Suite struct ProgressLogTests {
    private static func status(
        height: UInt64 = 100, of networkHeight: UInt64? = nil, _ standsStill: Standstill? = nil
    ) -> NodeStatus {
        NodeStatus(
            version: "1", nodeID: "ab", isStarted: true, isSyncing: false,
            networkHeight: Height(networkHeight ?? height), height: Height(height),
            hash: Digest(.block, []), timestamp: Timestamp(0), view: .zero, epoch: .zero,
            finalizedView: .zero, peerCount: 3, mempoolCount: 0, mempoolByteCount: 0,
            standsStill: standsStill)
    }

    private static func standstill(_ seconds: UInt64, missing: [UInt16]) -> Standstill {
        Standstill(
            milliseconds: seconds * 1_000,
            presence: Standstill.Presence(
                power: UInt64(4 - missing.count), totalPower: 4,
                missing: missing.map {
                    Standstill.Missing(
                        index: $0, moniker: "v\($0)", operatorAddress: nil, power: 1)
                }))
    }

    private static func at(_ seconds: UInt64) -> Instant {
        Instant(nanoseconds: seconds * 1_000_000_000)
    }

    @Test func `a standstill is said at once, when somebody comes or goes, and each minute`() {
        var log = ProgressLog()
        #expect(log.note(Self.status(), at: Self.at(1)) == nil)
        let first = log.note(Self.status(Self.standstill(15, missing: [2, 3])), at: Self.at(2))
        #expect(first?.level == .error)
        #expect(
            first?.message
                == "The chain has stalled: no block for 15s: 50 % of the voting power is "
                + "online, but more than two thirds is required; missing: v2, v3.")
        for second in 3..<62 as Range<UInt64> {
            let status = Self.status(Self.standstill(13 + second, missing: [2, 3]))
            #expect(log.note(status, at: Self.at(second)) == nil)
        }
        #expect(
            log.note(Self.status(Self.standstill(75, missing: [2, 3])), at: Self.at(62)) != nil)
        #expect(log.note(Self.status(Self.standstill(76, missing: [3])), at: Self.at(63)) != nil)
        #expect(log.note(Self.status(), at: Self.at(64))?.message == "The chain has resumed.")
        #expect(log.note(Self.status(), at: Self.at(65))?.level == .info)
        #expect(log.note(Self.status(), at: Self.at(66)) == nil)
    }

    @Test func `a node that does well says so after ten seconds and then each minute`() {
        var log = ProgressLog()
        let lines = (0..<140 as Range<UInt64>).compactMap { second in
            log.note(Self.status(height: 100 + 2 * second), at: Self.at(second))?.message
        }
        #expect(
            lines == [
                "Height 120, 20 blocks in 10s, 3 peers.", "Height 240, 120 blocks in 60s, 3 peers.",
                "Height 360, 120 blocks in 60s, 3 peers.",
            ])
    }

    @Test func `a node that syncs says target, share and the time left`() {
        var log = ProgressLog()
        #expect(
            log.note(Self.status(height: 1_000, of: 50_000), at: Self.at(0))?.message
                == "Syncing: 1000 of 50000 blocks, 2 %.")
        #expect(log.note(Self.status(height: 1_900, of: 50_000), at: Self.at(9)) == nil)
        #expect(
            log.note(Self.status(height: 2_000, of: 50_000), at: Self.at(10))?.message
                == "Syncing: 2000 of 50000 blocks, 4 %, about 8m1s left.")
        #expect(log.note(Self.status(height: 49_997, of: 50_000), at: Self.at(11)) == nil)
        #expect(
            log.note(Self.status(height: 50_000), at: Self.at(490))?.message
                == "Synced to block 50000.")
    }

    @Test func `nothing can be said of the time left before anything came`() {
        #expect(ProgressLog.milliseconds(for: 100, after: 0, in: 1_000) == nil)
        #expect(ProgressLog.milliseconds(for: .max, after: 1, in: .max) != nil)
    }

    @Test(
        arguments: [([], 0), ([7], 7), ([7, 900], 7), ([7, 8, 900], 8), ([0, 0, 900, 900], 0)]
            as [([UInt64], UInt64)])
    func `no single peer makes a node think that it is behind`(_ heads: [UInt64], _ height: UInt64)
    {
        #expect(AccessParts.claimedHeight(heads) == Height(height))
    }
}
