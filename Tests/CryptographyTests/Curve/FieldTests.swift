import Testing

@testable import Cryptography

@Suite struct FieldTests {
    private static func residue(_ words: Words32) -> Residue { Residue(words, modulo: .prime) }

    /// All 256 bits count.
    private static func field(_ words: Words32) -> Field {
        Field(words.w0, words.w1, words.w2, words.w3)
    }

    /// Words that are all zeros or all ones, numbers around p, 2p and 2^256, at which a carry goes
    /// around a second time, and two arbitrary ones.
    private static let numbers = [
        Words32(0, 0, 0, 0), Words32(1, 0, 0, 0), Words32(19, 0, 0, 0), Words32(37, 0, 0, 0),
        Words32(38, 0, 0, 0), Words32(.max, 0, 0, 0), Words32(.max, .max, 0, 0),
        Words32(0, 0, 1, 0), Words32(0, 0, .max, .max), Words32(0, .max, 0, .max),
        Words32(.max, .max, .max, .max >> 1), Words32(.max - 18, .max, .max, .max >> 1),
        Words32(.max - 19, .max, .max, .max >> 1), Words32(.max - 17, .max, .max, .max >> 1),
        Words32(0, 0, 0, 1 << 63), Words32(.max, .max, 0, 1 << 63),
        Words32(.max, .max, .max, .max), Words32(.max - 36, .max, .max, .max),
        Words32(.max - 37, .max, .max, .max), Words32(.max - 38, .max, .max, .max),
        Words32(
            0x9D61_B19D_EFFD_5A60, 0xBA84_4AF4_92EC_2CC4, 0x4449_C569_7B32_6919,
            0x703B_AC03_1CAE_7F60),
        Words32(
            0x4CCD_089B_28FF_96DA, 0x9DB6_C346_EC11_4E0F, 0x5B8A_319F_35AB_A624,
            0x5A4C_F6ED_4FB8_A6FB),
    ]

    @Test(arguments: numbers, numbers)
    func `arithmetic is that of plain integers modulo p`(x: Words32, y: Words32) {
        let (a, b) = (Self.field(x), Self.field(y))
        let (c, d) = (Self.residue(x), Self.residue(y))
        #expect(Self.residue((a + b).words) == c + d)
        #expect(Self.residue((a - b).words) == c - d)
        #expect(Self.residue((a * b).words) == c * d)
        #expect(Self.residue(a.squared.words) == c * c)
        #expect((a == b) == (c == d))
        // Results are operands as they are.
        let large = (a - b) + (a - b)
        let difference = c - d
        let wide = difference + difference
        #expect(Self.residue((large * large).words) == wide * wide)
        #expect(Self.residue(large.squared.words) == wide * wide)
        #expect(Self.residue((large * (a + b)).words) == wide * (c + d))
        #expect(Self.residue((a - large * large).words) == c - wide * wide)
        #expect(Self.residue(large.words) == wide)
        let most = Self.residue(Words32(1 << 56, 0, 0, 0))
        #expect(Self.residue(Field.sum(1 << 56, a, -(1 << 56), b).words) == most * difference)
    }

    /// Random words almost never pass a carry through a whole word.
    @Test func `carries and borrows go through words of every pattern`() {
        let edges: [UInt64] = [0, 1, .max - 1, .max]
        let all = (0..<256).map { (n: Int) in
            Words32(edges[n & 3], edges[n >> 2 & 3], edges[n >> 4 & 3], edges[n >> 6])
        }
        for (index, x) in all.enumerated() {
            for step in [1, 37, 101, 255] {
                let y = all[(index * step + step / 2) % 256]
                let (a, b, c, d) = (Self.field(x), Self.field(y), Self.residue(x), Self.residue(y))
                #expect(Self.residue((a + b).words) == c + d)
                #expect(Self.residue((a - b).words) == c - d)
                #expect(Self.residue((a * b).words) == c * d)
            }
        }
    }

    @Test(arguments: numbers)
    func `a number has one form, which is below p`(x: Words32) {
        let words = Self.field(x).words
        #expect(Field(words).words == words)
        #expect((words.w3, words.w2, words.w1) < (.max >> 1, .max, .max) || words.w0 < .max - 18)
        #expect(words == Self.residue(x).words)
        #expect(Self.field(x).isZero == (Self.residue(x) == Self.residue(Words32(0, 0, 0, 0))))
    }

    /// (p − 5)/8 times 8, plus 4, is p − 1, and x^(p − 1) is 1 unless x is 0 (Fermat).
    @Test(arguments: numbers)
    func `the power that roots are made from has the right exponent`(x: Words32) {
        let x = Self.field(x)
        let one = x.rootPower.squared(times: 3) * x.squared(times: 2)
        #expect(one == (x.isZero ? .zero : .one))
    }

    /// `inverse` is right whatever the fast way says, so that one is asked itself.
    @Test(arguments: numbers)
    func `the fast inverse is that of Fermat's power`(x: Words32) {
        var x = Self.field(x)
        #expect(x * x.power == (x.isZero ? .zero : .one))
        for _ in 0..<100 {
            #expect(Inversion.inverse(of: x) == x.power)
            #expect(x.inverse == x.power)
            x = x * x + .one
        }
    }
}
