import ArgumentParser
import Chain
import Codec
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import Host
import KeyTool
import Node
import Storage
import Terminal

/// A remote signer's directory.
struct SignerHome: ParsableArguments {
    @Option(help: "The signer's home directory.")
    var home: String

    var path: String { NodeHome(home).path }
    var settingsFile: String { HomeEntry.signerSettings.path(in: path) }
    var keysFile: String { HomeEntry.sealedKeys.path(in: path) }
    var record: String { HomeEntry.signerVotes.path(in: path) }
    /// The active node's report of a vote that the record lacks.
    var duplicate: String { HomeEntry.signerDuplicate.path(in: path) }
    var session: String { HomeEntry.signerSession.path(in: path) }

    func command(_ words: String...) -> String {
        Shell.command(["signer"] + words + ["--home", path])
    }

    /// Keeps other processes from signing or changing the keys.
    func lock() throws -> FileLock {
        try NodeHome(path).checkOwner()
        // `signer status` takes the lock for an instant.
        do { return try FileSystem.lock(path) } catch { usleep(50_000) }
        do {
            return try FileSystem.lock(path)
        } catch .locked {
            throw CommandError(
                "signer.running", "a signer is running in \(path)", hint: "stop it first",
                exit: .refused)
        } catch {
            throw CommandError("signer.storage", error.description, exit: .storage)
        }
    }

    var isLocked: Bool {
        do {
            _ = try FileSystem.lock(path)
            return false
        } catch {
            return error == .locked(path: path)
        }
    }

    func whileLocked<Result>(_ work: () throws -> Result) throws -> Result {
        let lock = try lock()
        let result = try work()
        _ = consume lock
        return result
    }

    func write(_ bytes: [UInt8], to file: String) throws {
        do {
            try DurableFile.replace(file, with: bytes)
        } catch {
            throw CommandError("file.write", "cannot write \(file): \(error)", exit: .storage)
        }
        try NodeHome(path).adopt(file)
    }

    // MARK: Settings

    func settings() throws -> SignerSettings {
        guard access(settingsFile, F_OK) == 0 || errno == EACCES else {
            let node = NodeHome(path)
            throw CommandError(
                "signer.missing", "\(path) is not a signer's home directory",
                hint: node.exists(node.configuration)
                    ? "this is a node's home; check its signer with "
                        + Shell.command(["doctor", "--home", path])
                    : command("init", "--genesis", "FILE"), exit: .notFound)
        }
        let text = try GivenText.read(file: settingsFile)
        do {
            return try SignerSettings(JSON(parsing: text))
        } catch {
            let cause = (error as? SignerSettings.Invalid)?.cause ?? "\(error)"
            throw CommandError(
                "signer.settings", "\(settingsFile) is invalid: \(printable(cause))",
                hint: "correct it, or restore it from a backup", exit: .usage)
        }
    }

    func save(_ settings: SignerSettings) throws {
        try write(Array((settings.json.pretty + "\n").utf8), to: settingsFile)
    }

    func edit<Result>(_ change: (inout SignerSettings) throws -> Result) throws -> Result {
        let lock = FileLock.editing(settingsFile)
        defer { lock.release() }
        var settings = try settings()
        let result = try change(&settings)
        try save(settings)
        return result
    }

    // MARK: Keys

    /// - Returns: also the password, which is needed to store a rotated key.
    func unlock(_ options: PasswordOptions) throws -> (keys: SignerKeys, password: [UInt8]) {
        let bytes = try GivenText.bytes(
            file: keysFile, atMost: SealedKey.secretBytesMax, missing: "signer.keys_missing")
        let damaged = CommandError(
            "signer.keys_damaged", "\(keysFile) is damaged", hint: "restore it from a backup",
            exit: .storage)
        guard let sealed = try? SealedKey(bytes: bytes) else { throw damaged }
        for password in try options.passwords(for: keysFile) {
            do {
                guard let keys = SignerKeys(try sealed.open(password: password)) else {
                    throw damaged
                }
                return (keys, password)
            } catch SealedKeyError.wrongPassword {
                continue
            }
        }
        throw CommandError(
            "keys.wrong_password", "wrong password for \(keysFile)",
            hint: "use the password that you chose with `signer init`", exit: .refused)
    }

    func check(_ keys: SignerKeys, match settings: SignerSettings) throws {
        guard SigningKey(seed: keys.identity).publicKey != settings.id else { return }
        throw CommandError(
            "signer.settings", "the id in \(settingsFile) does not match keys.sealed",
            hint: "restore both files from the same backup", exit: .usage)
    }

    func save(_ keys: SignerKeys, password: [UInt8]) throws {
        try write(try SealedKey(sealing: keys.bytes, password: password).bytes, to: keysFile)
    }
}

/// The content of `keys.sealed`: a format byte, then 32-byte seeds.
struct SignerKeys: Equatable {
    private static let format: UInt8 = 1

    /// Authenticates the signer to its nodes.
    var identity = newSeed()
    /// The validator's identity among peers, which moves with a promotion.
    var network = newSeed()
    /// Oldest first.
    var consensus = [newSeed()]

    static func newSeed() -> [UInt8] { SecureRandom.bytes(count: 32) }

    init() {}

    init?(_ bytes: [UInt8]) {
        guard bytes.first == Self.format, bytes.count % 32 == 1, bytes.count > 96 else {
            return nil
        }
        let seeds = stride(from: 1, to: bytes.count, by: 32).map { Array(bytes[$0..<$0 + 32]) }
        (identity, network, consensus) = (seeds[0], seeds[1], Array(seeds[2...]))
    }

    var bytes: [UInt8] { [Self.format] + identity + network + consensus.joined() }
    var networkKey: PublicKey { SigningKey(seed: network).publicKey }
    var consensusKeys: [PublicKey] { consensus.map { SigningKey(seed: $0).publicKey } }
}
