import Codec
import Cryptography

/// Where a node says that it listens, signed with its network key.
public struct PeerRecord: CanonicalCodable, Hashable, Sendable {
    public static let endpointsMax = 4

    public let key: PublicKey
    /// Of two records of one key the higher counts. A node takes the time of issue in milliseconds,
    /// and nobody compares that with a clock.
    public let sequence: UInt64
    public let endpoints: [IPEndpoint]
    public let signature: Signature

    /// - Parameter chain: the genesis hash.
    public init(
        key: PublicKey, sequence: UInt64, endpoints: [IPEndpoint], chain: Digest,
        sign: ([UInt8]) -> Signature
    ) {
        precondition((1...Self.endpointsMax).contains(endpoints.count), "a record has endpoints")
        self.key = key
        self.sequence = sequence
        self.endpoints = endpoints
        signature = sign(Self.signBytes(chain, key, sequence, endpoints))
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (key, sequence) = try reader.read()
        endpoints = try reader.readList(limit: Self.endpointsMax)
        guard !endpoints.isEmpty else { throw .invalidValue(type: "PeerRecord") }
        signature = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(key, sequence)
        writer.writeList(endpoints)
        writer.write(signature)
    }

    public func isSigned(for chain: Digest) -> Bool {
        key.isValid(signature, for: Self.signBytes(chain, key, sequence, endpoints))
    }

    private static func signBytes(
        _ chain: Digest, _ key: PublicKey, _ sequence: UInt64, _ endpoints: [IPEndpoint]
    ) -> [UInt8] {
        var writer = ByteWriter()
        writer.write(chain, key, sequence)
        writer.writeList(endpoints)
        return Digest(.peerRecord, writer.bytes).bytes
    }
}
