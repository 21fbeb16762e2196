import Chain
import Foundation
import HomeDirectory
import KeyTool
import Storage
import Terminal

extension Devnet {
    /// How long the first block may take on a machine with much to do.
    static let patience: UInt64 = 60_000

    /// Founds the devnet unless it exists, and waits until every validator runs.
    ///
    /// - Returns: a lifeline, if no validator ran before. None is then left running if this fails,
    ///   or if this process ends before it releases the lifeline.
    static func begin(
        _ founder: DevnetFounder, listen: String? = nil
    ) async throws -> (Devnet, Lifeline?) {
        var lifeline: Lifeline?
        do {
            let (devnet, isNew) = try await inTurn {
                let isNew = !DevnetDirectory.exists(founder.path)
                if isNew { try founder.checkIsEmpty() }
                if try isNew || Devnet(founder.path).processes().isEmpty {
                    lifeline = try Lifeline(devnet: founder.path, erases: isNew)
                }
                if isNew { try founder.found() }
                let devnet = try await Devnet(founder.path).runAll(
                    listen: listen, through: isNew ? Height(1) : .genesis)
                return (devnet, isNew)
            }
            guard !isNew else { return (devnet, lifeline) }
            let outlook = try await devnet.alone { try await DevnetWatch(devnet).outlook }
            if outlook.quorum.count < devnet.nodes.count { Console.note(outlook.text) }
            try await devnet.awaitBlock(on: outlook.quorum)
            return (devnet, lifeline)
        } catch {
            lifeline?.cut()
            throw error
        }
    }

    /// Starts or resumes each validator. One that runs another build or address is restarted.
    private func runAll(listen: String?, through height: Height) async throws -> Devnet {
        try await alone {
            try change { $0.listen = listen }
            let devnet = try Devnet(path)
            let running = processes()
            let outdated = devnet.nodes.compactMap { node in
                running[node.number].flatMap { $0.isCurrent(for: node) ? nil : $0 }
            }
            NodeProcess.end(outdated, within: 20_000)
            for process in processes().values { kill(process.id, SIGCONT) }
            let numbers = nodes.map(\.number)
            try devnet.start(numbers)
            try await devnet.reach(height, on: numbers, within: Devnet.patience)
            try noteChange()
            return devnet
        }
    }

    /// Two devnets that are founded at the same moment would choose the same ports.
    static func inTurn<Result>(_ body: () async throws -> Result) async throws -> Result {
        let turn = DevnetLinks().folder
        try DurableFile.createDirectory(turn, access: .shared)
        return try await holding(turn, for: 60, body)
    }

    /// Does something that no other command does to this devnet at the same time.
    func alone<Result>(_ body: () async throws -> Result) async throws -> Result {
        try await Devnet.holding(path, for: 10) { try await body() }
    }

    /// - Parameter seconds: how long to wait until nobody else holds the folder.
    private static func holding<Result>(
        _ folder: String, for seconds: Int, _ body: () async throws -> Result
    ) async throws -> Result {
        let end = ContinuousClock.now.advanced(by: .seconds(seconds))
        while true {
            guard let lock = try? FileLock.directory(folder) else {
                guard ContinuousClock.now < end else {
                    throw CommandError(
                        "devnet.busy", "another command is using \(folder)",
                        hint: "wait for it to finish", exit: .refused)
                }
                try await Task.sleep(for: .milliseconds(50))
                continue
            }
            let result = try await body()
            _ = consume lock
            return result
        }
    }
}
