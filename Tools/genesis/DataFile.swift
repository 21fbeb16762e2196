import Codec
import Cryptography
import Foundation
import HomeDirectory

/// A file of a stopped node's data that moves with its validator.
struct DataFile: CanonicalCodable, Hashable, Sendable {
    /// The database comes last, so that it never stands beside another one's vote log.
    static let entries: [HomeEntry] = [
        .voteLog, .documents, .restarts, .unverified, .divergence, .database,
    ]
    private static let chunkBytes: UInt64 = 1 << 20

    /// Relative to the home.
    let name: String
    let size: UInt64
    let hash: Digest

    init(from reader: inout ByteReader) throws(DecodeError) {
        name = String(decoding: try reader.readByteVector(limit: 1_024), as: UTF8.self)
        (size, hash) = try reader.read()
        let parts = name.utf8.split(separator: UInt8(ascii: "/"))
        guard !name.utf8.contains(0), !parts.contains(where: { $0.elementsEqual("..".utf8) }),
            Self.entries.contains(where: { [name] in (name + "/").hasPrefix($0.name + "/") })
        else { throw .invalidValue(type: "DataFile") }
    }

    func encode(into writer: inout ByteWriter) {
        writer.writeByteVector(Array(name.utf8))
        writer.write(size, hash)
    }

    private init(_ name: String, in home: String) throws {
        let file = try FileHandle(forReadingFrom: URL(fileURLWithPath: "\(home)/\(name)"))
        (self.name, size) = (name, try file.seekToEnd())
        try file.seek(toOffset: 0)
        hash = try Self.copy(size, from: file, to: nil)
    }

    /// Leaves out the database's lock, its diagnostics and the state tree, which a start rebuilds.
    static func all(in home: String) throws -> [DataFile] {
        let files = FileManager.default
        let skipped = ["LOCK", "LOG", "tree"].map { "\(HomeEntry.database.name)/\($0)" }
        return try entries.filter { files.fileExists(atPath: $0.path(in: home)) }.flatMap { entry in
            guard isDirectory(entry.path(in: home)) else { return [entry.name] }
            return try files.subpathsOfDirectory(atPath: entry.path(in: home) + "/").sorted()
                .map { "\(entry.name)/\($0)" }
        }
        .filter { (name: String) in
            !skipped.contains(where: name.hasPrefix) && !isDirectory("\(home)/\(name)")
        }
        .map { try DataFile($0, in: home) }
    }

    private static func isDirectory(_ path: String) -> Bool { access(path + "/", F_OK) == 0 }

    /// - Returns: the hash of the bytes, which are fewer than `count` if the source ends early.
    static func copy(_ count: UInt64, from source: FileHandle, to target: FileHandle?) throws
        -> Digest
    {
        var (hasher, left) = (TaggedHasher(.signedVote), count)
        while left > 0, let part = try source.read(upToCount: Int(min(left, chunkBytes))),
            !part.isEmpty
        {
            hasher.update(Array(part))
            try target?.write(contentsOf: part)
            left -= UInt64(part.count)
        }
        return hasher.finalize()
    }
}
