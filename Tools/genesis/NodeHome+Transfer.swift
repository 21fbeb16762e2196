import Cryptography
import Foundation
import HomeDirectory
import Terminal

// Moves a validator between two stopped homes (<doc:OperateAValidator#Migrate-to-another-machine>).
// Either command can be interrupted anywhere, and then repeated.
extension NodeHome {
    /// Says that the key has left, so that this home no longer starts.
    public var tombstone: String { HomeEntry.exported.path(in: path) }

    /// Holds an import's data until it is verified. `data` may be a volume of its own.
    public var incomingData: String { data + "/incoming" }

    private static let unfinished = "is being exported to"

    /// Whether an export has ended, so that another home may have voted since.
    public var wasExported: Bool {
        guard let parts = exportNote?.components(separatedBy: Self.unfinished + " ") else {
            return false
        }
        return parts.count == 1 || exists(parts[1])
    }

    private var exportNote: String? {
        guard exists(tombstone) else { return nil }
        let text = (try? String(contentsOfFile: tombstone, encoding: .utf8)) ?? "it was exported"
        return text.trimmingCharacters(in: .whitespacesAndNewlines)
    }

    /// Whether this home's last export was to a file.
    public func exports(to file: String) -> Bool {
        exportNote?.hasSuffix(" to " + URL(fileURLWithPath: file).path) == true
    }

    /// Throws if the home's key was exported.
    public func checkPresent() throws {
        guard let exportNote else { return }
        let export = Shell.command(["validator", "export", "FILE", "--node-home", path])
        let back = Shell.command(["validator", "import", "FILE", "--node-home", path])
        throw CommandError(
            "validator.exported", "the consensus key is no longer here: \(exportNote)",
            hint: wasExported
                ? "start the machine that imported it. To bring it back, export it there and run "
                    + "`\(back)`. If the file is lost and was never imported, repeat `\(export)`"
                : "the export was interrupted; repeat `\(export)`. To stay here, import that file",
            exit: .refused)
    }

    /// Throws if the node has seen a vote by its key that it did not sign.
    public func checkNoDuplicate() throws {
        guard exists(HomeEntry.duplicate.path(in: path)) else { return }
        throw CommandError(
            "node.keyInUse",
            "this home was restored from a backup, or another host is voting with this validator's "
                + "key: an earlier run found a vote that is not in the signing record",
            hint: "stop the other host if there is one, then run (URL is another validator's API): "
                + Shell.command(["validator", "resume", "--node-home", path, "--node", "URL"]),
            exit: .halted)
    }

    // MARK: Export

    /// Marks the home before the file exists, so that two homes can never both start.
    ///
    /// - Returns: the export, and false for a read-only home, which cannot be marked.
    public func exportValidator(
        genesisHash: Digest, to file: String, password: [UInt8], withData: Bool = true,
        isArchive: Bool = false,
        cost: SealedKey.Cost = .standard
    ) throws -> (transfer: ValidatorTransfer, isMarked: Bool) {
        let lock = try lock()
        defer { lock.release() }
        try checkNoDuplicate()
        guard let record = FileManager.default.contents(atPath: signedVotes) else {
            throw CommandError(
                "validator.record_missing", "\(signedVotes) is missing",
                hint: "a key without its signing record could double-sign; first run "
                    + Shell.command(["validator", "resume", "--node-home", path, "--node", "URL"]),
                exit: .refused)
        }
        guard !exists(file) || exports(to: file) else {
            throw CommandError(
                "file.exists", "\(file) already exists; nothing was changed", exit: .refused)
        }
        var transfer = ValidatorTransfer(
            genesisHash: genesisHash, seed: try readSeed(.consensus),
            nextSeed: consensusKeys.contains(.nextConsensus) ? try readSeed(.nextConsensus) : nil,
            networkSeed: try readSeed(.network), record: Array(record),
            data: withData ? try dataFiles() : [])
        transfer.isArchive = isArchive
        let front = try transfer.front(password: password, cost: cost)
        let (wasPresent, target) = (!exists(tombstone), URL(fileURLWithPath: file).path)
        // A repeated export must not pass for one that nobody can have imported.
        let verb = wasExported ? "was exported to" : Self.unfinished
        let isMarked = try mark("\(transfer.publicKey) \(verb) \(target)")
        do {
            try writing(file) { try write(front, transfer.data, to: file) }
        } catch {
            if wasPresent, !exists(file) { unlink(tombstone) }
            throw error
        }
        _ = try mark("\(transfer.publicKey) was exported to \(target)")
        return (transfer, isMarked)
    }

