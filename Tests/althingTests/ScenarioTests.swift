import Chain
import SimulatedDevnet
import Simulator
import Terminal
import Testing

@testable import CommandSupport
@testable import OperatorCommands

@Suite struct ScenarioTests {
    @Test func `a scenario is a text with one step on each line`() throws {
        let scenario = try ScenarioText(
            """
            # Seven of them.
            validators 7

            kill 7   # the last one
            wait 500ms
            expect 1 block within 5s
            expect no block for 2s
            """)
        #expect(scenario.validators == 7)
        #expect(scenario.steps.map(\.line) == [4, 5, 6, 7])
        #expect(
            scenario.steps.map(\.kind) == [
                .fault(.kill([7])), .wait(milliseconds: 500), .blocks(1, within: 5_000),
                .noBlock(2_000),
            ])
    }

    @Test(arguments: [
        ("kill 5\nexpect no block for 1s", 1, "no validator `5`"),
        ("heal\n\nmelt 3", 3, "unknown step `melt`"), ("heal\nhael", 2, "did you mean `heal`?"),
        ("expect blocks", 1, "expect 5 blocks within 20s"),
        ("expect 0 blocks within 3s", 1, "expect 5 blocks"),
        ("expect 3 blocks within 3", 1, "the time `3`"),
        ("heal\nvalidators 4", 2, "before all steps"), ("validators 99", 1, "1 to 32"),
        ("wait 40d", 1, "at most a day"), ("heal", 1, "no `expect` step"),
        ("", 1, "no `expect` step"), ("\u{1B}[2J 1", 1, "unknown step `"),
    ])
    func `a bad line is refused by its number and its reason`(
        _ text: String, _ line: Int, _ reason: String
    ) {
        let mistake = #expect(throws: LineError.self) { try ScenarioText(text) }
        #expect(mistake?.line == line)
        #expect(mistake?.problem.contains(reason) == true, "\(mistake?.problem ?? "")")
        #expect(mistake?.problem.contains("\u{1B}") == false)
    }

    private func play(_ text: String, seed: UInt64 = 1) async throws -> (
        time: UInt64, trace: UInt64
    ) {
        let scenario = try ScenarioText(text)
        let stage = SimulatedStage(validators: scenario.validators, seed: seed)
        var run = ScenarioRun(stage, validators: scenario.validators) { _ in }
        try await run.play(scenario)
        return (stage.time, stage.trace.digest)
    }

    @Test(arguments: ScenarioLibrary.all.map(\.name))
    func `the program's scenarios go as expected in a simulation`(_ name: String) async throws {
        _ = try await play(try #require(ScenarioLibrary.text(name)))
    }

    @Test func `a seed repeats a simulation`() async throws {
        let text = try #require(ScenarioLibrary.text("crashes"))
        let runs = [try await play(text, seed: 7), try await play(text, seed: 7)]
        #expect(runs[0] == runs[1])
        #expect(try await play(text, seed: 8).trace != runs[0].trace)
        // Timeouts can make every seed of one scenario end at the same time.
        var times: Set<UInt64> = []
        for text in ScenarioLibrary.all.compactMap({ ScenarioLibrary.text($0.name) })
        where times.count < 2 {
            times = []
            for seed in 1...4 as ClosedRange<UInt64> {
                times.insert(try await play(text, seed: seed).time)
            }
        }
        #expect(times.count > 1)
    }

    @Test(arguments: [
        ("expect no block for 5s", 1, "was finalized after"),
        ("kill 1\nexpect 90 blocks within 2s", 2, "block 90: 2 has"),
        ("partition 1,2\nexpect 1 block within 5s", 2, "no block can be finalized"),
    ])
    func `what does not come as expected is told with its line`(
        _ text: String, _ line: Int, _ problem: String
    ) async throws {
        let failure = await #expect(throws: LineError.self) { _ = try await play(text) }
        #expect(failure?.line == line)
        #expect(failure?.problem.contains(problem) == true, "\(failure?.problem ?? "")")
    }
}
