import Foundation

/// The fixed names in a home directory. Nodes, remote signers and the CLI share this layout.
public enum HomeEntry: CaseIterable, Sendable {
    case configuration, genesis, networkKey, profile, refusedDocuments, validator, peers
    case keys, contacts, lightClients, lastTransaction, lanes, payments, unconfirmed, notify
    case signer, consensusKey, nextConsensusKey, signerClientKey, signedVotes, exported, checkpoint
    case data, database, databaseLock, voteLog, snapshots, documents, starts, divergence, unverified
    case restarts, duplicate
    case signerSettings, sealedKeys, signerVotes, signerSession, signerStatus, signerDuplicate

    private enum Backup {
        case file
        /// The directory's key files, including retired keys.
        case keyFiles
        /// The directory's files, apart from locks and unfinished writes.
        case journal
        /// Copied consistently by the code that owns it, even while the node runs.
        case byOwner
        case never
    }

    private var row: (name: String, access: FileAccess, backup: Backup) {
        switch self {
        case .configuration: ("althing.toml", .shared, .file)
        case .genesis: ("genesis.json", .shared, .file)
        case .networkKey: ("network.json", .secret, .file)
        case .profile: ("client.toml", .owner, .file)
        case .refusedDocuments: ("documents.refused", .shared, .file)
        case .validator: ("validator", .shared, .never)
        case .peers: ("peers", .shared, .never)

        case .keys: ("keys", .secret, .keyFiles)
        case .contacts: ("contacts.json", .owner, .file)
        case .lightClients: ("light", .shared, .never)
        // Only earlier releases wrote it.
        case .lastTransaction: ("last-transaction.json", .shared, .never)
        case .lanes: ("lanes", .shared, .journal)
        case .payments: ("payments", .owner, .journal)
        case .unconfirmed: ("unconfirmed", .owner, .journal)
        case .notify: ("notify", .owner, .never)

        case .signer: ("signer", .secret, .keyFiles)
        case .consensusKey: ("signer/consensus.json", .secret, .file)
        case .nextConsensusKey: ("signer/next-consensus.json", .secret, .file)
        case .signerClientKey: ("signer/client.json", .secret, .file)
        // A restored signing record would be out of date, and allow double-signing.
        case .signedVotes: ("signer/signed-votes", .secret, .never)
        case .exported: ("signer/exported", .owner, .never)
        case .duplicate: ("signer/duplicate", .owner, .never)
        case .checkpoint: ("signer/checkpoint", .owner, .never)

        case .data: ("data", .owner, .never)
        case .database: ("data/db", .shared, .byOwner)
        case .databaseLock: ("data/db/LOCK", .shared, .never)
        case .voteLog: ("data/log", .shared, .never)
        case .snapshots: ("data/snapshots", .shared, .never)
        case .restarts: ("data/restarts", .shared, .never)
        case .documents: ("data/documents", .shared, .byOwner)
        case .starts: ("data/starts", .shared, .never)
        case .divergence: ("data/divergence", .shared, .never)
        case .unverified: ("data/unverified", .owner, .never)

        // Only in a remote signer's home.
        case .signerSettings: ("signer.json", .owner, .never)
        case .sealedKeys: ("keys.sealed", .secret, .never)
        case .signerVotes: ("signed-votes", .secret, .never)
        case .signerSession: ("session", .owner, .never)
        case .signerDuplicate: ("duplicate", .owner, .never)
        case .signerStatus: ("status.json", .shared, .never)
        }
    }

    /// The path relative to the home.
    public var name: String { row.name }
    public var access: FileAccess { row.access }

    public func path(in home: String) -> String { "\(home)/\(name)" }

    /// Creates this directory, and a private home if there is none.
    public func createDirectory(in home: String) throws(FileError) {
        try DurableFile.createDirectory(home)
        try DurableFile.createDirectory(path(in: home), access: access)
    }

    public func replace(in home: String, with bytes: [UInt8], sync: Bool = true) throws(FileError) {
        try DurableFile.replace(path(in: home), with: bytes, access: access, sync: sync)
    }

    /// The plain files of a home that a backup includes, relative to the home.
    public static func backedUpFiles(in home: String) -> [String] {
        var names: [String] = []
        for entry in allCases where FileManager.default.fileExists(atPath: entry.path(in: home)) {
            switch entry.row.backup {
            case .file: if !names.contains(entry.name) { names.append(entry.name) }
            case .keyFiles:
                let all = try? FileManager.default.contentsOfDirectory(atPath: entry.path(in: home))
                let keys = (all ?? []).filter { $0.hasSuffix(".json") }
                names += keys.sorted().map { "\(entry.name)/\($0)" }
            case .journal:
                let all = try? FileManager.default.contentsOfDirectory(atPath: entry.path(in: home))
                let files = (all ?? []).filter { !$0.hasPrefix(".") && !$0.hasSuffix(".tmp") }
                names += files.sorted().map { "\(entry.name)/\($0)" }
            case .byOwner, .never: break
            }
        }
        return names
    }
}

/// Who may read a new file or directory.
public enum FileAccess: Sendable {
    /// Determined by the umask. A replaced file keeps its permissions.
    case shared
    case owner
    /// Like `owner`, and `althing doctor` reports looser permissions.
    case secret
}
