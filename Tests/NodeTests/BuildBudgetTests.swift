import Testing

@testable import Node

@Suite struct BuildBudgetTests {
    /// Builds a block of waiting transactions, a tenth of whose cost falls into the filling.
    private func build(_ budget: inout BuildBudget, waiting: UInt64, microsecondsEach: UInt64)
        -> (count: UInt64, milliseconds: UInt64)
    {
        var count: UInt64 = 0
        while count < waiting,
            !budget.isSpent(attempts: count, milliseconds: count * microsecondsEach / 10_000)
        {
            count += 1
        }
        let milliseconds = 5 + count * microsecondsEach / 1_000
        budget.record(attempts: count, milliseconds: milliseconds)
        return (count, milliseconds)
    }

    @Test func `filling stops at its deadline`() {
        #expect(!BuildBudget().isSpent(attempts: 100_000, milliseconds: 200))
        #expect(BuildBudget().isSpent(attempts: 1, milliseconds: 201))
    }

    @Test func `a slow leader overruns once, then builds blocks that fit`() {
        var budget = BuildBudget()
        #expect(build(&budget, waiting: 1_260, microsecondsEach: 1_200).milliseconds > 1_500)
        for _ in 0..<20 {
            let built = build(&budget, waiting: 1_260, microsecondsEach: 1_200)
            #expect((480...510).contains(built.milliseconds))
        }
    }

    @Test func `small and empty blocks do not limit the next one`() {
        var budget = BuildBudget()
        _ = build(&budget, waiting: 1, microsecondsEach: 50)
        budget.record(attempts: 0, milliseconds: 9_000)
        #expect(build(&budget, waiting: 8_000, microsecondsEach: 50).count == 8_000)
    }

    @Test func `one stalled build costs one small block`() {
        var budget = BuildBudget()
        budget.record(attempts: 3, milliseconds: 9_000)
        #expect(build(&budget, waiting: 2_100, microsecondsEach: 50).count == 32)
        #expect(build(&budget, waiting: 2_100, microsecondsEach: 50).count == 2_100)
    }
}
