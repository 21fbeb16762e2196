import Codec
import Cryptography

/// An entry of a list that nodes keep outside the state. Its hash covers `number` and `previous`.
public protocol HashChainEntry: CanonicalCodable, Hashable, Sendable {
    /// Counted from 1.
    var number: UInt64 { get }
    /// The hash of the previous entry; zero for the first.
    var previous: Digest { get }
    var hash: Digest { get }
}

/// The length of a list and the hash of its last entry, which authenticate the whole list.
public struct HashChain: CanonicalCodable, Hashable, Sendable {
    public let count: UInt64
    public let hash: Digest

    public static let empty = HashChain(count: 0, hash: .zero)

    public init(count: UInt64, hash: Digest) {
        self.count = count
        self.hash = hash
    }

    public init(through entry: some HashChainEntry) {
        self.init(count: entry.number, hash: entry.hash)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (count, hash) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(count, hash)
    }

    /// Whether these are the list's latest entries, newest first, unaltered and without gaps.
    public func ends(with entries: [some HashChainEntry]) -> Bool {
        var rest = self
        for entry in entries {
            guard rest.count > 0, HashChain(through: entry) == rest else { return false }
            rest = HashChain(count: rest.count - 1, hash: entry.previous)
        }
        return true
    }
}
