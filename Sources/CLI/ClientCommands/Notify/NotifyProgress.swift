import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// What has been delivered to one destination from one chain.
struct NotifyProgress {
    struct State: Codable {
        var cursor: Cursor
        /// The IDs of the latest reminders and extensions.
        var reminded: [String] = []
        /// Absent in the files of release 0.3.
        var memberships: NoticeSource.Memberships?
    }

    /// Far more than can be current at once.
    static let remindedMax = 2_000

    let path: String
    private(set) var state: State

    /// Holds a lock until the process ends: two notifiers would skip each other's accounts.
    ///
    /// - Parameter start: the height after which a new destination begins.
    init(for destination: some NoticeDestination, _ chain: ChainInfo, home: String?, start: Height)
        throws
    {
        let directory = HomeEntry.notify.path(in: Home.path(home))
        try? HomeEntry.notify.createDirectory(in: Home.path(home))
        let scope = Digest(
            .message, chain.genesisHash.bytes + Array(destination.identity.utf8))
        path = "\(directory)/\(scope.hex.prefix(32)).json"
        state = State(cursor: Cursor(endOf: start))
        do {
            try FileLock.holdUntilExit(path + ".lock")
        } catch  where error.isLocked {
            throw CommandError(
                "notify.running", "another process is already notifying \(destination.name)",
                hint: "stop it, and pass every --watch to one process", exit: .refused)
        } catch {
            // A file system without locks still works, and the write reports any other problem.
        }
        guard FileManager.default.fileExists(atPath: path) else {
            try update { _ in }
            return
        }
        let bytes = try GivenText.bytes(file: path, atMost: GivenText.largeBytesMax)
        guard let saved = try? JSONDecoder().decode(State.self, from: Data(bytes)) else {
            throw CommandError(
                "notify.progress", "\(path) is corrupt",
                hint: "delete it, and pass --since with the height to resume from", exit: .storage)
        }
        state = saved
    }

    mutating func update(_ change: (inout State) -> Void) throws {
        change(&state)
        do {
            try DurableFile.replace(path, with: json(state))
        } catch {
            throw CommandError("file.write", "cannot write \(path): \(error)", exit: .storage)
        }
    }
}
