/// A number modulo p = 2^255 − 19, over which Ed25519's curve is defined (RFC 8032, 5.1).
///
/// Five limbs of 51 bits, so that a sum of products fits 128 bits and carries wait. A product's
/// limbs are below 2^51 + 2^13, and so are those of a decoded number: such a number is *reduced*.
/// Factors may have limbs below 2^54. So sums and differences of reduced numbers, and one more sum
/// or difference of those, need no carries before they are multiplied; what is subtracted must be
/// reduced. Arithmetic wraps where these bounds keep it from doing so, which saves the checks.
///
/// Only public values come here: how long it takes depends on them.
struct Field {
    private var a: UInt64
    private var b: UInt64
    private var c: UInt64
    private var d: UInt64
    private var e: UInt64

    private init(_ a: UInt64, _ b: UInt64, _ c: UInt64, _ d: UInt64, _ e: UInt64) {
        self.a = a
        self.b = b
        self.c = c
        self.d = d
        self.e = e
    }

    static let zero = Field(0, 0, 0, 0, 0)
    static let one = Field(1, 0, 0, 0, 0)

    private static let mask: UInt64 = 1 << 51 - 1

    /// The number of 255 bits, little-endian; the top bit of the words is left out. A number from p
    /// on stands for what remains of it modulo p.
    init(_ words: Words32) {
        self.init(
            words.w0 & Field.mask,
            (words.w0 >> 51 | words.w1 << 13) & Field.mask,
            (words.w1 >> 38 | words.w2 << 26) & Field.mask,
            (words.w2 >> 25 | words.w3 << 39) & Field.mask,
            words.w3 >> 12 & Field.mask)
    }

    /// The one form below p, little-endian.
    var words: Words32 {
        // Of such limbs the number is below 2^255 + 2^52, so below 2p.
        var number = reduced
        // Whether the number is p or more is the carry out of the top when 19 is added.
        var carry = (number.a &+ 19) >> 51
        carry = (number.b &+ carry) >> 51
        carry = (number.c &+ carry) >> 51
        carry = (number.d &+ carry) >> 51
        carry = (number.e &+ carry) >> 51
        // Taking p away is adding 19 and leaving out the bit above the top.
        number.a &+= 19 &* carry
        number.b &+= number.a >> 51
        number.c &+= number.b >> 51
        number.d &+= number.c >> 51
        number.e &+= number.d >> 51
        let (a, b, c) = (number.a & Field.mask, number.b & Field.mask, number.c & Field.mask)
        let (d, e) = (number.d & Field.mask, number.e & Field.mask)
        return Words32(
            a | b << 51, b >> 13 | c << 38, c >> 26 | d << 25, d >> 39 | e << 12)
    }

    var isZero: Bool { words == Words32(0, 0, 0, 0) }

    /// Whether the number's one form is odd: the sign of RFC 8032.
    var isOdd: Bool { words.w0 & 1 == 1 }

    static func == (x: Field, y: Field) -> Bool { x.words == y.words }

    static func + (x: Field, y: Field) -> Field {
        Field(x.a &+ y.a, x.b &+ y.b, x.c &+ y.c, x.d &+ y.d, x.e &+ y.e)
    }

    /// `y` is reduced: 2p is added, whose limbs are larger than any of it.
    static func - (x: Field, y: Field) -> Field {
        let low: UInt64 = 1 << 52 - 38
        let high: UInt64 = 1 << 52 - 2
        return Field(
            x.a &+ low &- y.a, x.b &+ high &- y.b, x.c &+ high &- y.c, x.d &+ high &- y.d,
            x.e &+ high &- y.e)
    }

    @inline(__always)
    static func * (x: Field, y: Field) -> Field {
        // 2^255 is 19 modulo p, so what passes the top comes back at the bottom 19 times.
        let (b, c, d, e) = (y.b &* 19, y.c &* 19, y.d &* 19, y.e &* 19)
        return carrying(
            x.a ** y.a &+ x.b ** e &+ x.c ** d &+ x.d ** c &+ x.e ** b,
            x.a ** y.b &+ x.b ** y.a &+ x.c ** e &+ x.d ** d &+ x.e ** c,
            x.a ** y.c &+ x.b ** y.b &+ x.c ** y.a &+ x.d ** e &+ x.e ** d,
            x.a ** y.d &+ x.b ** y.c &+ x.c ** y.b &+ x.d ** y.a &+ x.e ** e,
            x.a ** y.e &+ x.b ** y.d &+ x.c ** y.c &+ x.d ** y.b &+ x.e ** y.a)
    }

