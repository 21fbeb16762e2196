import Chain
import Cryptography
import Testing

@testable import API
@testable import APIServer

@Suite struct AbsenceNoticeTests {
    /// As a chain knows it whose last block came at this second.
    private static func notice(
        _ reason: JailReason, at second: UInt64, since: Timestamp? = Timestamp(20_000)
    ) -> AbsenceNotice {
        let status = NodeStatus(
            version: "1", nodeID: "ab", isStarted: true, isSyncing: false,
            networkHeight: Height(1), height: Height(1), hash: Digest(.block, []),
            timestamp: Timestamp(second * 1_000), view: .zero, epoch: .zero, finalizedView: .zero,
            peerCount: 0, mempoolCount: 0, mempoolByteCount: 0, stood: 1_000)
        return AbsenceNotice(
            Jail(reason: reason, until: Timestamp(60_000)), since: since,
            DeadlineDates(after: status))
    }

    @Test func `a jail without an offence comes from a restart`() {
        #expect(Self.notice(.downtime, at: 60, since: nil).message == "jailed by a chain restart")
    }

    @Test func `a jail is told with its dates, and unjail once its time is over`() {
        let before = Self.notice(.downtime, at: 60)
        #expect(before.message == "jailed for downtime since 1970-01-01T00:00:21.000Z")
        #expect(
            before.advice == "from 1970-01-01T00:01:01.000Z, the operator can unjail it: althing "
                + "validator unjail")
        #expect(!before.isActionable)
        let after = Self.notice(.downtime, at: 61)
        #expect(after.advice == "now the operator can unjail it: althing validator unjail")
        #expect(after.isActionable)
        #expect(Self.notice(.equivocation, at: 61).advice?.contains("rotate-key") == true)
    }
}
