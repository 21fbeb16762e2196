/// Multiples of a key's point A, with which its signatures are verified faster than by libsodium.
public struct KeyTable: Sendable {
    /// Four blocks of 32 sums: 12 KB.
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
        Self.areValid(
            [SignedMessage(signature, of: message, by: PublicKey(words: key))], by: [self])[0]
    }

    /// The same for several signatures, each by its key's table. Each has its own equation and its
    /// own answer; they share only the inversion, which is a tenth of the work.
    public static func areValid(_ signed: [SignedMessage], by tables: [KeyTable]) -> [Bool] {
        precondition(signed.count == tables.count, "each signature has a table")
        var (points, places) = ([Point](), [Int]())
        points.reserveCapacity(signed.count)
        for (place, table) in tables.enumerated() {
            precondition(table.key == signed[place].key.words, "a table is that of the key")
            guard
                let point = table.expectedR(of: signed[place].signature, for: signed[place].message)
            else { continue }
            points.append(point)
            places.append(place)
        }
        var answers = [Bool](repeating: false, count: signed.count)
        for (place, encoding) in zip(places, Point.encodings(points)) {
            answers[place] = encoding == signed[place].signature.r
        }
        return answers
    }

    /// The point that R must encode; nil if the rule refuses the signature before that.
    private func expectedR(of signature: Signature, for message: [UInt8]) -> Point? {
        guard let s = Scalar(signature.s), !Point.isSmallOrder(signature.r) else { return nil }
        return difference(s, Scalar(r: signature.r, key: key, message: message))
    }

    /// S·B − k·A, in one run of doublings.
    func difference(_ s: Scalar, _ k: Scalar) -> Point {
        let (ofS, ofK, base) = (s.signs, k.signs, BasePoint.comb)
        base.prefetch(Int(ofS[Comb.columnCount - 1]))
        comb.prefetch(Int(ofK[Comb.columnCount - 1]))
        var result = Point.neutral
        for column in (0..<Comb.columnCount).reversed() {
            // The next column's sums come from memory while those of this one are added.
            if column > 0 {
                base.prefetch(Int(ofS[column - 1]))
                comb.prefetch(Int(ofK[column - 1]))
            }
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
