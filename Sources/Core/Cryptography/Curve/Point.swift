/// A point of Ed25519's curve −x² + y² = 1 + d·x²·y² (RFC 8032, 5.1), as x = X/Z, y = Y/Z and
/// x·y = T/Z. T is kept as two factors, since only an addition needs it.
///
/// The formulas are those of Hisil, Wong, Carter and Dawson, "Twisted Edwards Curves Revisited"
/// (2008). They hold for every pair of points, so no case is special: d is no square.
struct Point {
    private(set) var x: Field
    private(set) var y: Field
    private(set) var z: Field
    private var factors: (Field, Field)
    var t: Field { factors.0 * factors.1 }

    /// The neutral element (0, 1).
    static let neutral = Point()

    private init() {
        x = .zero
        y = .one
        z = .one
        factors = (.zero, .one)
    }

    /// The curve's d = −121665/121666.
    private static let d = Field(
        Words32(
            0x75EB_4DCA_1359_78A3, 0x0070_0A4D_4141_D8AB, 0x8CC7_4079_7779_E898,
            0x5203_6CEE_2B6F_FE73))
    private static let doubleD = d + d
    /// 2^((p − 1)/4), a square root of −1.
    private static let rootOfMinusOne = Field(
        Words32(
            0xC4EE_1B27_4A0E_A0B0, 0x2F43_1806_AD2F_E478, 0x2B4D_0099_3DFB_D7A7,
            0x2B83_2480_4FC1_DF0B))

    /// The point of an encoding: y, and in the top bit whether x is odd (RFC 8032, 5.1.3). Nil
    /// unless it is the one encoding of a point: y is below p, and the sign of x = 0 is 0.
    init?(encoding words: Words32) {
        let isOdd = words.w3 >> 63 == 1
        y = Field(words)
        var canonical = y.words
        canonical.w3 |= words.w3 & 1 << 63
        guard canonical == words else { return nil }
        // x² = u/v, where v is never 0.
        let u = y.squared - .one
        let v = Point.d * y.squared + .one
        guard let root = Point.root(of: u, over: v) else { return nil }
        x = root.isOdd == isOdd ? root : .zero - root
        // Only 0 is its own negative.
        guard x.isOdd == isOdd else { return nil }
        z = .one
        factors = (x, y)
    }

    /// The one encoding.
    var encoding: Words32 { encoding(inverseZ: z.inverse) }

    private func encoding(inverseZ: Field) -> Words32 {
        var words = (y * inverseZ).words
        if (x * inverseZ).isOdd { words.w3 |= 1 << 63 }
        return words
    }

    static func encodings(_ points: [Point]) -> [Words32] {
        zip(points, inverseZ(of: points)).map { $0.encoding(inverseZ: $1) }
    }

    /// An inversion costs as much as 70 products, so one is made of all Z together and each gets
    /// its own out of it (Montgomery, 1987). No point of the curve has a Z of 0 that would spoil
    /// those of the others.
    private static func inverseZ(of points: [Point]) -> [Field] {
        guard !points.isEmpty else { return [] }
        var product = Field.one
        var inverses = points.map { point in
            defer { product = product * point.z }
            return product
        }
        var inverse = product.inverse
        for index in points.indices.reversed() {
            inverses[index] = inverse * inverses[index]
            inverse = inverse * points[index].z
        }
        return inverses
    }

    /// A square root of u/v, or nil if there is none (RFC 8032, 5.1.3).
    private static func root(of u: Field, over v: Field) -> Field? {
        let v3 = v.squared * v
        let root = u * v3 * (u * v3.squared * v).rootPower
        let square = v * root.squared
        if square == u { return root }
        return (square + u).isZero ? root * rootOfMinusOne : nil
    }

    mutating func double(times count: Int) {
        for _ in 0..<count {
            let xx = x.squared
            let yy = y.squared
            let sum = xx + yy
            let difference = xx - yy
            let e = sum - (x + y).squared
            let f = z.squared
            let g = f + f + difference
            x = e * g
            y = sum * difference
            z = difference * g
            factors = (e, sum)
        }
    }

    mutating func add(_ other: Addend) {
        add(other.plain, doubleZ: z * other.doubleZ)
    }

