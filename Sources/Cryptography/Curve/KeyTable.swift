/// Multiples of a key's point A, with which its signatures are verified faster than by libsodium.
public struct KeyTable: Sendable {
    /// Two blocks of 32 sums: 6 KB.
    let comb: Comb
    private let key: Words32

    /// Nil if no signature is valid for the key.
    public init?(_ key: PublicKey) {
        guard !Point.isSmallOrder(key.words), let point = Point(encoding: key.words) else {
            return nil
        }
        comb = Comb(point, teeth: 6)
        self.key = key.words
    }

    /// Whether the signature is valid by the rule (`SignatureRule`).
    public func isValid(_ signature: Signature, for message: [UInt8]) -> Bool {
        guard let s = Scalar(signature.s), !Point.isSmallOrder(signature.r) else { return false }
        let k = Scalar(r: signature.r, key: key, message: message)
        return difference(s, k).encoding == signature.r
    }

    /// S·B − k·A, in one run of doublings.
    func difference(_ s: Scalar, _ k: Scalar) -> Point {
        let (ofS, ofK, base) = (s.signs, k.signs, BasePoint.comb)
        base.fetch(ofS)
        comb.fetch(ofK)
        var result = Point.neutral
        for column in (0..<Comb.columnCount).reversed() {
            if column < Comb.columnCount - 1 { result.double(times: 1) }
            base.add(Int(ofS[column]), to: &result)
            comb.add(~Int(ofK[column]), to: &result)
        }
        // The signs of an even number make one more. Those of k + L would do for keys of the main
        // subgroup alone.
        if s.isEven { base.addPoint(negated: true, to: &result) }
        if k.isEven { comb.addPoint(negated: false, to: &result) }
        return result
    }
}
