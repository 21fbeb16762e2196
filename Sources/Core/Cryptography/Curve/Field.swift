/// A number modulo p = 2^255 − 19, over which Ed25519's curve is defined (RFC 8032, 5.1).
///
/// Any number of four words stands for its remainder, so no operation asks anything of its
/// operands. 2^256 is 38 modulo p: what passes the top comes back at the bottom 38 times.
///
/// Only public values come here: how long it takes depends on them.
struct Field {
    private var a: UInt64
    private var b: UInt64
    private var c: UInt64
    private var d: UInt64

    /// The number of 256 bits, little-endian.
    init(_ a: UInt64, _ b: UInt64, _ c: UInt64, _ d: UInt64) {
        (self.a, self.b, self.c, self.d) = (a, b, c, d)
    }

    private init(_ low: UInt128, _ high: UInt128) {
        self.init(
            UInt64(truncatingIfNeeded: low), UInt64(truncatingIfNeeded: low >> 64),
            UInt64(truncatingIfNeeded: high), UInt64(truncatingIfNeeded: high >> 64))
    }

    private var low: UInt128 { UInt128(a) | UInt128(b) << 64 }
    private var high: UInt128 { UInt128(c) | UInt128(d) << 64 }

    static let zero = Field(0, 0, 0, 0)
    static let one = Field(1, 0, 0, 0)

    /// The number of 255 bits, little-endian; the top bit of the words is left out.
    init(_ words: Words32) {
        self.init(words.w0, words.w1, words.w2, words.w3 & .max >> 1)
    }

    /// The one form below p, little-endian.
    var words: Words32 {
        // This is below 2^255 + 19, so below 2p.
        let number = Field(a, b, c, d & .max >> 1) + Field(19 &* (d >> 63), 0, 0, 0)
        // Taking p away is adding 19 and leaving out the top bit, which is set from p on.
        let more = number + Field(19, 0, 0, 0)
        let least = more.d >> 63 == 1 ? more : number
        return Words32(least.a, least.b, least.c, least.d & .max >> 1)
    }

    var isZero: Bool { words == Words32(0, 0, 0, 0) }

    /// Whether the number's one form is odd: the sign of RFC 8032.
    var isOdd: Bool { words.w0 & 1 == 1 }

    static func == (x: Field, y: Field) -> Bool { x.words == y.words }

    @inline(__always)
    static func + (x: Field, y: Field) -> Field {
        var carry = CarryBit()
        let sum = Field(
            carry.sum(x.a, y.a), carry.sum(x.b, y.b), carry.sum(x.c, y.c), carry.sum(x.d, y.d))
        return sum.adding(top: carry.take())
    }

    /// A borrow at the top has added 2^256, so 38 go at the bottom.
    @inline(__always)
    static func - (x: Field, y: Field) -> Field {
        var borrow = CarryBit()
        let rest = Field(
            borrow.difference(x.a, y.a), borrow.difference(x.b, y.b),
            borrow.difference(x.c, y.c), borrow.difference(x.d, y.d))
        let lowest = rest.a.subtractingReportingOverflow((0 &- borrow.take()) & 38)
        if _fastPath(!lowest.overflow) { return Field(lowest.partialValue, rest.b, rest.c, rest.d) }
        return rest.flipped.adding(top: 1).flipped
    }

    /// With all bits flipped a number is 37 less that number.
    private var flipped: Field { Field(~a, ~b, ~c, ~d) }

    @inline(__always)
    static func * (x: Field, y: Field) -> Field {
        var upper = Field.zero
        let a = upper.shift(adding: x.a, times: y)
        let b = upper.shift(adding: x.b, times: y)
        let c = upper.shift(adding: x.c, times: y)
        let d = upper.shift(adding: x.d, times: y)
        return Field(a, b, c, d).adding(38, times: upper)
    }

