import Chain
import Cryptography
import Foundation
import HomeDirectory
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
        var isCopied = true
        let isFilled = try Self.fill(database + ".new") { new in
            guard try fill(new) else { return false }
            isCopied = try copyRecords(from: database, to: new) { old in
                guard old.genesisHash == new.genesisHash else { return }
                GovernanceArchive(old).copy(to: GovernanceArchive(new))
                Journal(old).copyTreasury(through: new.lowest.lowered(by: 1), to: Journal(new))
            }
            return true
        }
        guard isFilled else { return false }
        // A damaged database may hold the only copy of the records, so it is not deleted.
        let suffix = isCopied ? ".old" : ".damaged-\(time(nil))"
        if FileSystem.exists(database) { try FileSystem.replace(database + suffix, by: database) }
        try FileSystem.replace(database, by: database + ".new")
        return true
    }

    /// Switches the data to a chain that continues the home's, and moves the old chain's files to
    /// the directory `kept`. Nothing leaves `data`, which may be a volume of its own. After a
    /// crash, the same call completes the switch.
    ///
    /// - Parameter source: the continued chain's database, if it is not the home's own.
    /// - Returns: false if the old database is damaged, so that its records were not copied.
    public func restartDatabase(
        as genesis: Genesis, keeping kept: String, recordsIn source: String? = nil,
        by fill: (BlockStore<NodeTables>) throws -> RestartEntry
    ) throws -> Bool {
        try removeUnfinishedDatabases()
        defer { try? removeUnfinishedDatabases() }
        if !FileSystem.exists(database), FileSystem.exists(kept + "/db") {
            try FileSystem.replace(database, by: kept + "/db")
        }
        let isCopied = try Self.fill(database + ".new") { new in
            let entry = try fill(new)
            return try copyRecords(from: source ?? database, to: new) { old in
                GovernanceArchive(old).copy(
                    to: GovernanceArchive(new), through: genesis.height.lowered(by: 1))
                Journal(old).copy(to: Journal(new), continuedBy: entry)
            }
        }
        try FileSystem.makeDirectory(kept)
        // The database goes first: without it, the old chain refuses to start.
        for entry in Self.chainEntries where FileSystem.exists(entry.path(in: path)) {
            var target = kept + entry.name.dropFirst(HomeEntry.data.name.count)
            while FileSystem.exists(target) { target += "+" }
            try FileSystem.replace(target, by: entry.path(in: path))
        }
        try FileSystem.replace(database, by: database + ".new")
        return isCopied
    }

    private static let chainEntries: [HomeEntry] = [
        .database, .snapshots, .starts, .divergence, .unverified, .voteLog,
    ]

    /// Discards the data of a genesis that has no block.
    public func removeChainData() throws(StorageError) {
        for entry in Self.chainEntries { try remove(entry.path(in: path)) }
    }

    public func removeKeptData(of genesisHash: Digest) throws(StorageError) {
        try remove(keptData(of: genesisHash))
    }

    /// Renames first, because half a database would pass for a damaged one.
    private func remove(_ path: String) throws(StorageError) {
        guard FileSystem.exists(path) else { return }
        let discarded = "\(data)/discarded"
        try? FileManager.default.removeItem(atPath: discarded)
        try FileSystem.replace(discarded, by: path)
        try? FileManager.default.removeItem(atPath: discarded)
    }

    /// Where a restart keeps the data of the chain that it continues.
    public func keptData(of genesisHash: Digest) -> String {
        "\(data)/chain-\(genesisHash.hex.prefix(8))"
    }

    /// A new, empty database would hide the old one, whose records the switch has yet to copy.
    func checkNotSwitching(from genesis: Genesis) throws(StorageError) {
        guard !FileSystem.exists(database), FileSystem.exists(keptData(of: genesis.hash) + "/db")
        else {
            return
        }
        throw .io(
            path: data,
            detail: "a switch to a restarted chain was interrupted; repeat `snapshot restore`")
    }

    /// Preserves the governance archive and the books, which no snapshot contains.
    ///
    /// - Returns: false if the database is damaged.
    private func copyRecords(
        from database: String, to new: BlockStore<NodeTables>,
        by copy: (BlockStore<NodeTables>) -> Void
    )
        throws(StorageError) -> Bool
    {
        guard FileSystem.exists(database) else { return true }
        // A full disk must not pass for damage.
        try Database.checkSpace(at: database)
        guard let opened = try? Database(path: database, createIfMissing: false),
            opened.damage() == nil
        else { return false }
        copy(BlockStore(NodeTables(database: opened)))
        new.tables.sync()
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
    func takeFetchedSnapshot(of genesis: Genesis, _ settings: DiskSettings, through halt: Height)
        throws(StorageError)
    {
        try removeUnfinishedDatabases()
        let folder = snapshots.fetched
        // An archive of a chain that was founded anew has no other way to its first state.
        guard settings.retention != .archive || genesis.continuation != nil,
            let manifest = folder.wanted(under: settings.trustedCheckpoint), folder.manifest != nil,
            manifest.height <= halt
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
