import Chain
import Cryptography
import Foundation
import Host
import Storage

// Putting another database in the place of a home's. The caller holds the lock of `data`.
extension HomeFolder {
    /// Fills a new database beside the home's, and lets it take that one's place. A crash leaves
    /// the old one or the new one, and never half of one.
    ///
    /// - Parameter fill: returns false if the old one is to stay.
    @discardableResult
    public func replaceDatabase(by fill: (BlockStore<NodeTables>) throws -> Bool) throws -> Bool {
        try removeUnfinishedDatabases()
        defer { try? removeUnfinishedDatabases() }
        guard try Self.fill(database + ".new", by: fill) else { return false }
        if FileSystem.exists(database) { try FileSystem.replace(database + ".old", by: database) }
        try FileSystem.replace(database, by: database + ".new")
        try FileSystem.syncDirectory(data)
        return true
    }

    /// The database is closed when this returns.
    private static func fill(
        _ path: String, by fill: (BlockStore<NodeTables>) throws -> Bool
    ) throws -> Bool {
        try fill(BlockStore(NodeTables(database: try Database(path: path))))
    }

    private func removeUnfinishedDatabases() throws(StorageError) {
        if !FileSystem.exists(database), FileSystem.exists(database + ".old") {
            try FileSystem.replace(database, by: database + ".old")
        }
        for path in [database + ".new", database + ".old"] where FileSystem.exists(path) {
            do {
                try FileManager.default.removeItem(atPath: path)
            } catch {
                throw .io(path: path, detail: error.localizedDescription)
            }
        }
    }

    /// Makes the snapshot that the last run has fetched the home's state, if it is ahead of that.
    func takeFetchedSnapshot(of genesis: Genesis, _ settings: DiskSettings) throws(StorageError) {
        try removeUnfinishedDatabases()
        let folder = snapshots.fetched
        // An archive of a chain that was founded anew has no other way to its first state.
        guard settings.retention != .archive || genesis.continuation != nil,
            let manifest = folder.wanted(under: settings.checkpoint), folder.manifest != nil
        else { return }
        if manifest.header.genesisHash == genesis.hash, try isBehind(manifest.header) {
            // The tree takes about as much as the entries, and tables are merged beside each other.
            try DataFolder.checkRoom(at: data, for: UInt64(3 * manifest.prefixes.count) << 20)
            do {
                let isTaken = try replaceDatabase {
                    try folder.install(manifest, of: genesis, into: $0)
                }
                guard isTaken else { return }
            } catch {
                throw error as? StorageError ?? .io(path: database, detail: "\(error)")
            }
        }
        try folder.settle()
    }

    /// Whether the database is empty, or has the chain of a block and ends below it.
    private func isBehind(_ header: Header) throws(StorageError) -> Bool {
        guard FileSystem.exists(database) else { return true }
        let blocks = BlockStore(NodeTables(database: try Database(path: database)))
        guard let genesisHash = blocks.genesisHash else { return true }
        return genesisHash == header.genesisHash && blocks.last?.height ?? .genesis < header.height
    }
}
