/// The hash of a short key for a dictionary or a set, in a few products.
///
/// A node looks up some hundred keys for each transfer, and the standard library's SipHash took a
/// twentieth of its time (measured). This is NH (Black, Halevi, Krawczyk, Krovetz and Rogaway,
/// "UMAC", 1999) under secrets of the process: two keys of one length have the same sum with a
/// probability of 2^−64, whoever chooses them. As with `Hasher`, no result may depend on it.
public struct QuickHash: Equatable, Sendable {
    private static let secrets = InlineArray<10, UInt64> {
        UInt64(truncatingIfNeeded: $0.hashValue)
    }
    private static let bytesMax = 64

    private let word: UInt64

    /// Of four words, and two numbers that belong to them.
    public init(_ words: (UInt64, UInt64, UInt64, UInt64), _ a: UInt64 = 0, _ b: UInt64 = 0) {
        self.init(
            sum: Self.term(0, words.0, words.1) &+ Self.term(1, words.2, words.3)
                &+ Self.term(2, a, b))
    }

    init(_ bytes: UnsafeRawBufferPointer) {
        guard (8...Self.bytesMax).contains(bytes.count) else {
            var hasher = Hasher()
            // Safe because the hasher keeps no pointer.
            unsafe hasher.combine(bytes: bytes)
            self.init(sum: UInt128(truncatingIfNeeded: hasher.finalize()))
            return
        }
        // Safe because the last word begins eight bytes before the end. It stands for all words
        // behind it too, so that the work does not branch on the length.
        func word(_ index: Int) -> UInt64 {
            unsafe bytes.loadUnaligned(
                fromByteOffset: min(8 * index, bytes.count - 8), as: UInt64.self)
        }
        var sum = Self.term(4, UInt64(bytes.count), 0)
        for pair in 0..<4 { sum &+= Self.term(pair, word(2 * pair), word(2 * pair + 1)) }
        self.init(sum: sum)
    }

    private init(sum: UInt128) {
        word = Self.mix(UInt64(truncatingIfNeeded: sum)) ^ UInt64(truncatingIfNeeded: sum >> 64)
    }

    /// A table takes the lowest bits, so that all of the sum and of its own seed must reach them.
    public func value(seed: Int) -> Int {
        Int(truncatingIfNeeded: Self.mix(Self.mix(word ^ UInt64(truncatingIfNeeded: seed))))
    }

    @inline(__always)
    private static func term(_ pair: Int, _ a: UInt64, _ b: UInt64) -> UInt128 {
        UInt128(a &+ secrets[2 * pair]) &* UInt128(b &+ secrets[2 * pair + 1])
    }

    private static func mix(_ word: UInt64) -> UInt64 {
        // 2^64 divided by the golden ratio (Knuth, "Sorting and Searching", 6.4).
        let (high, low) = word.multipliedFullWidth(by: 0x9E37_79B9_7F4A_7C15)
        return high ^ low
    }
}

/// A key that dictionaries and sets find by its `QuickHash`.
public protocol QuicklyHashable: Hashable {
    /// Of all that `==` compares.
    var quickHash: QuickHash { get }
}

extension QuicklyHashable {
    /// The requirement of `Hashable` that the standard library's tables call. Without it they would
    /// call `hash(into:)`, which is slower and as right.
    public func _rawHashValue(seed: Int) -> Int { quickHash.value(seed: seed) }
}
