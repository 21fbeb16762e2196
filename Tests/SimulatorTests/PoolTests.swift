import Chain
import Ledger
import Testing

@testable import Simulator

@Suite struct PoolTests {
    @Test func `validators agree on the trades that clients make with a pool`() {
        var plan = WorldPlan(seed: 1, validators: 4)
        plan.revision = .two
        plan.milliseconds = 10_000
        plan.load = WorldPlan.Load(perSecondThousandths: 2_000, accounts: 4)
        plan.load.poolPermille = 1_000
        let world = World(plan)
        #expect(world.run().violations.isEmpty)
        for node in world.nodes {
            // Only the founder has the token without a swap.
            let holders = world.cast.clients.filter {
                Queries.balance(of: $0.address, asset: AssetID(1), over: node.published) > .zero
            }
            #expect(holders.count > 1)
        }
    }
}
