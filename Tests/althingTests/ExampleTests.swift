import Foundation
import TestScale
import Testing

/// Every example of the documentation, and what the program prints to be pasted, runs with the real
/// program on chains of its own. The files in `Examples` have the steps; `ExampleStep` says how.
@Suite struct ExampleTests {
    private static let folder = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .appendingPathComponent("Examples")
    /// Two files run at a time. The validators of more would starve the commands, and a vote of 20
    /// seconds could end between two steps.
    private static let queues = [
        ["decisions.txt", "devnet.txt", "recovery.txt", "genesis.txt", "committees.txt"],
        ["readme.txt", "stake.txt", "contracts.txt", "dao.txt", "accounts.txt", "elections.txt"],
    ]
    private static let files = queues.flatMap(\.self)
    /// A step takes less than a second; a busy machine must not look like a program that hangs.
    private static let secondsMax = 90
    /// These examples need root and would change the host. `Tests/EndToEnd/Package/check` covers
    /// the package and its service, and other steps run `node join` without `sudo`.
    private static let exempt: [String] = [
        "sudo apt install ./althing_*.deb",
        "sudo --user=althing althing node join URL --home /var/lib/althing "
            + "--genesis-hash HASH --exit",
        "sudo systemctl enable --now althing",
    ]

    private static func steps(_ file: String) throws -> [ExampleStep] {
        try ExampleStep.read(
            String(contentsOf: folder.appendingPathComponent(file), encoding: .utf8))
    }

    @Test func `each example has a step, and each step is an example`() throws {
        let steps = try Self.files.flatMap(Self.steps).filter { $0.kind == .example }
        let examples = try DocumentedExample.all()
        #expect(examples.count > 100)
        let tried = Set(steps.map(\.text)).union(Self.exempt)
        let untried = examples.filter { !tried.contains($0.text) }
            .map { "\($0.place): \($0.text)" }
        #expect(untried.isEmpty, "\(untried.joined(separator: "\n"))")
        let shown = Set(examples.map(\.text))
        let unknown = tried.subtracting(shown).sorted()
        #expect(unknown.isEmpty, "\(unknown.joined(separator: "\n"))")
    }

    /// It takes minutes, and a busy machine longer.
    private static let asked = ProcessInfo.processInfo.environment["ALTHING_EXAMPLES"]
    /// `ALTHING_EXAMPLES=dao.txt,stake.txt` runs only those files.
    private static let chosen = files.filter { asked?.contains($0) == true }.map { [$0] }

    @Test(
        .enabled(if: asked != nil, "run it with `Tools/test examples`"),
        arguments: chosen.isEmpty ? scaled([["readme.txt"]], all: queues) : chosen)
    func `the examples work in this order`(_ queue: [String]) async throws {
        for file in queue { try await run(file) }
    }

    private func run(_ file: String) async throws {
        let shell = try PastingShell()
        var outputs: [String] = []
        let steps = try Self.steps(file)
        for step in steps {
            let command = try step.command(after: outputs)
            var result = try await shell.run(
                command, inBackground: step.isInBackground, seconds: Self.secondsMax)
            // What is waited for takes epochs, which are slow where a refusal is quick.
            let end = ContinuousClock.now.advanced(by: .seconds(2 * Self.secondsMax))
            var delay: Duration = .milliseconds(50)
            while step.isRepeated, result.code != step.code, ContinuousClock.now < end {
                guard result.code != nil else { break }
                try await Task.sleep(for: delay)
                delay = min(delay * 2, .seconds(1))
                result = try await shell.run(command, seconds: Self.secondsMax)
            }
            try #require(
                result.code == step.code
                    && (step.words.isEmpty || result.output.contains(step.words)),
                "\(file):\(step.line): \(command)\n\(result.code ?? -1)\n\(result.output)")
            outputs.append(result.output)
        }
        let pasted = try Self.files.flatMap(Self.steps).filter { $0.kind != .preparation }
            .map(\.text)
        let others = Set(outputs.flatMap(PrintedCommand.all)).filter { command in
            !pasted.contains { command.hasPrefix($0) }
        }
        #expect(others.isEmpty, "printed and never pasted:\n\(others.joined(separator: "\n"))")
    }
}
