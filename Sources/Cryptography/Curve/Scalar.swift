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

    /// k = SHA-512(R ‖ A ‖ M) mod L, computed by libsodium as for its own answers.
    init(r: Words32, key: Words32, message: [UInt8]) {
        var state = crypto_hash_sha512_state()
        var hash = InlineArray<8, UInt64>(repeating: 0)
        var number = Words32(0, 0, 0, 0)
        // Safe because the buffers have the sizes that libsodium documents, eight words are 64
        // bytes, and the pointers are used within the calls only.
        unsafe withUnsafeBytes(of: (r, key)) { points in
            unsafe message.withUnsafeBufferPointer { message in
                let points = unsafe points.assumingMemoryBound(to: UInt8.self)
                unsafe crypto_hash_sha512_init(&state)
                unsafe crypto_hash_sha512_update(&state, points.baseAddress!, 64)
                unsafe crypto_hash_sha512_update(
                    &state, message.baseAddress, UInt64(message.count))
            }
        }
        unsafe withUnsafeMutableBytes(of: &hash) { hash in
            let hash = unsafe hash.assumingMemoryBound(to: UInt8.self).baseAddress!
            unsafe crypto_hash_sha512_final(&state, hash)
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

    typealias Signs = InlineArray<22, UInt16>

    /// Twelve rows of signs by their 22 columns, a set bit for plus: the sum of ±2^i, where sign i
    /// is bit i / 22 of column i % 22, is this number if it is odd, and one more if it is even.
    ///
    /// All bits b that are not the lowest count twice as 2b − 1 = ±1; together these are 2^263 too
    /// little, which is the last sign.
    var signs: Signs {
        var columns = Signs(repeating: 0)
        for row in 0..<Comb.rowCount {
            let signs = bits(from: Comb.columnCount * row + 1)
            for column in columns.indices {
                columns[column] |= UInt16(signs &>> column & 1) &<< row
            }
        }
        columns[Comb.columnCount - 1] |= 1 << (Comb.rowCount - 1)
        return columns
    }
}
