import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// The folder of one node (<doc:NodeReference#Home-directory-layout>): `althing.toml genesis.json
/// network.json signer/ data/`.
public struct NodeHome: Sendable {
    /// A key that the node itself holds, `{"publicKey": …, "seed": …}` in hexadecimal digits in a
    /// file of its own, not encrypted: the node starts without a person.
    public enum Key: Sendable, CaseIterable {
        /// Signs votes.
        case consensus
        /// Will sign votes instead of `consensus`; only there after a rotation.
        case nextConsensus
        /// Is the node's identity towards its peers.
        case network
        /// Authenticates the node to its remote signer.
        case signerClient

        var entry: HomeEntry {
            switch self {
            case .consensus: .consensusKey
            case .nextConsensus: .nextConsensusKey
            case .network: .networkKey
            case .signerClient: .signerClientKey
            }
        }
    }

    public let path: String

    public init(_ path: String) {
        self.path = URL(fileURLWithPath: Home.expanded(path)).standardizedFileURL.path
    }

    public var configuration: String { HomeEntry.configuration.path(in: path) }
    public var genesis: String { HomeEntry.genesis.path(in: path) }
    public var data: String { HomeEntry.data.path(in: path) }
    /// What the signer has signed. It is made with the key: a key without it may not sign.
    public var signedVotes: String { HomeEntry.signedVotes.path(in: path) }

    public func exists(_ file: String) -> Bool {
        FileManager.default.fileExists(atPath: file)
    }

    public func file(of key: Key) -> String { key.entry.path(in: path) }

    public var folders: [String] {
        [path] + [HomeEntry.signer, .keys, .data].map { $0.path(in: path) }
    }

    /// Makes the folders, readable by their owner alone.
    public func makeFolders() throws {
        for folder in folders {
            do {
                try DurableFile.createDirectory(folder)
            } catch {
                throw CommandError(
                    "file.write", "cannot create the directory \(folder): \(error)")
            }
            try adopt(folder)
        }
    }

    /// Writes a key's file; an existing one is never replaced. With the consensus key comes the
    /// signer's empty record.
    public func writeKey(_ key: Key, seed: [UInt8]) throws {
        if key == .consensus, !exists(file(of: key)), !exists(signedVotes) {
            try create(signedVotes, text: "")
        }
        let json = JSON.object([
            "publicKey": .string(SigningKey(seed: seed).publicKey.hex),
            "seed": .string(seed.hex),
        ])
        try create(file(of: key), text: json.pretty + "\n")
    }

    /// Writes a new file that only its owner may read.
    func create(_ file: String, text: String) throws {
        try writing(file) { try DurableFile.create(file, with: Array(text.utf8)) }
        try adopt(file)
    }

    /// Gives a file that root has written to the home's owner, whose node could not read it.
    public func adopt(_ file: String) throws {
        var home = stat()
        guard stat(path, &home) == 0, geteuid() == 0, home.st_uid != 0 else { return }
        guard lchown(file, home.st_uid, home.st_gid) == 0 else {
            throw CommandError("file.write", "cannot give \(file) to the owner of \(path)")
        }
    }

    /// The consensus keys that have a file, oldest first.
    public var consensusKeys: [Key] {
        [.consensus, .nextConsensus].filter { exists(file(of: $0)) }
    }

    /// Takes a key out of use, and keeps its file under another name.
    public func archive(_ key: Key) throws {
        guard exists(file(of: key)) else { return }
        try setAside(file(of: key), of: readKey(key).publicKey)
    }