    private func dataFiles() throws -> [DataFile] {
        guard exists(HomeEntry.database.path(in: path)) else { return [] }
        do {
            return try DataFile.all(in: path)
        } catch {
            throw CommandError(
                "file.read", "cannot read \(data): \(error.localizedDescription)",
                hint: "sync the new home from peers, and export with --without-data", exit: .storage
            )
        }
    }

    private func mark(_ note: String) throws -> Bool {
        do {
            try HomeEntry.exported.replace(in: path, with: Array((note + "\n").utf8))
        } catch {
            guard error.code != EROFS else { return false }
            throw CommandError("file.write", "cannot write \(tombstone): \(error)")
        }
        try adopt(tombstone)
        return true
    }

    private func write(_ front: [UInt8], _ data: [DataFile], to file: String) throws {
        let part = file + ".part"
        defer { unlink(part) }
        try DurableFile.replace(part, with: front, temporary: part + ".tmp")
        let target = try FileHandle(forWritingTo: URL(fileURLWithPath: part))
        try target.seekToEnd()
        for entry in data {
            let source = try FileHandle(
                forReadingFrom: URL(fileURLWithPath: "\(path)/\(entry.name)"))
            guard try DataFile.copy(entry.size, from: source, to: target) == entry.hash else {
                throw CocoaError(.fileReadCorruptFile)
            }
        }
        try target.close()
        try DurableFile.publish(part, as: file)
    }

    // MARK: Import

    /// What a home's record and blocks say about an import.
    public struct ImportChecks {
        /// Whether the home's record has votes that the imported one lacks.
        var hasOtherVotes: () throws -> Bool
        /// Whether the imported record knows all that the home's does.
        var isCovered: () throws -> Bool
        /// Whether the home has every block on which the key voted. Throws if it lacks finalized
        /// blocks that the file cannot supply.
        var hasBlocks: () throws -> Bool
        /// Whether an extracted database has at least the home's blocks. Throws if neither has the
        /// finalized ones.
        var prefers: (_ database: String) throws -> Bool

        public init(
            hasOtherVotes: @escaping () throws -> Bool, isCovered: @escaping () throws -> Bool,
            hasBlocks: @escaping () throws -> Bool, prefers: @escaping (String) throws -> Bool
        ) {
            (self.hasOtherVotes, self.isCovered) = (hasOtherVotes, isCovered)
            (self.hasBlocks, self.prefers) = (hasBlocks, prefers)
        }
    }

    /// Installs the data, the record and the keys in that order, so that no key is without the
    /// others. An unused key of the home is archived.
    ///
    /// - Returns: where the home's own data is now, if it was replaced.
    @discardableResult
    public func importValidator(
        _ transfer: ValidatorTransfer, genesisHash: Digest, _ checks: ImportChecks
    ) throws -> String? {
        try transfer.check(genesisHash: genesisHash)
        try makeFolders()
        let lock = try lock()
        defer { lock.release() }
        try checkRecord(against: transfer, checks)
        try? FileManager.default.removeItem(atPath: incomingData)
        let needsData = try !checks.hasBlocks() && transfer.hasData
        let replaced = needsData ? try installData(of: transfer, if: checks.prefers) : nil
        // Before the network key arrives, so that another key beside it can only be a rotation.
        if !localKeys.contains(where: transfer.publicKeys.contains) {
            for key in consensusKeys { try archive(key) }
            unlink(HomeEntry.duplicate.path(in: path))
        }
        try writing(signedVotes) {
            try HomeEntry.signedVotes.replace(in: path, with: transfer.record)
        }
        try adopt(signedVotes)
        try putKey(.network, seed: transfer.networkSeed)
        try putKey(.nextConsensus, seed: transfer.nextSeed)
        try putKey(.consensus, seed: transfer.seed)
        unlink(tombstone)
        return replaced
    }

