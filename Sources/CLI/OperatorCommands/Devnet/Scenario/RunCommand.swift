import ArgumentParser
import CommandSupport
import Foundation
import HomeDirectory
import KeyTool
import Terminal
import Texts

extension DevnetCommand {
    struct Run: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "run", abstract: "Run a fault scenario on a temporary network.",
            discussion: """
                A scenario is a text file in which each fault is a `devnet` command:

                  validators 4
                  partition 1,2 | 3,4
                  expect no block for 8s
                  heal
                  expect 5 blocks within 30s

                Built-in scenarios: \(ScenarioLibrary.all.map(\.name).joined(separator: ", ")).

                Examples:
                  althing devnet run halves
                  althing devnet run halves --simulated --seed 7
                  althing devnet run halves --show
                """)

        @Argument(help: "A file, or the name of a built-in scenario.")
        var scenario: String

        @Flag(help: "Use the simulator, which is much faster than real processes.")
        var simulated = false

        @Option(help: "The simulation's random seed.")
        var seed: UInt64 = 1

        @Flag(help: "Print the scenario without running it.")
        var show = false

        @Option(help: "The first peer port to try; API ports start 100 higher.")
        var ports: Int?

        func validate() throws { try DevnetFounder.check(firstPort: ports) }

        @OptionGroup var output: OutputOptions

        func run() async throws {
            let simulator = simulated && !show ? try ScenarioSimulator.load() : nil
            let text = try text()
            guard !show else { return Console.write(text) }
            let steps: ScenarioText
            do throws(LineError) {
                steps = try ScenarioText(text)
            } catch {
                throw CommandError(
                    "scenario.invalid", "\(scenario), line \(error.line): \(error.problem)",
                    exit: .usage)
            }
            let milliseconds =
                if let simulator {
                    try await play(steps, simulator(steps.validators, seed))
                } else {
                    try await playWithProcesses(steps)
                }
            let json = JSON.object([
                "scenario": .string(scenario), "simulated": .bool(simulated),
                "milliseconds": .number(milliseconds),
            ])
            output.show(json, id: scenario) {
                [.text("\(scenario): passed in \(DurationText.print(milliseconds))")]
            }
        }

        private func text() throws -> String {
            if let text = ScenarioLibrary.text(scenario),
                !FileManager.default.fileExists(atPath: scenario)
            {
                return text
            }
            do throws(CommandError) {
                return try GivenText.read(fileOrInput: scenario, missing: "scenario.missing")
            } catch {
                guard error.code == "scenario.missing" else { throw error }
                throw CommandError(
                    error.code, error.message,
                    hint: "built-in scenarios: "
                        + ScenarioLibrary.all.map(\.name).joined(separator: ", "),
                    exit: .notFound)
            }
        }

        /// - Returns: how long it took there, in milliseconds.
        private func play(
            _ steps: ScenarioText, _ stage: some ScenarioStage
        ) async throws -> UInt64 {
            var run = ScenarioRun(stage, validators: steps.validators)
            do {
                try await run.play(steps)
            } catch let failure as LineError {
                throw CommandError(
                    "scenario.failed", "\(scenario), line \(failure.line): \(failure.problem)")
            }
            return stage.time
        }

        /// In a folder of its own, of which only the logs of a failure stay.
        private func playWithProcesses(_ steps: ScenarioText) async throws -> UInt64 {
            let path = NSTemporaryDirectory() + "althing-scenario-\(getpid())"
            let (devnet, lifeline) = try await Devnet.begin(
                DevnetFounder(path: path, validators: steps.validators, firstPort: ports))
            defer { lifeline?.cut() }
            do {
                return try await play(steps, ProcessStage(devnet: devnet))
            } catch let error as CommandError {
                let logs = path + "-logs"
                try? DurableFile.move(path + "/logs", to: logs)
                throw CommandError(
                    error.code, error.message, hint: "the validator logs are in \(logs)",
                    exit: error.exit)
            }
        }
    }
}
