import COpenSSL
import CSodium

/// A number below L, the order of Ed25519's main subgroup (RFC 8032, 5.1), by which a point is
/// multiplied.
///
/// Only public values come here: how long it takes depends on them.
struct Scalar {
    /// The last is 0, so that bits can be read across the end.
    let words: InlineArray<5, UInt64>

    /// L = 2^252 + 27742317777372353535851937790883648493.
    private static let order = Words32(
        0x5812_631A_5CF5_D3ED, 0x14DE_F9DE_A2F7_9CD6, 0, 1 << 60)

    /// Nil unless the number of the words, little-endian, is below L.
    init?(_ words: Words32) {
        let order = Scalar.order
        let isBelowOrder =
            (words.w3, words.w2, words.w1, words.w0) < (order.w3, order.w2, order.w1, order.w0)
        guard isBelowOrder else { return nil }
        self.words = [words.w0, words.w1, words.w2, words.w3, 0]
    }

    /// k = SHA-512(R ‖ A ‖ M) mod L. OpenSSL hashes, and libsodium reduces.
    init(r: Words32, key: Words32, message: [UInt8]) {
        var state = SHA512_CTX()
        var hash = InlineArray<8, UInt64>(repeating: 0)
        var number = Words32(0, 0, 0, 0)
        // Safe because the buffers have the sizes that the libraries document, eight words are 64
        // bytes, and the pointers are used within the calls only.
        unsafe SHA512_Init(&state)
        _ = unsafe withUnsafeBytes(of: (r, key)) {
            unsafe SHA512_Update(&state, $0.baseAddress, 64)
        }
        _ = unsafe message.withUnsafeBytes {
            unsafe SHA512_Update(&state, $0.baseAddress, $0.count)
        }
        unsafe withUnsafeMutableBytes(of: &hash) { hash in
            let hash = unsafe hash.assumingMemoryBound(to: UInt8.self).baseAddress!
            unsafe SHA512_Final(hash, &state)
            unsafe withUnsafeMutableBytes(of: &number) { number in
                unsafe crypto_core_ed25519_scalar_reduce(
                    number.assumingMemoryBound(to: UInt8.self).baseAddress!, hash)
            }
        }
        words = [number.w0, number.w1, number.w2, number.w3, 0]
    }

    var isEven: Bool { words[0] & 1 == 0 }

    /// 64 bits, the lowest of which is that of 2^`position`.
    private func bits(from position: Int) -> UInt64 {
        let index = position / 64
        return words[index] >> (position % 64) | words[index + 1] << (64 - position % 64)
    }

    typealias Signs = InlineArray<11, UInt32>

    /// The 24 rows of signs by their 11 columns, a set bit for plus: the sum of ±2^i, where sign i
    /// is bit i / 11 of column i % 11, is this number if it is odd, and one more if it is even.
    ///
    /// All bits b that are not the lowest count twice as 2b − 1 = ±1; together these are 2^263 too
    /// little, which is the last sign.
    var signs: Signs {
        var columns = Signs(repeating: 0)
        for group in 0..<Comb.rowCount / 4 {
            let signs = bits(from: 4 * Comb.columnCount * group + 1)
            for column in columns.indices {
                let spread: UInt64 = signs &>> column & 0x2_0040_0801
                // The product brings bits 0, 11, 22 and 33 to the places 33 to 36.
                let four: UInt64 = (spread &* 0x2_0080_2008) >> 33 & 15
                columns[column] |= UInt32(truncatingIfNeeded: four) &<< (4 * group)
            }
        }
        columns[Comb.columnCount - 1] |= 1 << (Comb.rowCount - 1)
        return columns
    }
}
