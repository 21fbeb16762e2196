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
        /// The IDs of the latest notices that belong to no event, such as reminders.
        var reminded: [String] = []
        /// Absent in the files of release 0.3.
        var memberships: NoticeSource.Memberships?
        /// A chain restart that has not been announced yet.
        var restart: Restart?
        var deferred: [DeferredMail]?
    }

    struct Restart: Codable {
        /// The last block before the latest restart.
        let height: Height
        /// The last block kept of the chain that the notifier followed.
        let kept: Height
        /// How far the notifier had come on that chain.
        let reached: Height
    }

    /// Far more than can be current at once.
    static let remindedMax = 2_000

    let path: String
    private(set) var state: State

    /// Holds a lock until the process ends: two notifiers would skip each other's accounts.
    ///
    /// - Parameter start: the height after which a new destination begins.
    init(
        for destination: any NoticeDestination, _ chain: ChainInfo,
        lineage: [Continuation.Ancestor], home: String?, start: Height
    ) throws {
        try? HomeEntry.notify.createDirectory(in: Home.path(home))
        path = Self.file(for: destination, on: chain.genesisHash, home: home)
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
        guard !FileManager.default.fileExists(atPath: path) else {
            state = try Self.read(path)
            return
        }
        let followed = lineage.last {
            Self.exists(for: destination, on: $0.genesisHash, home: home)
        }
        if let followed, let parent = lineage.last {
            try chain.checkRestartIsConfirmed(home: home)
            state = try Self.read(Self.file(for: destination, on: followed.genesisHash, home: home))
            // An earlier restart may not have been announced yet.
            state.restart = Restart(
                height: parent.height, kept: state.restart?.kept ?? followed.height,
                reached: state.restart?.reached ?? state.cursor.height)
            // The genesis takes the next height, and the new chain serves only later blocks.
            state.cursor = Cursor(endOf: parent.height.advanced(by: 1))
            state.reminded = state.reminded.map { id in
                NoticeSource.id(String(id.drop { $0 != ":" }.dropFirst()), on: chain)
            }
        }
        try update { _ in }
    }

    static func exists(for destination: any NoticeDestination, on genesis: Digest, home: String?)
        -> Bool
    {
        FileManager.default.fileExists(atPath: file(for: destination, on: genesis, home: home))
    }

    private static func file(
        for destination: any NoticeDestination, on genesis: Digest, home: String?
    ) -> String {
        let scope = Digest(.message, genesis.bytes + Array(destination.identity.utf8))
        return "\(HomeEntry.notify.path(in: Home.path(home)))/\(scope.hex.prefix(32)).json"
    }

    private static func read(_ path: String) throws -> State {
        let bytes = try GivenText.bytes(file: path, atMost: GivenText.largeBytesMax)
        guard let saved = try? JSONDecoder().decode(State.self, from: Data(bytes)) else {
            throw CommandError(
                "notify.progress", "\(path) is corrupt",
                hint: "delete it, and pass --since with the height to resume from", exit: .storage)
        }
        return saved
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
