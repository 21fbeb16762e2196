import Testing

@testable import Cryptography

@Suite struct ScalarTests {
    /// L − 1.
    private static let greatest = Words32(
        0x5812_631A_5CF5_D3EC, 0x14DE_F9DE_A2F7_9CD6, 0, 1 << 60)

    /// Both ends, long runs of ones, patterns, and two arbitrary numbers.
    static let numbers = [
        Words32(0, 0, 0, 0), Words32(1, 0, 0, 0), Words32(2, 0, 0, 0), Words32(127, 0, 0, 0),
        Words32(128, 0, 0, 0), Words32(129, 0, 0, 0), Words32(255, 0, 0, 0), greatest,
        Words32(0x5812_631A_5CF5_D3EB, 0x14DE_F9DE_A2F7_9CD6, 0, 1 << 60),
        Words32(0, 0, 0, 1 << 60), Words32(.max, .max, .max, .max >> 4),
        Words32(.max - 1, .max, .max, .max >> 4), Words32(1 << 22 - 1, 0, 0, 0),
        Words32(0x8181_8181_8181_8181, 0x8181_8181_8181_8181, 0x8181_8181_8181_8181, 1 << 59),
        Words32(0x7F7F_7F7F_7F7F_7F7F, 0x7F7F_7F7F_7F7F_7F7F, 0x7F7F_7F7F_7F7F_7F7F, 127),
        Words32(
            0x9D61_B19D_EFFD_5A60, 0xBA84_4AF4_92EC_2CC4, 0x4449_C569_7B32_6919,
            0x003B_AC03_1CAE_7F60),
        Words32(
            0x4CCD_089B_28FF_96DB, 0x9DB6_C346_EC11_4E0F, 0x5B8A_319F_35AB_A624,
            0x0A4C_F6ED_4FB8_A6FB),
    ]

    @Test func `a scalar is below the order of the main subgroup`() {
        var words = Self.greatest
        #expect(Scalar(words) != nil)
        words.w0 += 1
        #expect(Scalar(words) == nil)
        words.w0 = .max
        #expect(Scalar(words) == nil)
        #expect(Scalar(Words32(0, 0, 1, 1 << 60)) == nil)
        #expect(Scalar(Words32(0, 0, 0, 1 << 60 + 1)) == nil)
        #expect(Scalar(Words32(.max, .max, .max, .max)) == nil)
    }

    /// Whether the sum of digit i times 2^i is the number: two sums of 265 bits that are equal
    /// modulo p and modulo L are equal.
    private static func areDigits(
        of words: Words32, adding one: UInt64 = 0, _ digit: (Int) -> Int
    ) -> Bool {
        [Residue.Modulus.prime, .order].allSatisfy { modulus in
            let sum = (0..<264).reversed().reduce(Residue(0, modulo: modulus)) { sum, index in
                let digit = digit(index)
                let size = Residue(UInt64(digit.magnitude), modulo: modulus)
                return digit < 0 ? sum + sum - size : sum + sum + size
            }
            return sum == Residue(words, modulo: modulus) + Residue(one, modulo: modulus)
        }
    }

    @Test(arguments: numbers)
    func `264 signs make an odd number, and the next one of an even number`(
        words: Words32
    ) throws {
        let scalar = try #require(Scalar(words))
        let signs = scalar.signs
        #expect(scalar.isEven == (words.w0 % 2 == 0))
        #expect(
            Self.areDigits(of: words, adding: scalar.isEven ? 1 : 0) { index in
                signs[index % 11] >> (index / 11) & 1 == 1 ? 1 : -1
            })
    }
}
