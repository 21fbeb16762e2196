import Codec
import Cryptography

/// A part of a state: the entries whose key hashes begin with the same bits.
public struct KeyPrefix: Hashable, Sendable {
    /// Nobody finds the seventeen keys of so long a prefix that would overfill a chunk.
    public static let bitsMax = 63

    /// The bits from the highest one down, and zeros behind them.
    public let start: UInt64
    public let bits: Int

    public static let whole = KeyPrefix(start: 0, bits: 0)

    /// The two parts one level deeper; nil at the last level.
    public var halves: (left: KeyPrefix, right: KeyPrefix)? {
        guard bits < Self.bitsMax else { return nil }
        return (
            KeyPrefix(start: start, bits: bits + 1),
            KeyPrefix(start: start | 1 << UInt64(63 - bits), bits: bits + 1)
        )
    }

    public func contains(_ keyHash: Digest) -> Bool {
        (keyHash.words.w0.byteSwapped ^ start).leadingZeroBitCount >= bits
    }

    /// The prefixes of these lengths, from left to right; nil unless they cover every key once.
    public static func tiling(_ lengths: [UInt8]) -> [KeyPrefix]? {
        let end = UInt128(1) << 64
        var next = UInt128(0)
        var prefixes: [KeyPrefix] = []
        for bits in lengths.map({ Int($0) }) {
            guard bits <= bitsMax, next < end, next % (end >> bits) == 0 else { return nil }
            prefixes.append(KeyPrefix(start: UInt64(next), bits: bits))
            next += end >> bits
        }
        return next == end ? prefixes : nil
    }

    /// The first key hash that it has.
    var firstHash: Digest { Digest(words: Words32(start.byteSwapped, 0, 0, 0)) }
}
