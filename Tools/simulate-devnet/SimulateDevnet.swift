import ArgumentParser
import Foundation
import OperatorCommands
import SimulatedDevnet
import Terminal

/// Runs `althing devnet run --simulated` for the development binary, which passes its arguments.
@main struct SimulateDevnet: AsyncParsableCommand {
    static let configuration: CommandConfiguration = CommandConfiguration(
        commandName: "althing", subcommands: [DevnetCommand.self])

    static func main() async {
        let simulator = ScenarioSimulator.Link(SimulatedStage.init)
        await ScenarioSimulator.$linked.withValue(simulator) { await runCommand() }
    }

    private static func runCommand() async {
        do {
            guard var command = try parseAsRoot() as? any AsyncParsableCommand else {
                throw CleanExit.helpRequest()
            }
            try await command.run()
        } catch let error as CommandError {
            Console.report(error)
            exit(withError: ExitCode(error.exit.rawValue))
        } catch {
            exit(withError: error)
        }
    }
}
