import ArgumentParser
import CommandSupport
import Foundation
import GenesisTool
import KeyTool
import Terminal

/// `althing doctor`: what is wrong with a home and its machine.
package struct DoctorCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "doctor",
        abstract: "Diagnose a node and its machine, and suggest fixes.",
        discussion: """
            The checks are read-only and work whether or not the node is running. With --node, \
            they also compare the chain and clock with another node, and detect whether your key \
            is voting elsewhere. The exit code is 1 if any check is marked WRONG.

            Examples:
              althing doctor --home /var/lib/althing
              althing doctor --node http://10.0.0.2:7070
            """)

    @Option(help: "The node's home directory (default: $ALTHING_HOME or ~/.althing/default).")
    var home: String?

    @Option(help: "The API of another node of the chain, to compare with.")
    var node: String?

    @OptionGroup var output: OutputOptions

    package init() {}

    package func run() async throws {
        let home = NodeHome(Home.path(home))
        var checkup = Checkup()
        let settings = HomeCheck(home: home).run(&checkup)
        let signer = settings == nil ? nil : HomeCheck(home: home).checkRemoteSigner(&checkup)
        let process = DatabaseHolder.find(in: home)
        if process == nil { Self.checkDatabase(of: home, &checkup) }
        MachineCheck(home: home, settings: settings, process: process).run(&checkup)
        let own = settings == nil ? nil : Profile.ownNode(home: home.path)
        await ChainCheck(home: home, process: process, own: own, other: node, signer: signer).run(
            &checkup)
        show(checkup)
        let faults = checkup.faults
        guard faults.isEmpty else {
            throw CommandError(
                "doctor.faults",
                "\(faults.count) of \(checkup.findings.count) checks failed",
                exit: .failed)
        }
    }

    /// A running node has already compared its database with its genesis.
    private static func checkDatabase(of home: NodeHome, _ checkup: inout Checkup) {
        do {
            try StoredHome(home).read { _, _ in }
        } catch {
            guard (error as? CommandError)?.code == "node.genesis_mismatch" else { return }
            checkup.wrong("database", error)
        }
    }

    private func show(_ checkup: Checkup) {
        let found = output.quiet ? checkup.faults : checkup.findings
        guard !output.quiet, output.format == .table else {
            for finding in found {
                Console.write(output.quiet ? finding.check : finding.json.compact)
            }
            return
        }
        Console.write(found.flatMap(Self.lines))
    }

    private static func lines(_ finding: Finding) -> [Line] {
        // An error's own line breaks and indentation would be marked like a user's.
        let cells = [finding.check, finding.message.replacing(/\n */, with: " ")]
        let line: Line =
            switch finding.state {
            case .fine: .cells("ok", cells)
            case .wrong: .cells("WRONG", cells, .bad)
            case .unknown: .cells("?", cells)
            }
        let cure = (finding.cure ?? "").split(separator: "\n").enumerated()
        return [line] + cure.map { .cells("", [$0 == 0 ? "fix" : "", String($1)]).hint }
    }
}
