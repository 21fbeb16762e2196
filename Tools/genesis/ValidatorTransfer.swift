import Codec
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// A consensus key with the record of what it signed, and the key by which peers know its node, on
/// their way to another machine. They go together: a key without its record could sign what
/// conflicts with an earlier vote, and votes from an unknown node are not heard.
///
/// The file is a `SealedKey` followed by the record, which grows each epoch and is not secret.
/// The sealed part holds the record's hash. In version 2 it held the record, and no next key.
public struct ValidatorTransfer: Equatable, Sendable {
    private static let version: UInt8 = 3
    private static let fileBytesMax = 128 << 20

    /// The chain that the record is about.
    public let genesisHash: Digest
    public let seed: [UInt8]
    /// The key of a rotation, which may already be the one that votes.
    public var nextSeed: [UInt8]?
    public let networkSeed: [UInt8]
    public let record: [UInt8]

    init(
        genesisHash: Digest, seed: [UInt8], nextSeed: [UInt8]? = nil, networkSeed: [UInt8],
        record: [UInt8]
    ) {
        self.genesisHash = genesisHash
        self.seed = seed
        self.nextSeed = nextSeed
        self.networkSeed = networkSeed
        self.record = record
    }

    /// - Parameter trailer: the bytes after the sealed part.
    init(secret: [UInt8], trailer: [UInt8]) throws(DecodeError) {
        var reader = ByteReader(secret.span.bytes)
        let version = try reader.readUInt8()
        genesisHash = try Digest(from: &reader)
        seed = try reader.readBytes(count: 32)
        networkSeed = try reader.readBytes(count: 32)
        if version == 2, trailer.isEmpty {
            record = try reader.readByteVector(limit: SealedKey.secretBytesMax)
        } else if version == Self.version, try reader.read() == Digest(.signedVote, trailer) {
            record = trailer
            nextSeed = try reader.readBool() ? try reader.readBytes(count: 32) : nil
        } else {
            throw .invalidValue(type: "ValidatorTransfer")
        }
        try reader.finish()
    }

    var secret: [UInt8] {
        var writer = ByteWriter()
        writer.write(Self.version, genesisHash)
        writer.writeBytes(seed + networkSeed)
        writer.write(Digest(.signedVote, record), nextSeed != nil)
        writer.writeBytes(nextSeed ?? [])
        return writer.bytes
    }

    public var publicKey: PublicKey { SigningKey(seed: seed).publicKey }

    public var publicKeys: [PublicKey] {
        [seed, nextSeed].compactMap { $0.map { SigningKey(seed: $0).publicKey } }
    }

    public func check(genesisHash: Digest) throws {
        guard self.genesisHash == genesisHash else {
            throw CommandError(
                "validator.other_chain", "the key was exported from a different chain",
                hint: "compare the genesis files of both nodes", exit: .refused)
        }
    }

    // MARK: Files

    /// Seals it with a password into a new file.
    func write(
        to file: String, password: [UInt8], cost: SealedKey.Cost = .standard
    ) throws {
        do {
            let sealed = try SealedKey(sealing: secret, password: password, cost: cost)
            try DurableFile.create(file, with: sealed.bytes + record)
        } catch let error as FileError where error.alreadyExists {
            throw CommandError(
                "file.exists", "\(file) already exists; nothing was changed", exit: .refused)
        } catch {
            throw CommandError("file.write", "cannot write \(file): \(error)")
        }
    }

    /// Opens a file that an export wrote.
    ///
    /// - Parameter passwords: asked only if the file is one; one of them opens it.
    public init(file: String, passwords: () throws -> [[UInt8]]) throws {
        let bytes = try GivenText.bytes(
            file: file, atMost: Self.fileBytesMax, missing: "file.read")
        let damaged = CommandError(
            "validator.transfer", "\(file) is damaged or was not created by `validator export`",
            hint: "copy it again from the old machine", exit: .usage)
        var reader = ByteReader(bytes.span.bytes)
        guard let front = try? SealedKey(from: &reader).bytes,
            let sealed = try? SealedKey(bytes: front)
        else { throw damaged }
        let secret: [UInt8]
        do {
            secret = try sealed.open(passwords: try passwords())
        } catch SealedKeyError.wrongPassword {
            throw CommandError(
                "keys.wrong_password", "wrong password for \(file)", exit: .refused)
        }
        let trailer = Array(bytes.dropFirst(front.count))
        guard let transfer = try? ValidatorTransfer(secret: secret, trailer: trailer) else {
            throw damaged
        }
        self = transfer
    }
}

extension NodeHome {
    /// Where an exported key left word that it is gone.
    public var tombstone: String { HomeEntry.exported.path(in: path) }

