import Chain
import Codec
import Cryptography

/// A node's request to its remote signer (<doc:VoteDurability#Remote-signer>). A session is a
/// random ID that the node chooses.
public enum SignerRequest: CanonicalCodable, Hashable, Sendable {
    /// With a session, the reply is `fenced` once that session has ended.
    case status(session: Digest?)
    case open(session: Digest)
    case sign(session: Digest, VoteRequest)
    /// Proves possession of the newest key, which is generated first for a rotation.
    case prove(operator: Address, rotates: Bool)
    /// The heartbeat.
    case report(session: Digest?, NodeReport)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .status(session: try reader.read())
        case 1: self = .open(session: try reader.read())
        case 2: self = .sign(session: try reader.read(), try reader.read())
        case 3: self = .prove(operator: try reader.read(), rotates: try reader.read())
        case 4: self = .report(session: try reader.read(), try reader.read())
        case let tag: throw .unknownTag(type: "SignerRequest", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .status(let session): writer.write(Tag(0), session)
        case .open(let session): writer.write(Tag(1), session)
        case .sign(let session, let vote): writer.write(Tag(2), session, vote)
        case .prove(let account, let rotates): writer.write(Tag(3), account, rotates)
        case .report(let session, let report): writer.write(Tag(4), session, report)
        }
    }
}

public enum SignerReply: CanonicalCodable, Hashable, Sendable {
    case status(SignerStatus)
    /// The seed of the validator's network key, and everything that earlier sessions signed.
    case opened(networkSeed: [UInt8], SigningHistory)
    case signed(Signature)
    case proof(ProvenKey)
    /// The request breaks a signing rule, or the signer cannot fulfil it.
    case refused
    /// The node is not the active one, or a newer session has replaced its own.
    case fenced
    /// The node is not on the signer's allow list.
    case denied
    /// `isKeyInUse` says that a node reported a vote which the signing record lacks.
    /// `keyProblem` says why a current or pending key's device cannot sign.
    case reported(SignerStatus, isKeyInUse: Bool, failsOver: Bool, keyProblem: String? = nil)
    /// The key's device does not sign. Unlike after a refusal, the node asks again.
    case unavailable

    public static let problemBytesMax = 1_024

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .status(try reader.read())
        case 1: self = .opened(networkSeed: try reader.readBytes(count: 32), try reader.read())
        case 2: self = .signed(try reader.read())
        case 3: self = .proof(try reader.read())
        case 4: self = .refused
        case 5: self = .fenced
        case 6: self = .denied
        case 7:
            self = .reported(
                try reader.read(), isKeyInUse: try reader.read(), failsOver: try reader.read())
        case 8:
            self = .reported(
                try reader.read(), isKeyInUse: try reader.read(), failsOver: try reader.read(),
                keyProblem: String(
                    decoding: try reader.readByteVector(limit: Self.problemBytesMax), as: UTF8.self)
            )
        case 9: self = .unavailable
        case let tag: throw .unknownTag(type: "SignerReply", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .status(let status): writer.write(Tag(0), status)
        case .opened(let seed, let history):
            writer.write(Tag(1))
            writer.writeBytes(seed)
            writer.write(history)
        case .signed(let signature): writer.write(Tag(2), signature)
        case .proof(let key): writer.write(Tag(3), key)
        case .refused: writer.write(Tag(4))
        case .fenced: writer.write(Tag(5))
        case .denied: writer.write(Tag(6))
        case .reported(let status, let isKeyInUse, let failsOver, let problem):
            writer.write(Tag(problem == nil ? 7 : 8), status, isKeyInUse, failsOver)
            guard let problem else { return }
            writer.writeByteVector(Array(problem.utf8.prefix(Self.problemBytesMax)))
        case .unavailable: writer.write(Tag(9))
        }
    }
}

public struct SignerStatus: CanonicalCodable, Hashable, Sendable {
    public static let keysMax = 1_000

    /// Whether the requesting node is the one that may vote.
    public let isActive: Bool
    public let networkKey: PublicKey
    /// The consensus keys, oldest first.
    public let keys: [PublicKey]

    public init(isActive: Bool, networkKey: PublicKey, keys: [PublicKey]) {
        (self.isActive, self.networkKey, self.keys) = (isActive, networkKey, keys)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (isActive, networkKey) = try reader.read()
        keys = try reader.readList(limit: Self.keysMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(isActive, networkKey)
        writer.writeList(keys)
    }
}
