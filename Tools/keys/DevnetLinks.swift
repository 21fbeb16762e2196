import Foundation
import HomeDirectory

/// The devnets of this user that were started and not stopped, each a link to its folder. The
/// newest of which a node runs is the home of commands that name none.
public struct DevnetLinks: Sendable {
    public let folder: String

    public init(environment: [String: String] = ProcessInfo.processInfo.environment) {
        folder = Home.expanded("~/.althing/devnets", environment: environment)
    }

    private func names() -> [String] {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.sorted { (UInt64($0) ?? 0) > (UInt64($1) ?? 0) }
    }

    private func target(_ name: String) -> String? {
        try? FileManager.default.destinationOfSymbolicLink(atPath: "\(folder)/\(name)")
    }

    /// Their folders, the newest first.
    public var all: [String] { names().compactMap(target) }

    /// The one that commands use now.
    public var running: String? { all.first(where: DevnetLinks.isRunning) }

    /// - Parameter number: greater than those of earlier ones.
    public func add(_ devnet: String, number: UInt64) throws {
        remove(devnet)
        try DurableFile.createDirectory(folder, access: .shared)
        try FileManager.default.createSymbolicLink(
            atPath: "\(folder)/\(number)", withDestinationPath: devnet)
    }

    public func remove(_ devnet: String) {
        for name in names() where target(name) == devnet { unlink("\(folder)/\(name)") }
    }

    /// Whether a node has one of its databases open. After a crash of the machine none has, and the
    /// user's own home counts again.
    private static func isRunning(_ devnet: String) -> Bool {
        let names = (try? FileManager.default.contentsOfDirectory(atPath: devnet)) ?? []
        return names.contains { FileLock.databaseHolder(in: "\(devnet)/\($0)") != nil }
    }
}
