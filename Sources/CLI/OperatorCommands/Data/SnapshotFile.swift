import Chain
import Codec
import CommandSupport
import Cryptography
import Foundation
import HomeDirectory
import Host
import Ledger
import LightClient
import Node
import Terminal
import Texts

/// A snapshot as one file (<doc:Snapshots#Snapshot-files>): a line that names the format, and then
/// what a peer would send, each message behind its length. So it is trusted no more than a peer.
struct SnapshotFile {
    private static let firstLine = Array("Althing snapshot 1\n".utf8)
    private static let messageBytesMax = 2 * Chunk.bytesMax

    let path: String
    let manifest: SnapshotManifest
    private let file: FileHandle

    // MARK: Writing

    /// Writes a new file, which has its name only once it is whole.
    ///
    /// - Parameter messages: gives the proofs of epochs, and then the chunks, to its argument.
    static func write(
        _ manifest: SnapshotManifest, to path: String,
        messages: (_ add: (ChunkMessage) throws -> Void) throws -> Void
    ) throws {
        let part = path + ".part"
        guard access(URL(fileURLWithPath: path).deletingLastPathComponent().path, W_OK) == 0 else {
            throw CommandError(
                "file.write", "the directory for \(path) is missing or belongs to another user")
        }
        defer { unlink(part) }
        do {
            try Data(firstLine).write(to: URL(fileURLWithPath: part))
            let file = try FileHandle(forWritingTo: URL(fileURLWithPath: part))
            try file.seekToEnd()
            func add(_ message: ChunkMessage) throws {
                let bytes = message.encoded()
                try file.write(contentsOf: UInt32(bytes.count).encoded() + bytes)
            }
            try add(.snapshots([manifest]))
            try messages(add)
            try file.close()
            guard access(path, F_OK) != 0 else { throw CocoaError(.fileWriteFileExists) }
            try DurableFile.publish(part, as: path)
        } catch let error as FileError {
            throw CommandError("file.write", "cannot write \(path): \(error)", exit: .storage)
        } catch let error as CocoaError {
            throw CommandError(
                "file.write", "cannot write \(path): \(error.localizedDescription)",
                exit: .storage)
        }
    }

    // MARK: Reading

    /// Reads as far as the manifest, of which nothing is checked yet.
    init(_ path: String) throws {
        self.path = path
        guard let file = FileHandle(forReadingAtPath: path) else {
            let isThere = FileManager.default.fileExists(atPath: path)
            throw CommandError(
                isThere ? "file.denied" : "file.missing",
                "\(path) " + (isThere ? "cannot be read" : "does not exist"),
                exit: isThere ? .refused : .notFound)
        }
        self.file = file
        guard (try? file.read(upToCount: Self.firstLine.count)) == Data(Self.firstLine) else {
            throw CommandError(
                "snapshot.invalid", "\(path) is not a supported snapshot file",
                hint: "decompress it if necessary, or create one with `althing snapshot create "
                    + "FILE`")
        }
        guard case .snapshots(let all)? = Self.next(in: file), let manifest = all.first else {
            throw Self.damaged(path, "its header")
        }
        self.manifest = manifest
    }

    /// Nil at the end of the file, and for what is no message.
    private static func next(in file: FileHandle) -> ChunkMessage? {
        guard let head = try? file.read(upToCount: 4),
            let count = try? UInt32(decoding: Array(head)), count <= messageBytesMax,
            let bytes = try? file.read(upToCount: Int(count))
        else { return nil }
        return try? ChunkMessage(decoding: Array(bytes))
    }

    private static func damaged(_ path: String, _ place: String) -> CommandError {
        CommandError(
            "snapshot.invalid", "\(path) is truncated or corrupt at \(place)",
            hint: "copy it again")
    }

