import Foundation
import GenesisTool
import HomeDirectory

/// The process that has a home's database: the node that runs in it.
struct DatabaseHolder {
    let id: pid_t

    /// The system hides the ID of a process in another container or on another host.
    var isVisible: Bool { id > 0 }

    /// nil if none runs. It only asks who has the database's lock, and takes nothing.
    static func find(in home: NodeHome) -> DatabaseHolder? {
        FileLock.databaseHolder(in: home.path).map(DatabaseHolder.init)
    }

    /// How many files it may have open, and has; nil where the system does not say it.
    var files: (limit: Int, open: Int)? {
        guard let limits = try? String(contentsOfFile: "/proc/\(id)/limits", encoding: .utf8),
            let line = limits.split(separator: "\n").first(where: { $0.hasPrefix("Max open files") }
            ),
            let limit = line.split(separator: " ").dropFirst(3).first.flatMap({ Int($0) }),
            let open = try? FileManager.default.contentsOfDirectory(atPath: "/proc/\(id)/fd").count
        else { return nil }
        return (limit, open)
    }
}
