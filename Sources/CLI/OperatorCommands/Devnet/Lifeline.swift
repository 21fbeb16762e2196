import ArgumentParser
import Foundation
import Terminal

/// A process that ends the validators of a devnet if this one ends before it is done, in whatever
/// way: with this one its input ends.
final class Lifeline {
    private let guardian: Process
    private let input = Pipe()

    /// - Parameter erases: whether the folder is to go too.
    init(devnet path: String, erases: Bool) throws {
        guardian = Process.ofThisProgram(
            ["devnet", "guard", "--home", path] + (erases ? ["--erase"] : []))
        guardian.standardInput = input
        try guardian.run()
        try input.fileHandleForReading.close()
    }

    /// The validators may outlive this process.
    func release() {
        try? input.fileHandleForWriting.write(contentsOf: [0])
        cut()
    }

    /// Ends the validators, unless they were released; returns when they are gone.
    func cut() {
        try? input.fileHandleForWriting.close()
        guardian.waitUntilExit()
    }
}

extension DevnetCommand {
    /// What `Lifeline` starts.
    struct Guard: ParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "guard", abstract: "Stop a devnet when standard input closes.",
            shouldDisplay: false)

        @Option var home: String
        @Flag var erase = false

        /// What was about to start is looked for again.
        private static let pauseMicroseconds: UInt32 = 200_000

        func run() throws {
            for number in [SIGINT, SIGTERM, SIGHUP] { signal(number, SIG_IGN) }
            guard FileHandle.standardInput.availableData.isEmpty else { return }
            let home = Devnet.resolved(home)
            while true {
                let processes = NodeProcess.all().filter { $0.home.hasPrefix(home + "/validator") }
                NodeProcess.end(processes)
                usleep(Guard.pauseMicroseconds)
                if processes.isEmpty { break }
            }
            guard erase else { return }
            let added = try? Devnet(home, readsNodes: false).addedKeyFiles()
            if added?.isEmpty ?? true { Devnet.eraseFiles(home) }
        }
    }
}
