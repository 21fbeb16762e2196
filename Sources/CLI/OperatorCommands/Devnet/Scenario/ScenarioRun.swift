import Chain
import CommandSupport
import Terminal
import Texts

/// Where a scenario takes place: processes with real clocks, or a simulation.
package protocol ScenarioStage {
    /// Milliseconds that have passed there.
    var time: UInt64 { get }
    func pass(milliseconds: UInt64) async throws
    func perform(_ fault: DevnetFault) async throws
    /// Of the validators that run, by number.
    func heights() async -> [Int: Height]
    /// What must not be, whatever the scenario does.
    func violations() async throws -> [String]
}

/// Takes a network through a scenario, and holds it to what the lines expect and to what theory
/// expects of every fault.
struct ScenarioRun<Stage: ScenarioStage> {
    let stage: Stage
    private var outlook: Outlook
    /// Says a line of progress.
    private let say: (String) -> Void

    init(_ stage: Stage, validators: Int, say: @escaping (String) -> Void = Console.note) {
        self.stage = stage
        outlook = Outlook(validators: validators)
        self.say = say
    }

    mutating func play(_ scenario: ScenarioText) async throws {
        for step in scenario.steps {
            let time = DurationText.print(stage.time / 100 * 100)
            say("\(time): \(step.text)")
            if let problem = try await problem(of: step.kind) {
                throw LineError(line: step.line, problem: problem)
            }
            if let violation = try await stage.violations().first {
                throw LineError(line: step.line, problem: violation)
            }
        }
    }

    /// - Returns: nil for a step that went as expected.
    private mutating func problem(of kind: ScenarioText.Kind) async throws -> String? {
        switch kind {
        case .fault(let fault):
            try await stage.perform(fault)
            let before = outlook
            outlook.apply(fault)
            if outlook != before { say("    \(outlook.text)") }
            return nil
        case .wait(let milliseconds):
            try await stage.pass(milliseconds: milliseconds)
            return nil
        case .blocks(let count, let limit): return try await missing(count, within: limit)
        case .noBlock(let milliseconds): return try await unwanted(for: milliseconds)
        }
    }

    private func highest() async -> Height { await stage.heights().values.max() ?? .genesis }

    private func missing(_ count: UInt64, within limit: UInt64) async throws -> String? {
        guard !outlook.quorum.isEmpty else { return "no block can be finalized: \(outlook.text)" }
        let goal = await highest().advanced(by: count)
        let end = stage.time + limit
        while true {
            let heights = await stage.heights()
            let late = outlook.quorum.filter { heights[$0] ?? .genesis < goal }
            guard !late.isEmpty else { return nil }
            guard stage.time < end else {
                let found = late.map { "\($0) has \(heights[$0].map { "\($0)" } ?? "no answer")" }
                return "after \(DurationText.print(limit)), not all validators have block "
                    + "\(goal): "
                    + found.joined(separator: ", ")
            }
            try await stage.pass(milliseconds: 50)
        }
    }

    private func unwanted(for milliseconds: UInt64) async throws -> String? {
        // What was under way at a fault may still become final.
        try await stage.pass(milliseconds: DevnetWatch.settling)
        let before = await highest()
        let start = stage.time
        while stage.time < start + milliseconds {
            try await stage.pass(milliseconds: min(250, start + milliseconds - stage.time))
            let height = await highest()
            guard height <= before else {
                return "block \(height) was finalized after "
                    + "\(DurationText.print(stage.time - start))"
            }
        }
        return nil
    }
}
