import Codec
import Discovery
import Testing

@testable import Simulator

@Suite struct PeerWorldTests {
    @Test(arguments: [1, 2, 3, 4] as [UInt64])
    func `D6 D7 thirty nodes form from one address, and heal`(seed: UInt64) {
        let plan = PeerPlan(seed: seed)
        let outcome = PeerWorld(plan).run()
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
        #expect((outcome.healedMilliseconds != nil) == (plan.event != .nothing))
        #expect(outcome.liarCallsMax == (plan.hasLiars ? 2 : 0))
    }

    /// With these a node once lacked its last network for minutes: its datagrams were lost, or its
    /// calls had failed during a partition.
    @Test(arguments: [(86, 30), (6, 10), (9, 10), (113, 10), (145, 30)] as [(UInt64, Int)])
    func `D6 D7 a node finds the last of few networks`(seed: UInt64, nodes: Int) {
        var plan = PeerPlan(seed: seed)
        plan.nodes = nodes
        let outcome = PeerWorld(plan).run()
        if plan.event == .partition {
            #expect(outcome.successfulRedials > 0)
        } else {
            #expect(outcome.consecutiveLossesMax >= 2)
        }
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
    }

    /// Of the five that are left none both takes calls and has UDP, but one takes calls.
    @Test(arguments: [733, 964] as [UInt64])
    func `D7 survivors behind NAT meet at one that has no UDP`(seed: UInt64) {
        var plan = PeerPlan(seed: seed)
        plan.nodes = 10
        var random = SeededRandom(seed: seed)
        let left = (0..<10).map { PeerHost(number: $0, &random) }[5...]
        #expect(plan.event == .halfGone && left.allSatisfy { $0.isHidden || $0.isDeaf })
        #expect(left.contains { !$0.isHidden })
        let outcome = PeerWorld(plan).run()
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
    }

    @Test func `D6 D8 nodes without UDP get in though the known address is full`() {
        var plan = PeerPlan(seed: 12)
        plan.nodes = 120
        let outcome = PeerWorld(plan).run()
        #expect(outcome.violations.isEmpty, "\(outcome.violations)")
    }

    @Test func `a seed of peers replays exactly`() {
        #expect(PeerWorld(PeerPlan(seed: 6)).run() == PeerWorld(PeerPlan(seed: 6)).run())
    }

    @Test func `the checker of peers finds what breaks each of its rules`() {
        let liars = PeerLiars.records.map { $0.endpoints[0] }
        let hearsay = PeerPacket(
            chain: PeerPlan.chain, nonce: 0, sender: nil,
            body: .answer(seen: liars[0], records: [PeerLiars.records[1]]))
        let cases: [(PeerBook.Input, [PeerBook.Effect])] = [
            (.datagram([1], from: liars[0]), [.datagram([1, 0], to: liars[0])]),
            (.tick, [.call(PeerLiars.forbidden[1], key: nil)]),
            (.tick, Array(repeating: .datagram([1], to: PeerLiars.dead[0]), count: 3)),
            (.tick, liars.prefix(3).map { .call($0, key: nil) }),
            (.tick, [.datagram(hearsay.encoded(), to: liars[0])]),
        ]
        for (index, (input, effects)) in cases.enumerated() {
            var checker = PeerChecker()
            let violation = #expect(throws: Violation.self) {
                try checker.check(effects, of: input, genuine: Set(PeerLiars.records), at: 0)
            }
            #expect(violation?.rule == "D\(index + 1)")
        }
    }
}