    @inline(__always)
    var squared: Field {
        let (a2, b2, c2) = (a &* 2, b &* 2, c &* 2)
        let (d19, e19) = (d &* 19, e &* 19)
        return Field.carrying(
            a ** a &+ b2 ** e19 &+ c2 ** d19,
            a2 ** b &+ c2 ** e19 &+ d ** d19,
            a2 ** c &+ b ** b &+ (d &* 2) ** e19,
            a2 ** d &+ b2 ** c &+ e ** e19,
            a2 ** e &+ b2 ** d &+ c ** c)
    }

    /// The square of the square … `count` times.
    func squared(times count: Int) -> Field {
        var result = self
        for _ in 0..<count { result = result.squared }
        return result
    }

    /// The power (p − 5)/8 = 2^252 − 3, from which square roots are made.
    var rootPower: Field {
        // `ones` with a number n is the power 2^n − 1: n ones in binary.
        let ones2 = squared * self
        let ones4 = ones2.squared(times: 2) * ones2
        let ones5 = ones4.squared * self
        let ones10 = ones5.squared(times: 5) * ones5
        let ones20 = ones10.squared(times: 10) * ones10
        let ones40 = ones20.squared(times: 20) * ones20
        let ones50 = ones40.squared(times: 10) * ones10
        let ones100 = ones50.squared(times: 50) * ones50
        let ones200 = ones100.squared(times: 100) * ones100
        let ones250 = ones200.squared(times: 50) * ones50
        return ones250.squared(times: 2) * self
    }

    /// The number with which the product is 1, or 0 for 0. The fast way is checked, so that a
    /// mistake in it would cost time alone.
    var inverse: Field {
        let inverse = Inversion.inverse(of: self)
        return inverse * self == .one ? inverse : power
    }

    /// The power p − 2, which is the inverse (Fermat).
    var power: Field { rootPower.squared(times: 3) * squared * self }

    /// u·x + v·y for reduced numbers, where u and v without their signs are at most 2^56 together.
    static func sum(_ u: Int64, _ x: Field, _ v: Int64, _ y: Field) -> Field {
        let x = u < 0 ? .zero - x : x
        let y = v < 0 ? .zero - y : y
        let (u, v) = (u.magnitude, v.magnitude)
        return carrying(
            u ** x.a &+ v ** y.a, u ** x.b &+ v ** y.b, u ** x.c &+ v ** y.c,
            u ** x.d &+ v ** y.d, u ** x.e &+ v ** y.e)
    }

    /// A sum that another limb would change.
    var checksum: UInt64 { a &+ b &+ c &+ d &+ e }

    /// The same number, reduced, if its limbs are below 2^54.
    var reduced: Field {
        Field.carrying(UInt128(a), UInt128(b), UInt128(c), UInt128(d), UInt128(e))
    }

    /// A reduced number of five sums below 2^116.
    private static func carrying(
        _ a: UInt128, _ b: UInt128, _ c: UInt128, _ d: UInt128, _ e: UInt128
    ) -> Field {
        let b = b &+ a >> 51
        let c = c &+ b >> 51
        let d = d &+ c >> 51
        let e = e &+ d >> 51
        let first = low(a) &+ 19 &* UInt64(truncatingIfNeeded: e >> 51)
        return Field(first & mask, low(b) &+ first >> 51, low(c), low(d), low(e))
    }

    private static func low(_ sum: UInt128) -> UInt64 {
        UInt64(truncatingIfNeeded: sum) & mask
    }
}

infix operator ** : MultiplicationPrecedence

/// The whole product of two words.
private func ** (x: UInt64, y: UInt64) -> UInt128 {
    UInt128(x) &* UInt128(y)
}