    /// With ten products of words instead of sixteen: those of two different ones count twice.
    @inline(__always)
    var squared: Field {
        var carry = Carry()
        let w1 = carry.sum(0, a, times: b)
        let w2 = carry.sum(0, a, times: c)
        var w3 = carry.sum(0, a, times: d)
        var w4 = carry.take()
        w3 = carry.sum(w3, b, times: c)
        w4 = carry.sum(w4, b, times: d)
        var w5 = carry.take()
        w5 = carry.sum(w5, c, times: d)
        let w6 = carry.take()
        let lower = Field(
            carry.sum(0, a, times: a), carry.sum(w1 << 1),
            carry.sum(w2 << 1 | w1 >> 63, b, times: b), carry.sum(w3 << 1 | w2 >> 63))
        let upper = Field(
            carry.sum(w4 << 1 | w3 >> 63, c, times: c), carry.sum(w5 << 1 | w4 >> 63),
            carry.sum(w6 << 1 | w5 >> 63, d, times: d), carry.sum(w6 >> 63))
        return lower.adding(38, times: upper)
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

    /// u·x + v·y, where u and v without their signs are at most 2^56.
    static func sum(_ u: Int64, _ x: Field, _ v: Int64, _ y: Field) -> Field {
        Field.zero.adding(u.magnitude, times: u < 0 ? .zero - x : x)
            .adding(v.magnitude, times: v < 0 ? .zero - y : y)
    }

    /// - Precondition: the factor is below 2^58.
    @inline(__always)
    private func adding(_ factor: UInt64, times y: Field) -> Field {
        var upper = self
        let lowest = upper.shift(adding: factor, times: y)
        return Field(lowest, upper.a, upper.b, upper.c).adding(top: upper.d)
    }

    /// Adds top·2^256, for a top of at most 2^58.
    @inline(__always)
    private func adding(top: UInt64) -> Field {
        let sum = low.addingReportingOverflow(UInt128(38 &* top))
        if _fastPath(!sum.overflow) { return Field(sum.partialValue, high) }
        // A carry beyond the top leaves less than 2^64, so that there is no third.
        let last = high.addingReportingOverflow(1)
        return Field(sum.partialValue &+ (last.overflow ? 38 : 0), last.partialValue)
    }

    /// Adds a product as whole numbers do, and keeps the upper four of the sum's five words.
    ///
    /// - Returns: the lowest.
    @inline(__always)
    private mutating func shift(adding x: UInt64, times y: Field) -> UInt64 {
        let (ofA, ofB) = (x.multipliedFullWidth(by: y.a), x.multipliedFullWidth(by: y.b))
        let (ofC, ofD) = (x.multipliedFullWidth(by: y.c), x.multipliedFullWidth(by: y.d))
        var carry = CarryBit()
        let upper = Field(
            carry.sum(ofA.high, ofB.low), carry.sum(ofB.high, ofC.low),
            carry.sum(ofC.high, ofD.low), ofD.high &+ carry.take())
        let lowest = carry.sum(a, ofA.low)
        self = Field(
            carry.sum(b, upper.a), carry.sum(c, upper.b), carry.sum(d, upper.c),
            upper.d &+ carry.take())
        return lowest
    }
}

/// What one word of a long sum hands on to the next.
private struct Carry {
    private var word: UInt64 = 0

    mutating func take() -> UInt64 {
        defer { word = 0 }
        return word
    }

    /// A product of two words and two more words fit 128 bits.
    @inline(__always)
    mutating func sum(_ addend: UInt64, _ x: UInt64 = 0, times y: UInt64 = 1) -> UInt64 {
        let sum = UInt128(x) &* UInt128(y) &+ UInt128(addend) &+ UInt128(word)
        word = UInt64(truncatingIfNeeded: sum >> 64)
        return UInt64(truncatingIfNeeded: sum)
    }
}

/// The same for sums and differences of two words. The compiler keeps this in the processor's own
/// flag; with `||` or `?:` it would branch on a bit that the processor cannot predict.
private struct CarryBit {
    private var isSet = false

    @inline(__always)
    mutating func take() -> UInt64 {
        defer { isSet = false }
        // Safe because a Bool is one byte, whose lowest bit is its value.
        return UInt64(unsafe unsafeBitCast(isSet, to: UInt8.self) & 1)
    }

    @inline(__always)
    mutating func sum(_ x: UInt64, _ y: UInt64) -> UInt64 {
        let first = x.addingReportingOverflow(y)
        let second = first.partialValue.addingReportingOverflow(take())
        isSet = first.overflow != second.overflow
        return second.partialValue
    }

    @inline(__always)
    mutating func difference(_ x: UInt64, _ y: UInt64) -> UInt64 {
        let first = x.subtractingReportingOverflow(y)
        let second = first.partialValue.subtractingReportingOverflow(take())
        isSet = first.overflow != second.overflow
        return second.partialValue
    }
}
