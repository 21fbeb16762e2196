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

    init(start: UInt64, bits: Int) { (self.start, self.bits) = (start, bits) }

    /// The prefix at `index` among all that have this length.
    public init(index: Int, bits: Int) {
        self.init(start: UInt64(index) << (64 - bits), bits: bits)
    }

    public init(of keyHash: Digest, bits: Int) {
        self.init(start: keyHash.leadingWord & ~(.max >> bits), bits: bits)
    }

    /// The prefix's first `bits` bits as a number.
    public func index(bits: Int) -> Int { Int(start >> (64 - bits)) }

    /// The highest leading word under the prefix.
    public var last: UInt64 { start | .max >> bits }

    func quarter(_ index: Int) -> KeyPrefix {
        KeyPrefix(start: start | UInt64(index) << (62 - bits), bits: bits + 2)
    }

    /// The two parts one level deeper; nil at the last level.
    public var halves: (left: KeyPrefix, right: KeyPrefix)? {
        guard bits < Self.bitsMax else { return nil }
        return (
            KeyPrefix(start: start, bits: bits + 1),
            KeyPrefix(start: start | 1 << UInt64(63 - bits), bits: bits + 1)
        )
    }

    public func contains(_ keyHash: Digest) -> Bool {
        (keyHash.leadingWord ^ start).leadingZeroBitCount >= bits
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

extension Digest {
    /// The first eight bytes, big-endian.
    public var leadingWord: UInt64 { words.w0.byteSwapped }

    /// The first `bits` bits as a number.
    public func index(bits: Int) -> Int { Int(leadingWord >> (64 - bits)) }

    /// Bit `index` of 0..<256, the high bit of a byte first.
    func bit(at index: Int) -> Bool { word(index >> 6) >> (63 - index & 63) & 1 == 1 }

    /// How many leading bits the two have in common.
    func commonBits(with other: Digest) -> Int {
        for index in 0..<4 where word(index) != other.word(index) {
            return 64 * index + (word(index) ^ other.word(index)).leadingZeroBitCount
        }
        return 256
    }

    private func word(_ index: Int) -> UInt64 {
        switch index {
        case 0: words.w0.byteSwapped
        case 1: words.w1.byteSwapped
        case 2: words.w2.byteSwapped
        default: words.w3.byteSwapped
        }
    }
}
