import Codec
import Cryptography
import Foundation
import HomeDirectory
import KeyTool
import Terminal

/// The file that moves a validator to another machine. Its parts belong together: a key without its
/// record could double-sign, peers ignore votes sent under another network key, and the node's data
/// may hold the only copy of blocks that the key has signed.
///
/// The file is a `SealedKey`, the record, a list of data files and their contents. The sealed part
/// holds the hash of the record and the list. Version 3 has no data, and version 2 seals the record
/// itself and has no next key.
public struct ValidatorTransfer: Sendable {
    private static let version: UInt8 = 4
    private static let frontBytesMax = 128 << 20

    /// The chain that the record is about.
    public let genesisHash: Digest
    public let seed: [UInt8]
    /// The key of a rotation, which may already be the one that votes.
    public var nextSeed: [UInt8]?
    public let networkSeed: [UInt8]
    public let record: [UInt8]
    /// Whether the node kept every block, which a new home with default settings would prune.
    public internal(set) var isArchive = false
    var data: [DataFile] = []
    /// Where the contents of `data` begin in the file that was opened.
    private(set) var contents: (file: String, offset: UInt64) = ("", 0)

    public var hasData: Bool { !data.isEmpty }

    init(
        genesisHash: Digest, seed: [UInt8], nextSeed: [UInt8]?, networkSeed: [UInt8],
        record: [UInt8], data: [DataFile]
    ) {
        (self.genesisHash, self.seed, self.nextSeed) = (genesisHash, seed, nextSeed)
        (self.networkSeed, self.record, self.data) = (networkSeed, record, data)
    }

    /// - Parameter trailer: bytes after the sealed part, of which this reads all but the contents.
    private init(secret: [UInt8], trailer: inout ByteReader) throws(DecodeError) {
        var reader = ByteReader(secret.span.bytes)
        let version = try reader.readUInt8()
        genesisHash = try Digest(from: &reader)
        seed = try reader.readBytes(count: 32)
        networkSeed = try reader.readBytes(count: 32)
        switch version {
        case 2: record = try reader.readByteVector(limit: SealedKey.secretBytesMax)
        case 3: record = try trailer.readBytes(count: trailer.remaining)
        case Self.version:
            record = try trailer.readByteVector(limit: Self.frontBytesMax)
            data = try trailer.readList(limit: Self.frontBytesMax)
        default: throw .invalidValue(type: "ValidatorTransfer")
        }
        if version > 2 {
            guard try reader.read() == Digest(.signedVote, version == 3 ? record : index) else {
                throw .invalidValue(type: "ValidatorTransfer")
            }
            nextSeed = try reader.readBool() ? try reader.readBytes(count: 32) : nil
        }
        if version > 3 { isArchive = try reader.readBool() }
        try reader.finish()
    }

    private var index: [UInt8] {
        var writer = ByteWriter()
        writer.writeByteVector(record)
        writer.writeList(data)
        return writer.bytes
    }

    private var secret: [UInt8] {
        var writer = ByteWriter()
        writer.write(Self.version, genesisHash)
        writer.writeBytes(seed + networkSeed)
        writer.write(Digest(.signedVote, index), nextSeed != nil)
        writer.writeBytes(nextSeed ?? [])
        writer.write(isArchive)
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

    /// Everything but the contents of `data`.
    func front(password: [UInt8], cost: SealedKey.Cost) throws -> [UInt8] {
        try SealedKey(sealing: secret, password: password, cost: cost).bytes + index
    }

    /// Opens a file that an export wrote.
    ///
    /// - Parameter passwords: asked only if the file is one; one of them opens it.
    public init(file: String, passwords: () throws -> [[UInt8]]) throws {
        guard let handle = FileHandle(forReadingAtPath: file),
            let size = try? handle.seekToEnd(), (try? handle.seek(toOffset: 0)) != nil,
            let start = try? handle.read(upToCount: Self.frontBytesMax)
        else {
            let cause = access(file, R_OK) == 0 ? nil : String(cString: strerror(errno))
            throw CommandError(
                "file.read", "cannot read \(file): \(cause ?? "it is empty or not a regular file")",
                exit: .notFound)
        }
        let bytes = Array(start)
        var reader = ByteReader(bytes.span.bytes)
        guard let front = try? SealedKey(from: &reader).bytes,
            let sealed = try? SealedKey(bytes: front)
        else { throw Self.damaged(file) }
        let secret: [UInt8]
        do {
            secret = try sealed.open(passwords: try passwords())
        } catch SealedKeyError.wrongPassword {
            throw CommandError(
                "keys.wrong_password", "wrong password for \(file)", exit: .refused)
        }
        guard let transfer = try? ValidatorTransfer(secret: secret, trailer: &reader),
            transfer.data.reduce(UInt128(reader.offset), { $0 + UInt128($1.size) }) == size
        else { throw Self.damaged(file) }
        self = transfer
        contents = (file, UInt64(reader.offset))
    }

    static func damaged(_ file: String) -> CommandError {
        CommandError(
            "validator.transfer", "\(file) is damaged or was not created by `validator export`",
            hint: "copy it again from the old machine", exit: .usage)
    }
}