    /// Reads the rest: shows that its block is final, or is the one that the genesis continues.
    ///
    /// - Parameters:
    ///   - old: the genesis that `genesis` continues, where it is at hand. Then the block must be
    ///     final on that chain as well, since anybody can write a genesis for a state of their own.
    ///   - checkpoint: counts if it lies before the snapshot; the file ends there.
    ///   - keep: takes the proofs of earlier epochs.
    ///   - take: takes each chunk in order, and returns whether it is right.
    func read(
        of genesis: Genesis, after old: Genesis? = nil, checkpoint: Checkpoint?,
        keep: ([EpochProof]) -> Void, take: (Chunk) -> Bool
    ) throws {
        var message = Self.next(in: file)
        let isContinued = genesis.continuation?.follows(manifest.header) == true
        if let old = genesis.continuation, !isContinued,
            old.genesisHash == manifest.header.genesisHash
        {
            throw CommandError(
                "snapshot.unproven",
                "\(path) is a snapshot of block \(manifest.height), but the genesis continues "
                    + "after \(old.height)",
                hint: "use the snapshot from which the genesis was created", exit: .refused)
        }
        do throws(SnapshotTrust.Problem) {
            guard isContinued || manifest.header.genesisHash == genesis.hash else {
                throw .unproven(.otherChain(manifest.header.genesisHash))
            }
            let earlier = [checkpoint].compactMap(\.self)
                .filter { $0.epoch < manifest.header.epoch }
            var trust: SnapshotTrust?
            if let chain = isContinued ? old : genesis {
                trust = try SnapshotTrust(manifest, of: chain, checkpoints: earlier)
            }
            // A rehearsal may have advanced its chain's clock.
            let now = genesis.kind == .development ? max(.now, manifest.header.timestamp) : .now
            while case .epochs(_, let proofs)? = message {
                let followed = try trust?.follow(proofs.items, at: now) ?? []
                if !isContinued { keep(followed) }
                message = Self.next(in: file)
            }
            guard trust?.nextEpoch == nil else { throw .incomplete }
        } catch {
            guard message != nil else { throw Self.damaged(path, "its epoch proofs") }
            throw CommandError(
                "snapshot.unproven", "\(path) was rejected: \(error.text)", exit: .refused)
        }
        for index in manifest.prefixes.indices {
            guard case .chunk(_, let chunk)? = message, chunk.index == index, take(chunk) else {
                throw Self.damaged(path, "chunk \(index + 1) of \(manifest.prefixes.count)")
            }
            message = Self.next(in: file)
        }
    }

    /// Makes an empty database that of the snapshot, under a genesis of its chain or one that
    /// continues it.
    ///
    /// - Returns: the restart's journal entry, if the genesis continues the snapshot.
    @discardableResult
    func install(
        of genesis: Genesis, after old: Genesis? = nil, checkpoint: Checkpoint?,
        into blocks: BlockStore<some Tables>
    ) throws -> RestartEntry? {
        var installer = SnapshotInstaller(manifest, into: blocks)
        try read(
            of: genesis, after: old, checkpoint: checkpoint, keep: { installer.add($0) },
            take: { installer.add($0) })
        guard manifest.header.genesisHash != genesis.hash else {
            guard installer.finish() else { throw forged(Self.lacksFrame) }
            return nil
        }
        if let old, let terms = genesis.continuation?.terms, terms.ancestors != old.lineage {
            throw mismatch(at: "continues.ancestors")
        }
        do {
            return try installer.finish(founding: genesis)
        } catch {
            guard error.path != "continues.stateRoot" else { throw forged(Self.lacksFrame) }
            throw mismatch(at: error.path)
        }
    }

    private func mismatch(at field: String) -> CommandError {
        CommandError(
            "genesis.invalid", "the genesis does not match \(path): \(field) differs",
            hint: "use the unmodified output of `genesis continue`")
    }

    /// Stores the chunks of a file that was installed before.
    func copy(to folder: SnapshotFolder<some Files>) throws {
        let again = try SnapshotFile(path)
        let chunks = sequence(state: again.file) { Self.next(in: $0) }.lazy.compactMap {
            if case .chunk(_, let chunk) = $0 { chunk } else { nil }
        }
        try folder.store(again.manifest, chunks: chunks)
    }

    private static let lacksFrame = "its parameters, validators or epochs are missing or unreadable"

    /// For a state that is whole and vouched for, and that no blocks can have made.
    func forged(_ reason: String) -> CommandError {
        CommandError(
            "snapshot.forged", "\(path) contains an unusable state: \(reason)",
            hint: "the snapshot and genesis are forged or from a newer release. Compare the "
                + "genesis hash with a trusted source; nothing was changed", exit: .refused)
    }
}

extension SnapshotManifest {
    /// - Parameter bytes: of its file or folder.
    func json(bytes: UInt64) -> JSON {
        .object([
            "height": .string("\(height)"), "time": .string(TimeText.print(header.timestamp)),
            "blockHash": .string(header.hash.hex), "stateRoot": .string(header.stateRoot.hex),
            "genesisHash": .string(header.genesisHash.hex), "chunks": .number(prefixes.count),
            "bytes": .number(bytes),
        ])
    }

    /// Prints it as that of a file.
    func show(of path: String, _ output: OutputOptions, then last: [Line] = []) {
        let facts = try? FileManager.default.attributesOfItem(atPath: path)
        let bytes = (facts?[.size] as? NSNumber)?.uint64Value ?? 0
        output.show(json(bytes: bytes), id: "\(height)") {
            [
                Line.cells("height", ["\(height)", TimeText.print(header.timestamp)]),
                .field("block", "\(header.hash)"), .field("state", "\(header.stateRoot)"),
                .field("genesis", "\(header.genesisHash)"),
                .field("size", "\(sizeText(bytes: bytes))"),
            ] + last
        }
    }
}
