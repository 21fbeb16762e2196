import Foundation
import HomeDirectory
import Host
import Storage

/// A copy of a home's database as it is now, by hard links, whether its node runs or not.
///
/// Only the process that has a database open can copy it. So a command makes a folder `data/copy-…`
/// with the file `wanted`, and the node puts the copy beside that and removes the file. The right
/// to write into the home is all that it takes, and no port is open for it.
public final class DatabaseCopy {
    private static let prefix = "copy-"
    private static let patience = Duration.seconds(60)

    private let folder: String
    /// Tells the node that somebody still uses the folder.
    private let lock: FileLock

    /// The copy's own directory.
    public var path: String { folder + "/db" }

    /// - Parameter isLocked: whether the caller keeps the node stopped. The original then stays
    ///   unopened, as it must on a read-only disk.
    public init(of home: HomeFolder, isLocked: Bool = false) throws(StorageError) {
        guard FileSystem.exists(home.database) else { throw .missing(path: home.database) }
        let isWritable = access(home.data, W_OK) == 0
        let parent = isWritable ? home.data + "/" : NSTemporaryDirectory() + "/althing-"
        folder = "\(parent)\(Self.prefix)\(UUID().uuidString.prefix(8))"
        try FileSystem.makeDirectory(folder)
        lock = try FileSystem.lock(folder)
        guard isWritable, !isLocked else {
            let stopped = isLocked ? nil : try FileSystem.lock(home.data)
            try mirror(home.database)
            _ = consume stopped
            return
        }
        try SystemFiles().store([], at: folder + "/wanted")
        let deadline = ContinuousClock.now + Self.patience
        while FileSystem.exists(folder + "/wanted") {
            do throws(StorageError) {
                let stopped = try FileSystem.lock(home.data)
                let database = try Database(path: home.database, createIfMissing: false)
                Self.copy(database, into: folder)
                withExtendedLifetime(stopped) {}
            } catch .locked where ContinuousClock.now < deadline {
                usleep(50_000)
            }
        }
        if let cause = try SystemFiles().read(folder + "/failed") {
            throw .io(path: path, detail: String(decoding: cause, as: UTF8.self))
        }
    }

    deinit {
        try? FileManager.default.removeItem(atPath: folder)
    }

    /// Tables never change, so links stand in for them.
    private func mirror(_ database: String) throws(StorageError) {
        let files = FileManager.default
        try FileSystem.makeDirectory(path)
        for name in try SystemFiles().names(in: database) where name != Database.treeDirectory {
            let (source, target) = ("\(database)/\(name)", "\(path)/\(name)")
            do {
                if name.hasSuffix(".sst") || name.hasSuffix(".blob") {
                    try files.createSymbolicLink(atPath: target, withDestinationPath: source)
                } else {
                    try files.copyItem(atPath: source, toPath: target)
                    chmod(target, 0o600)
                }
            } catch {
                throw .io(path: source, detail: error.localizedDescription)
            }
        }
    }

    /// Replaces the links in a copy that was moved, so that it no longer needs the home.
    public static func detach(_ path: String) throws {
        let files = FileManager.default
        for file in try files.contentsOfDirectory(atPath: path).map({ "\(path)/\($0)" }) {
            guard let source = try? files.destinationOfSymbolicLink(atPath: file) else { continue }
            try files.removeItem(atPath: file)
            try files.copyItem(atPath: source, toPath: file)
        }
    }

    /// Makes the copies that are wanted, and removes those whose commands were killed: they would
    /// keep the room of every table that they link to.
    static func serve(in home: HomeFolder, from database: Database) {
        let names = (try? SystemFiles().names(in: home.data)) ?? []
        for folder in names.filter({ $0.hasPrefix(prefix) }).map({ "\(home.data)/\($0)" }) {
            if isAbandoned(folder) {
                try? FileManager.default.removeItem(atPath: folder)
            } else if FileSystem.exists(folder + "/wanted") {
                copy(database, into: folder)
            }
        }
    }

    /// A command takes the lock before it puts anything into its folder.
    private static func isAbandoned(_ folder: String) -> Bool {
        guard (try? SystemFiles().names(in: folder))?.isEmpty == false else { return false }
        do {
            _ = try FileSystem.lock(folder)
            return true
        } catch {
            return false
        }
    }

    private static func copy(_ database: Database, into folder: String) {
        do {
            if !FileSystem.exists(folder + "/db") { try database.checkpoint(at: folder + "/db") }
        } catch {
            try? SystemFiles().store(Array(error.description.utf8), at: folder + "/failed")
        }
        try? SystemFiles().remove(folder + "/wanted")
    }
}
