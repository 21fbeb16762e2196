import API
import Chain
import CommandSupport
import Foundation
import HomeDirectory
import Terminal

extension Devnet {
    var isDemo: Bool {
        get throws { try genesis().chainID.text.hasPrefix("demo-") }
    }

    private var bidsPath: String { path + "/" + DemoStory.bids.file }

    /// Sends the sample community's transactions through this binary's own commands.
    func playDemo() async throws {
        let steps = DemoStory.steps
        try DurableFile.create(bidsPath, with: Array(DemoStory.bids.text.utf8))
        defer { try? FileManager.default.removeItem(atPath: bidsPath) }
        defer { Console.showInPlace("") }
        for (index, step) in steps.enumerated() {
            Console.showInPlace(
                "Creating the sample community: step \(index + 1) of \(steps.count)")
            switch step {
            case .run(let commands): try run(commands.map(localized))
            case .wait(let days):
                try await warp(by: days * Milliseconds.day)
                // One block ends a period, and the next opens or executes what waited for that.
                let client = try Client(base: nodes[0].api)
                let height = try await client.unverified(Routes.status).marked.height
                _ = try await makeBlocks(through: height.advanced(by: 2), of: genesis(), [client])
            }
        }
    }

    /// The story names one validator, because a devnet may have no more, and knows no directory.
    private func localized(_ command: [String]) -> [String] {
        let member = DevnetFounder.accounts.firstIndex(of: command.last ?? "") ?? 0
        return command.map { $0 == nodes[0].name ? nodes[member % nodes.count].name : $0 }
            .map { $0 == DemoStory.bids.file ? bidsPath : $0 }
    }

    private func run(_ commands: [[String]]) throws {
        let started = try commands.map { command in
            let (process, errors) = (Process.ofThisProgram(command + ["--quiet"]), Pipe())
            var environment = ProcessInfo.processInfo.environment.filter {
                !$0.key.hasPrefix("ALTHING_")
            }
            environment["ALTHING_HOME"] = path
            process.environment = environment
            process.standardOutput = FileHandle.nullDevice
            process.standardError = errors
            try process.run()
            return (command: command, process: process, errors: errors)
        }
        for (command, process, errors) in started {
            let text = errors.fileHandleForReading.readDataToEndOfFile()
            process.waitUntilExit()
            guard process.terminationStatus != 0 else { continue }
            throw CommandError(
                "devnet.demo",
                "cannot create the sample community: `\(Shell.command(command))` failed:\n"
                    + String(decoding: text, as: UTF8.self).trimmingInvisible,
                hint: "the demo needs its own voting periods and amounts; try it without --set")
        }
    }
}