    /// The negative has x and T with the other sign.
    mutating func add(_ other: PlainAddend, negated: Bool = false) {
        add(other, doubleZ: z + z, negated: negated)
    }

    @inline(__always)
    private mutating func add(_ other: PlainAddend, doubleZ d: Field, negated: Bool = false) {
        let a = (y - x) * (negated ? other.yPlusX : other.yMinusX)
        let b = (y + x) * (negated ? other.yMinusX : other.yPlusX)
        let c = t * other.doubleDT
        set(b - a, negated ? d + c : d - c, negated ? d - c : d + c, b + a)
    }

    private mutating func set(_ e: Field, _ f: Field, _ g: Field, _ h: Field) {
        x = e * f
        y = g * h
        z = f * g
        factors = (e, h)
    }

    /// A point in the form in which adding it costs least.
    struct Addend {
        fileprivate let plain: PlainAddend
        fileprivate let doubleZ: Field

        init(_ point: Point) {
            plain = PlainAddend(x: point.x, y: point.y, t: point.t)
            doubleZ = point.z + point.z
        }

        private init(plain: PlainAddend, doubleZ: Field) {
            self.plain = plain
            self.doubleZ = doubleZ
        }

        var negated: Addend { Addend(plain: plain.negated, doubleZ: doubleZ) }
    }

    /// An addend whose Z is 1, which saves a product at each addition.
    struct PlainAddend {
        fileprivate let yPlusX: Field
        fileprivate let yMinusX: Field
        fileprivate let doubleDT: Field

        fileprivate init(x: Field, y: Field, t: Field) {
            yPlusX = y + x
            yMinusX = y - x
            doubleDT = t * Point.doubleD
        }

        private init(yPlusX: Field, yMinusX: Field, doubleDT: Field) {
            self.yPlusX = yPlusX
            self.yMinusX = yMinusX
            self.doubleDT = doubleDT
        }

        var negated: PlainAddend {
            PlainAddend(yPlusX: yMinusX, yMinusX: yPlusX, doubleDT: .zero - doubleDT)
        }
    }

    static func plainAddends(_ points: [Point]) -> [PlainAddend] {
        zip(points, inverseZ(of: points)).map { point, inverse in
            let (x, y) = (point.x * inverse, point.y * inverse)
            return PlainAddend(x: x, y: y, t: x * y)
        }
    }

    /// y of the points of order 1, 2, 4 and 8.
    private static let smallOrders = [
        Words32(1, 0, 0, 0),
        Words32(.max - 19, .max, .max, .max >> 1),
        Words32(0, 0, 0, 0),
        Words32(
            0xB027_B2C2_8F95_E826, 0xF098_EFF2_89F4_C345, 0x3933_C6D3_05AC_DFD5,
            0x05FC_536D_8802_38B1),
        Words32(
            0x4FD8_4D3D_706A_17C7, 0x0F67_100D_760B_3CBA, 0xC6CC_392C_FA53_202A,
            0x7A03_AC92_77FD_C74E),
    ]

    /// Whether y is that of a point of small order, whatever the sign. An encoding that is not the
    /// point's one is none here.
    static func isSmallOrder(_ words: Words32) -> Bool {
        smallOrders.contains(Words32(words.w0, words.w1, words.w2, words.w3 & .max >> 1))
    }

    /// The digits of L, the prime order of the main subgroup, to the base 16 (RFC 8032, 5.1).
    private static let order: [UInt8] = Array(
        "1000000000000000000000000000000014def9dea2f79cd65812631a5cf5d3ed".utf8
    ).map { $0 < 0x3A ? $0 - 0x30 : $0 - 0x57 }

    /// Whether the point is of the main subgroup and not its neutral element: whether L times it is
    /// neutral, and it is not.
    var isOfMainSubgroup: Bool {
        var multiples = [Addend(self)]
        var sum = self
        for _ in 2..<16 {
            sum.add(multiples[0])
            multiples.append(Addend(sum))
        }
        sum = self
        for digit in Point.order.dropFirst() {
            sum.double(times: 4)
            if digit > 0 { sum.add(multiples[Int(digit) - 1]) }
        }
        return sum.isNeutral && !isNeutral
    }

    /// The neutral element is (0, 1). With x alone it would be taken for the point of order 2.
    private var isNeutral: Bool { x.isZero && y == z }
}
