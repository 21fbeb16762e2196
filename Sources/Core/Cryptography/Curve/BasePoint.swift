/// Ed25519's base point B (RFC 8032, 5.1), by whose multiples every signature is verified.
enum BasePoint {
    static let encoding = Words32(
        0x6666_6666_6666_6658, 0x6666_6666_6666_6666, 0x6666_6666_6666_6666,
        0x6666_6666_6666_6666)

    /// Two blocks of 2,048 sums: 393 KB, made once for the process.
    static let comb: Comb = {
        guard let point = Point(encoding: encoding) else {
            preconditionFailure("the base point is a point of the curve")
        }
        return Comb(point, teeth: 12)
    }()
}
