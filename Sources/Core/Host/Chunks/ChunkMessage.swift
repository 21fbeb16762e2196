import Chain
import Codec
import Cryptography

/// Asks for one chunk of a set.
public struct ChunkQuestion: Hashable, Sendable {
    public let set: Digest
    /// Nil asks only for what is held.
    public let index: Int?

    public init(set: Digest, index: Int?) {
        self.set = set
        self.index = index
    }
}

/// A part of something large, with what shows that it belongs there. Nothing of it is checked yet.
public struct Chunk: CanonicalCodable, Hashable, Sendable {
    public static let bytesMax = 1 << 20
    public static let proofBytesMax = 60 << 10

    public let index: Int
    public let bytes: [UInt8]
    public let proof: [UInt8]

    public init(index: Int, bytes: [UInt8], proof: [UInt8]) {
        self.index = index
        self.bytes = bytes
        self.proof = proof
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        index = Int(try reader.readUInt32())
        bytes = try reader.readByteVector(limit: Self.bytesMax)
        proof = try reader.readByteVector(limit: Self.proofBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(UInt32(index))
        writer.writeByteVector(bytes)
        writer.writeByteVector(proof)
    }
}

/// What nodes say on the channel of chunks (<doc:PeerMessages#Chunks>).
public enum ChunkMessage: CanonicalCodable, Hashable, Sendable {
    case question(ChunkQuestion)
    case chunk(set: Digest, Chunk)
    /// The answer where no chunk was asked for, or the chunk is missing.
    case held(set: Digest, ChunkBitmap)
    case snapshotsQuestion(above: Height)
    case snapshots([SnapshotManifest])
    case epochsQuestion(from: Epoch)
    case epochs(from: Epoch, EpochProofs)
    case archiveRequest(ArchiveRequest)
    case archivePage(ArchivePage)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readUInt8() {
        case 0:
            let (set, index): (Digest, UInt32) = try reader.read()
            self = .question(ChunkQuestion(set: set, index: index == .max ? nil : Int(index)))
        case 1: self = .chunk(set: try reader.read(), try reader.read())
        case 2: self = .held(set: try reader.read(), try reader.read())
        case 3: self = .snapshotsQuestion(above: try reader.read())
        case 4:
            self = .snapshots(
                try reader.readList(limit: SnapshotManifest.keptCount, minimumElementSize: 300))
        case 5: self = .epochsQuestion(from: try reader.read())
        case 6: self = .epochs(from: try reader.read(), try reader.read())
        case 7: self = .archiveRequest(try reader.read())
        case 8: self = .archivePage(try reader.read())
        case let tag: throw .unknownTag(type: "ChunkMessage", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .question(let question):
            writer.write(UInt8(0), question.set, question.index.map { UInt32($0) } ?? UInt32.max)
        case .chunk(let set, let chunk): writer.write(UInt8(1), set, chunk)
        case .held(let set, let bitmap): writer.write(UInt8(2), set, bitmap)
        case .snapshotsQuestion(let height): writer.write(UInt8(3), height)
        case .snapshots(let manifests):
            writer.write(UInt8(4))
            writer.writeList(manifests)
        case .epochsQuestion(let epoch): writer.write(UInt8(5), epoch)
        case .epochs(let epoch, let proofs): writer.write(UInt8(6), epoch, proofs)
        case .archiveRequest(let request): writer.write(UInt8(7), request)
        case .archivePage(let page): writer.write(UInt8(8), page)
        }
    }

    /// Whether its sender waits for an answer.
    public var isQuestion: Bool {
        switch self {
        case .question, .snapshotsQuestion, .epochsQuestion, .archiveRequest: true
        case .chunk, .held, .snapshots, .epochs, .archivePage: false
        }
    }
}