    /// Takes the key and its record out of a home whose node is stopped: from then on the home
    /// starts no more.
    ///
    /// The word that it is gone is written first. A stop before the file is there leaves a home
    /// that does not start, and never two that do.
    public func exportValidator(
        genesisHash: Digest, to file: String, password: [UInt8],
        cost: SealedKey.Cost = .standard
    ) throws -> PublicKey {
        try checkPresent()
        let lock = try lock()
        defer { lock.release() }
        let seed = try readSeed(.consensus)
        let networkSeed = try readSeed(.network)
        guard let record = FileManager.default.contents(atPath: signedVotes) else {
            throw CommandError(
                "validator.record_missing", "\(signedVotes) is missing",
                hint: "a key without its signing record could double-sign: rotate to a new key "
                    + "instead",
                exit: .refused)
        }
        guard !exists(file) else {
            throw CommandError(
                "file.exists", "\(file) already exists; nothing was changed", exit: .refused)
        }
        let transfer = ValidatorTransfer(
            genesisHash: genesisHash, seed: seed,
            nextSeed: consensusKeys.contains(.nextConsensus) ? try readSeed(.nextConsensus) : nil,
            networkSeed: networkSeed, record: Array(record))
        try create(tombstone, text: "\(transfer.publicKey) was exported to \(file)\n")
        do {
            try transfer.write(to: file, password: password, cost: cost)
        } catch {
            unlink(tombstone)
            throw error
        }
        return transfer.publicKey
    }

    /// Throws if the home's key was exported.
    public func checkPresent() throws {
        guard exists(tombstone) else { return }
        let text = (try? String(contentsOfFile: tombstone, encoding: .utf8)) ?? "it was exported"
        throw CommandError(
            "validator.exported",
            "the consensus key is no longer here: "
                + "\(text.trimmingCharacters(in: .whitespacesAndNewlines))",
            hint: "start the machine that imported it, or import the file here again",
            exit: .refused)
    }

    /// Puts an exported key and its record into a home whose node is stopped. A key that is there
    /// and never signed is kept under its own name.
    ///
    /// - Parameters:
    ///   - hasSigned: whether the record that is there has votes of an epoch that may go on.
    ///   - isCovered: whether the record that is there knows nothing that these bytes do not.
    public func importValidator(
        _ transfer: ValidatorTransfer, genesisHash: Digest, hasSigned: () throws -> Bool,
        isCovered: ([UInt8]) throws -> Bool
    ) throws {
        try transfer.check(genesisHash: genesisHash)
        let lock = try lock()
        defer { lock.release() }
        let file = file(of: .consensus)
        if exists(file) {
            let own = try readKey(.consensus).publicKey
            // The validator may have rotated its key while it was away.
            let network = try? readSeed(.network)
            let isSameValidator =
                transfer.publicKeys.contains(own) || network == transfer.networkSeed
            if !isSameValidator || !exists(tombstone) {
                try checkUnused(own, transfer.publicKeys, hasSigned)
            } else if exists(signedVotes), try !isCovered(transfer.record) {
                // The key has been here since that file was written, and left by a later one.
                throw CommandError(
                    "validator.record_older",
                    "the file's signing record is older than \(signedVotes)",
                    hint: "import the most recent export: this one could cause double-signing. "
                        + "If it is the most recent, import it into a new home",
                    exit: .refused)
            }
        }
        // The record first: no key is ever without it.
        try writing(signedVotes) {
            try HomeEntry.signedVotes.replace(in: path, with: transfer.record)
        }
        try adopt(signedVotes)
        try archive(.nextConsensus)
        if let next = transfer.nextSeed { try writeKey(.nextConsensus, seed: next) }
        try putKey(.network, seed: transfer.networkSeed)
        try putKey(.consensus, seed: transfer.seed)
        unlink(tombstone)
    }

    /// Puts a key in the place of another one, which is kept under its own name.
    private func putKey(_ key: Key, seed: [UInt8]) throws {
        let file = file(of: key)
        if exists(file) {
            let own = try readKey(key).publicKey
            if own == SigningKey(seed: seed).publicKey { return }
            try setAside(file, of: own)
        }
        try writeKey(key, seed: seed)
    }

    private func checkUnused(
        _ own: PublicKey, _ imported: [PublicKey], _ hasSigned: () throws -> Bool
    ) throws {
        guard !imported.contains(own) else {
            throw CommandError(
                "validator.key_present", "this home already has the key \(own)",
                hint: "importing would discard the record of votes signed since the export",
                exit: .refused)
        }
        guard try !hasSigned() else {
            throw CommandError(
                "validator.other_key",
                "this home has a different key, \(own), which has signed votes",
                hint: "import into a new home: "
                    + Shell.command(["init", "--home", "HOME", "--genesis", genesis]),
                exit: .refused)
        }
    }
}
