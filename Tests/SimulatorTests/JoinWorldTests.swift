import Testing

@testable import Simulator

@Suite struct JoinWorldTests {
    @Test func `J1 to J6 a node joins among liars, and finds them out`() {
        let outcomes = (1...8).map { JoinWorld.run(JoinPlan(seed: $0)) }
        #expect(outcomes.flatMap(\.violations) == [])
        #expect(outcomes.contains { $0.lies > 0 })
        #expect(outcomes.contains { $0.crashes > 0 })
    }

    @Test func `J3 liars that withdraw each offer for a newer one do not hold a node for ever`() {
        var plan = JoinPlan(seed: 513)
        plan.renewsKeys = false
        #expect(plan.peers.count { $0 == .crumbles } > 1)
        #expect(JoinWorld.run(plan).violations == [])
    }

    @Test(arguments: [(87, .forgesState), (175, .crumbles)] as [(UInt64, JoinPlan.Conduct)])
    func `J3 a majority of liars with ever new keys does not hold a node for ever`(
        seed: UInt64, conduct: JoinPlan.Conduct
    ) {
        let plan = JoinPlan(seed: seed)
        #expect(plan.renewsKeys && plan.peers.count { $0 == conduct } > 1)
        #expect(JoinWorld.run(plan).violations == [])
    }

    @Test func `a seed of a join replays exactly`() {
        #expect(JoinWorld.run(JoinPlan(seed: 9)) == JoinWorld.run(JoinPlan(seed: 9)))
    }
}
