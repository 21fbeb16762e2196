import Chain
import Cryptography

/// The document directories from an earlier run that must not be deleted yet. The state may be
/// older than they are, for example after the database was lost, and they may be the only copies.
struct InheritedDocuments: Sendable {
    /// After a state sync, the archive names older documents only once peers have supplied it.
    static let graceMilliseconds = 7 * Milliseconds.day

    private(set) var folders: Set<String>
    private var syncedSince: Timestamp?

    init(folders: Set<String>) {
        self.folders = folders
    }

    mutating func release(refused roots: Set<Digest>) {
        folders = folders.filter { Digest(hex: String($0.prefix(64))).map(roots.contains) != true }
    }

    /// - Parameter named: by the current state or the archive, which then decide what is kept.
    mutating func release(named: [String], at now: Timestamp) {
        let since = syncedSince ?? now
        syncedSince = since
        folders = now < since.advanced(by: Self.graceMilliseconds) ? folders.subtracting(named) : []
    }
}
