import Chain
import Codec
import Cryptography

/// Where the committed state stands.
public struct StateStatus: CanonicalCodable, Hashable, Sendable {
    /// The version of the last commit, a height.
    public let version: UInt64
    /// The oldest version that can be asked for.
    public let oldest: UInt64
    public let root: Digest
    /// Only formats before 5 use it, to find the root node.
    private var rootVersion: UInt64?

    init(version: UInt64, oldest: UInt64, root: Digest) {
        (self.version, self.oldest, self.root) = (version, oldest, root)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (version, oldest, root) = try reader.read()
        rootVersion = try reader.readOptional(of: UInt64.self)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(version, oldest, root, rootVersion)
    }

    public var height: Height { Height(version) }
}
