import Testing

@testable import Simulator

@Suite struct SharedCoresTests {
    @Test(
        arguments: [(false, [5, 5, 5, 5, 5]), (true, [5, 5, 10, 10, 15])] as [(Bool, [UInt64])])
    func `work waits for a free core only where cores are shared`(
        areShared: Bool, times: [UInt64]
    ) {
        var plan = WorldPlan(seed: 1, validators: 1)
        plan.machines.cores = 2
        plan.machines.areCoresShared = areShared
        let world = World(plan)
        #expect(times.map { _ in world.wait(for: 5, at: world.nodes[0]) } == times)
        world.now += 100
        #expect(world.wait(for: 5, at: world.nodes[0]) == 5)
    }
}