    /// Puts the key that waits in the place of the consensus key, which is kept under its own name.
    /// The signer's record stays: what it holds, the new key never signed.
    ///
    /// - Returns: the file of the old key.
    public func switchConsensusKey() throws -> String {
        _ = try readKey(.nextConsensus)
        let file = file(of: .consensus)
        var kept = file
        if exists(file) {
            // A copy, so that the home has a consensus key wherever this is interrupted.
            kept = archivedFile(of: try readKey(.consensus).publicKey)
            let bytes = Array(try GivenText.read(file: file).utf8)
            try writing(kept) {
                try DurableFile.replace(kept, with: bytes, temporary: kept + ".part")
            }
            try adopt(kept)
        }
        try writing(file) { try DurableFile.move(self.file(of: .nextConsensus), to: file) }
        return kept
    }

    /// Keeps the file of a key that is replaced under the key's own name.
    func setAside(_ file: String, of key: PublicKey) throws {
        let kept = archivedFile(of: key)
        try writing(kept) { try DurableFile.move(file, to: kept) }
    }

    public func archivedFile(of key: PublicKey) -> String {
        "\(HomeEntry.signer.path(in: path))/old-\(key.hex.prefix(16)).json"
    }

    /// The consensus keys that were taken out of use.
    public var archivedKeys: [PublicKey] {
        let folder = HomeEntry.signer.path(in: path)
        let names = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
        return names.sorted().filter { $0.hasPrefix("old-") }.compactMap { name in
            let file = "\(folder)/\(name)"
            let key = (try? readSeed(at: file)).map { SigningKey(seed: $0).publicKey }
            return key.flatMap { archivedFile(of: $0) == file ? $0 : nil }
        }
    }

    /// Makes these present or archived keys the consensus key and the next one, and archives any
    /// other. After an interruption, the same call completes the change.
    public func useKeys(_ keys: [PublicKey]) throws {
        for key in consensusKeys { try archive(key) }
        for (slot, key) in zip([Key.consensus, .nextConsensus], keys) {
            let file = file(of: slot)
            try writing(file) { try DurableFile.move(archivedFile(of: key), to: file) }
        }
    }

    func writing(_ file: String, _ write: () throws -> Void) throws {
        do {
            try write()
        } catch {
            let cause = (error as? CocoaError)?.localizedDescription ?? "\(error)"
            throw CommandError("file.write", "cannot write \(file): \(cause)")
        }
    }

    /// Keeps this home's node from running.
    ///
    /// - Throws: if it is running.
    func lock() throws -> FileLock {
        do {
            return try FileLock.node(in: path)
        } catch  where error.isLocked {
            throw CommandError(
                "node.running", "a node is running in this home directory",
                hint: "stop it first, and keep it stopped", exit: .refused)
        } catch {
            throw CommandError("file.read", "cannot lock \(error.path): \(error)", exit: .storage)
        }
    }

    public func whileStopped<Result>(_ work: () throws -> Result) throws -> Result {
        let lock = try lock()
        defer { lock.release() }
        return try work()
    }

    public func readKey(_ key: Key) throws -> SigningKey {
        SigningKey(seed: try readSeed(key))
    }

    func readSeed(_ key: Key) throws -> [UInt8] { try readSeed(at: file(of: key)) }

    private func readSeed(at file: String) throws -> [UInt8] {
        guard exists(file) else {
            throw CommandError(
                "home.key_missing", "\(file) is missing",
                hint: "create a home directory first: " + Shell.command(["init", "--home", path]),
                exit: .notFound)
        }
        let text: String
        do {
            text = try GivenText.read(file: file)
        } catch {
            guard error.code != "file.denied" else { throw error }
            throw CommandError(
                "home.key_damaged", "\(file) cannot be read as text",
                hint: "restore the file from a backup")
        }
        let json = try? JSON(parsing: text)
        guard let seed = json?["seed"]?.text.flatMap({ [UInt8](hex: $0) }), seed.count == 32 else {
            throw CommandError("home.key_damaged", "\(file): seed: not 64 hexadecimal digits")
        }
        guard json?["publicKey"]?.text == SigningKey(seed: seed).publicKey.hex else {
            throw CommandError("home.key_damaged", "\(file): publicKey: does not match the seed")
        }
        return seed
    }
}
