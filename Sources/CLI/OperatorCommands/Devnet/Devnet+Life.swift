import Chain
import Foundation
import HomeDirectory
import KeyTool
import Storage
import Terminal

extension Devnet {
    /// How long the first block may take on a machine with much to do.
    private static let patience: UInt64 = 60_000

    /// Starts the devnet that is in the founder's folder, or founds it there, and waits until every
    /// validator makes blocks. If that fails, or if this process ends before, none is left running.
    static func begin(_ founder: DevnetFounder) async throws -> (Devnet, Lifeline) {
        let isNew = !exists(founder.path)
        let turn = DevnetLinks().folder
        try DurableFile.createDirectory(turn, access: .shared)
        let lifeline = try Lifeline(devnet: founder.path, erases: isNew)
        do {
            // Who founds one at the same moment would find the same ports free.
            let devnet = try await holding(turn, for: 60) {
                if isNew { try founder.found() }
                let devnet = try Devnet(founder.path)
                try await devnet.alone {
                    try devnet.start()
                    try await devnet.reach(
                        isNew ? Height(1) : .genesis, on: devnet.nodes.map(\.number),
                        within: patience)
                    try devnet.noteChange()
                }
                return devnet
            }
            if !isNew { try await devnet.awaitBlock(on: devnet.nodes.map(\.number)) }
            return (devnet, lifeline)
        } catch {
            lifeline.cut()
            throw error
        }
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

    // MARK: Its end

    /// Stops it and deletes its files; the folder stays if there are others.
    ///
    /// - Throws: if it has keys that the user made: they may have been used elsewhere.
    func erase() async throws {
        let own = DevnetFounder.accounts + nodes.map(\.name)
        if let key = try Keystore(home: path).names().first(where: { !own.contains($0) }) {
            throw CommandError(
                "devnet.keys", "the devnet in \(path) contains your key `\(key)`",
                hint: "export the keys that you need, then "
                    + Shell.command(["keys", "delete", key, "--home", path]), exit: .refused)
        }
        try await alone { try stop(within: 0) }
        Devnet.eraseFiles(path)
        DevnetLinks().remove(path)
    }

    private static let entries: [HomeEntry] = [
        .keys, .genesis, .profile, .contacts, .lastTransaction, .lightClients, .lanes, .payments,
        .notify, .unconfirmed,
    ]
    private static let files: [String] =
        entries.map(\.name) + [
            "logs", "saved", DevnetFounder.faucet, "conditions.json", recordName,
        ]

    private static func isOwn(_ name: String) -> Bool {
        files.contains(name) || name.hasPrefix("validator")
    }

    /// A file that erasing would leave, and that would prevent a new devnet in the same directory.
    static func foreignFile(in path: String) -> String? {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        return names.sorted().first { !exists(path) || !isOwn($0) }
    }

    static func eraseFiles(_ path: String) {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
        for name in names where isOwn(name) {
            try? FileManager.default.removeItem(atPath: "\(path)/\(name)")
        }
        rmdir(path)
    }
}
