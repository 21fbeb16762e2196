import API
import Chain
import Codec
import CommandSupport
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// Every batch that an account has signed in this home under one memo.
struct BulkJournal {
    struct Batch: Codable {
        enum Stage: String, Codable {
            case signed
            /// For a committee: its motion was opened.
            case paid
            /// Paid, as was the rest of its list.
            case finished
        }

        var stage = Stage.signed
        /// All have the same actions, and at most one can execute. Each is recorded before it
        /// leaves this process.
        var attempts: [Transaction] = []
        /// From the journal of a chain that this one continues, so it is not saved here.
        var isInherited = false
        /// Inherited, and neither confirmed as paid nor proven undone.
        var isUnknown = false

        init() {}

        init(from decoder: any Decoder) throws {
            let stored = try Stored(from: decoder)
            stage = stored.stage
            attempts = try stored.attempts.map { try Transaction(decoding: $0.bytes) }
        }

        func encode(to encoder: any Encoder) throws {
            try Stored(stage: stage, attempts: attempts.map { HexJSON($0.encoded()) }).encode(
                to: encoder)
        }

        var actions: [Action] { attempts.first?.listedActions ?? [] }
    }

    private struct Stored: Codable {
        let stage: Batch.Stage
        let attempts: [HexJSON]
    }

    /// Damage that still parses would make a paid row look unpaid.
    private struct File: Codable {
        let batches: [Batch]
        let discarded: [Batch]?
        let checksum: Digest

        init(_ batches: [Batch], discarded: [Batch]) {
            var writer = ByteWriter()
            for batch in batches + discarded {
                writer.writeString(batch.stage.rawValue)
                writer.writeList(batch.attempts)
            }
            (self.batches, checksum) = (batches, Digest(.message, writer.bytes))
            self.discarded = discarded.isEmpty ? nil : discarded
        }
    }

    let directory: String
    let sender: String
    private let memo: String
    private var genesisHash: Digest
    var batches: [Batch] = []
    /// Their motions ended without executing. They matter only after a chain restart.
    var discarded: [Batch] = []

    var path: String {
        let scope = Digest(.message, genesisHash.bytes + Array(memo.utf8))
        return "\(directory)/\(sender)-\(scope.hex.prefix(32)).json"
    }

    init(memo: String, of sender: String, _ chain: ChainInfo, home: String?) {
        directory = HomeEntry.payments.path(in: Home.path(home))
        try? HomeEntry.payments.createDirectory(in: Home.path(home))
        (self.sender, self.memo, genesisHash) = (sender, memo, chain.genesisHash)
    }

    /// The same account's journal for the same memo on an earlier chain.
    func loaded(for ancestor: Continuation.Ancestor) throws -> BulkJournal {
        var old = self
        (old.genesisHash, old.batches, old.discarded) = (ancestor.genesisHash, [], [])
        try old.load()
        return old
    }

    mutating func load() throws {
        guard FileManager.default.fileExists(atPath: path) else { return }
        let bytes = try GivenText.bytes(file: path, atMost: GivenText.largeBytesMax)
        guard let stored = try? JSONDecoder().decode(File.self, from: Data(bytes)),
            stored.checksum == File(stored.batches, discarded: stored.discarded ?? []).checksum
        else {
            throw CommandError(
                "bulk.journal", "\(path) is corrupt",
                hint: "check the account's history, remove the paid rows from the list, and "
                    + "delete this file", exit: .storage)
        }
        (batches, discarded) = (stored.batches, stored.discarded ?? [])
    }

    /// Changes the batch with these actions, adding it if necessary, and syncs the journal to disk.
    mutating func update(_ actions: [Action], _ change: (inout Batch) -> Void) throws {
        let index = batches.firstIndex { !$0.isInherited && $0.actions == actions } ?? batches.count
        if index == batches.count { batches.append(Batch()) }
        change(&batches[index])
        try save()
    }

    func save() throws {
        do {
            let file = File(batches.filter { !$0.isInherited }, discarded: discarded)
            try DurableFile.replace(path, with: json(file))
        } catch {
            throw CommandError("file.write", "cannot write \(path): \(error)", exit: .storage)
        }
    }
}

extension Transaction {
    /// The rows that it pays, directly or through a motion.
    var listedActions: [Action] { openedMotion?.actions ?? actions }
}