    private var localKeys: [PublicKey] { consensusKeys.compactMap { try? readKey($0).publicKey } }

    private func checkRecord(against transfer: ValidatorTransfer, _ checks: ImportChecks) throws {
        // A truncated record says no more than a missing one.
        let record = FileManager.default.contents(atPath: signedVotes)
        let (keys, hasRecord) = (
            localKeys, record.map { !$0.isEmpty || transfer.record.isEmpty } ?? false
        )
        // The validator may have rotated its key while it was away.
        guard
            keys.contains(where: transfer.publicKeys.contains)
                || (try? readSeed(.network)) == transfer.networkSeed
        else {
            guard hasRecord, try checks.hasOtherVotes() else { return }
            throw CommandError(
                "validator.other_key", "this home has a different key, which has signed votes",
                hint: "import into a new home: "
                    + Shell.command(["init", "--home", "HOME", "--genesis", genesis]),
                exit: .refused)
        }
        guard exists(tombstone) else {
            // Only an earlier import of this file, after which the validator has done nothing.
            if hasRecord, keys.allSatisfy(transfer.publicKeys.contains), try checks.isCovered() {
                return
            }
            throw CommandError(
                "validator.key_present",
                "this home already has the validator \(transfer.publicKey)",
                hint: "importing could discard votes or a key from after the export. If the "
                    + "signing record is lost, run `validator resume`", exit: .refused)
        }
        if hasRecord, try checks.isCovered() { return }
        throw CommandError(
            "validator.record_older", "the file's signing record may be older than \(signedVotes)",
            hint: "import the most recent export: this one could cause double-signing. If it is "
                + "the most recent, import it into a new home", exit: .refused)
    }

    private func installData(of transfer: ValidatorTransfer, if prefers: (String) throws -> Bool)
        throws -> String?
    {
        let incoming = incomingData
        defer { try? FileManager.default.removeItem(atPath: incoming) }
        try extract(transfer, to: incoming)
        guard try prefers(HomeEntry.database.path(in: incoming)) else { return nil }
        for name in FileManager.default.subpaths(atPath: incoming) ?? [] {
            try adopt("\(incoming)/\(name)")
        }
        var kept = data + "/replaced"
        while exists(kept) { kept += "+" }
        try writing(data) {
            // The database leaves first and arrives last.
            for entry in [.snapshots, .starts] + DataFile.entries.reversed()
            where exists(entry.path(in: path)) {
                try DurableFile.createDirectory(kept)
                try adopt(kept)
                let name = entry.name.dropFirst(HomeEntry.data.name.count)
                try DurableFile.move(entry.path(in: path), to: kept + name)
            }
            for entry in DataFile.entries where exists(entry.path(in: incoming)) {
                try DurableFile.publish(entry.path(in: incoming), as: entry.path(in: path))
            }
        }
        return exists(kept) ? kept : nil
    }

    private func extract(_ transfer: ValidatorTransfer, to directory: String) throws {
        var isWhole = true
        try writing(data) {
            let source = try FileHandle(
                forReadingFrom: URL(fileURLWithPath: transfer.contents.file))
            try source.seek(toOffset: transfer.contents.offset)
            for entry in transfer.data where isWhole {
                let url = URL(fileURLWithPath: "\(directory)/\(entry.name)")
                try DurableFile.createDirectory(url.deletingLastPathComponent().path)
                try Data().write(to: url)
                let target = try FileHandle(forWritingTo: url)
                isWhole = try DataFile.copy(entry.size, from: source, to: target) == entry.hash
                try target.close()
            }
        }
        guard isWhole else { throw ValidatorTransfer.damaged(transfer.contents.file) }
    }

    /// Archives any other key in that place.
    private func putKey(_ key: Key, seed: [UInt8]?) throws {
        guard (try? readSeed(key)) != seed else { return }
        try archive(key)
        if let seed { try writeKey(key, seed: seed) }
    }
}
