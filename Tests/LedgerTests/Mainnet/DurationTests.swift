import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Durations that people state hold in time, whatever the block rate.
@Suite(.slow) struct DurationTests {
    private static let day = Milliseconds.day

    /// Remedy for ALT-27.
    @Test(arguments: [(1_001, "ok"), (1_000, "tx.expired")] as [(UInt64, String)])
    func `a transaction expires at its time`(span: UInt64, code: String) throws {
        for revision in [Revision.two, .newest] {
            let net = try Mainnet(revision, age: 0)
            var transaction = net.chain.transaction([.staking(.claim)], from: Mainnet.alice)
            transaction.expiresAt = net.now.advanced(by: span)
            #expect(
                try net.attempt(net.chain.signed(transaction))
                    == (revision == .two ? "tx.needs_version" : code))
        }
    }

    @Test func `a stream starts when its proposal is executed`() throws {
        let net = try Mainnet()
        let schedule = StreamSchedule.linear(
            amount: .whole(30_000), start: Timestamp(0), cliff: Timestamp(10 * Self.day),
            end: Timestamp(30 * Self.day))
        try net.outcome(
            of: net.approve(.stream(StreamPlan(recipient: Mainnet.bob, afterExecution: schedule))))
        try net.wait(days: 9)
        #expect(try net.attempt(.claimStream(StreamID(1)), from: Mainnet.bob) != "ok")
        try net.wait(days: 6)
        try net.send(.claimStream(StreamID(1)), from: Mainnet.bob)
        #expect((1_014_999...1_015_000).contains(net.tokens(of: Mainnet.bob)))
    }

    @Test(arguments: [false, true])
    func `an upgrade window opens at execution and lasts in time`(becomesReady: Bool) throws {
        let net = try Mainnet()
        let plan = UpgradePlan(name: "next", version: ProtocolVersion.hash(of: "next"))
        let id = try net.approve(.upgrade(plan))
        try net.wait(for: id, toLeave: .voting)
        try net.petition(.reopen, id, signers: 2)
        #expect(try net.outcome(of: id) == .executed)
        try net.wait(days: 41)
        #expect(Queries.scheduledUpgrade(over: net.chain.state)?.postponements == 2)
        if becomesReady { net.chain.software = SoftwareVersions(alsoKnown: [plan.version]) }
        try net.wait(days: 2)
        #expect(Queries.scheduledUpgrade(over: net.chain.state) == nil)
        #expect(
            (Queries.protocolVersion(over: net.chain.state).hash == plan.version) == becomesReady)
    }

    @Test func `version 2 still rejects a window without epochs`() throws {
        let net = try Mainnet(.two, age: 0)
        let plan = UpgradePlan(name: "3", version: Revision.newest.version)
        #expect(try net.attempt(net.submission([.upgrade(plan)])) == "gov.upgrade_window")
    }

    @Test(arguments: [Revision.two, .newest])
    func `a quiet chain adds about a day to unbonding`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 6)
        try net.send(.staking(.undelegate(from: .pool(Community.operators[0]), amount: .all)))
        try net.wait(days: 22, hours: 6)
        try net.send(.staking(.claim))
        #expect((net.tokens(of: Mainnet.alice) > 1_000_000) == (revision != .two))
    }
}
