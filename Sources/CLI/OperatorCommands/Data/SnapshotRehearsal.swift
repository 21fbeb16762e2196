import ArgumentParser
import Chain
import Foundation
import GenesisTool
import Host
import Ledger
import Node
import Storage
import Terminal

extension SnapshotCommand {
    /// Founds a chain on trial, from a state for which nothing but a genesis vouches.
    ///
    /// The rules take a state for the work of blocks, and stop the process at every record that
    /// contradicts another. No list of checks could keep up with all that they take for granted, so
    /// they meet such a state first in a process that may end.
    struct Rehearse: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "rehearse",
            abstract: "Start a chain in a temporary directory and report any errors.",
            shouldDisplay: false)

        @Option var file: String
        @Option var genesis: String
        @Option var folder: String

        /// - Parameters:
        ///   - home: the caller holds its lock.
        ///   - genesis: the file of the genesis that continues the snapshot.
        /// - Throws: for a state that the rules do not bear, or whose sums are wrong.
        static func run(_ snapshot: SnapshotFile, in home: NodeHome, genesis: String) throws {
            let folder = home.data + "/rehearsal"
            // A command that was killed has left its own.
            try? FileManager.default.removeItem(atPath: folder)
            defer { try? FileManager.default.removeItem(atPath: folder) }
            let process = Process.ofThisProgram([
                "snapshot", "rehearse", "--file=\(snapshot.path)", "--genesis=\(genesis)",
                "--folder=\(folder)",
            ])
            // Nobody reads a backtrace here, and it takes seconds.
            process.environment = ProcessInfo.processInfo.environment
                .merging(["SWIFT_BACKTRACE": "enable=no"]) { $1 }
            let pipe = Pipe()
            (process.standardOutput, process.standardError) = (pipe, pipe)
            try process.run()
            let said = String(
                decoding: pipe.fileHandleForReading.readDataToEndOfFile(), as: UTF8.self
            ).trimmingCharacters(in: .whitespacesAndNewlines)
            process.waitUntilExit()
            let (reason, status) = (process.terminationReason, process.terminationStatus)
            if reason == .uncaughtSignal, [SIGILL, SIGTRAP, SIGABRT].contains(status) {
                throw snapshot.forged("its records are unreadable or inconsistent")
            }
            guard reason == .exit, status == 0 else {
                throw CommandError(
                    "snapshot.untried",
                    "the test restore of \(snapshot.path) ended with \(status): \(printable(said))",
                    hint: "the test needs enough disk space and memory for the whole state; "
                        + "nothing was changed")
            }
            guard said.isEmpty else { throw snapshot.forged(printable(said)) }
        }

        /// Prints the first parameter or sum that is wrong.
        func run() throws {
            let blocks = BlockStore(NodeTables(database: try Database(path: folder)))
            let (snapshot, chain) = (try SnapshotFile(file), try GenesisFile.readChecked(genesis))
            // An upgraded chain keeps fees that only the bounds of version 2 allow.
            let problems = [.two, chain.revision].map {
                chain.parameters.validate(supply: nil, $0, decimals: chain.nativeAsset.decimals)
            }
            let broken = problems[0].map(\.parameter)
            if let problem = problems[1].first(where: { broken.contains($0.parameter) }) {
                return Console.write("\(problem.parameter) \(problem.message)")
            }
            // The caller takes the same steps next, and says why a file is refused.
            guard (try? snapshot.install(of: chain, checkpoint: nil, into: blocks)) != nil,
                let state = blocks.tables.state(),
                let violation = Invariants.violations(over: state).first
            else { return }
            Console.write(violation.description)
        }
    }
}
