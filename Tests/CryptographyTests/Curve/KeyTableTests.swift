import Testing

@testable import Cryptography

/// By the same rule as libsodium, which `SignatureTests` asks beside a table.
@Suite struct KeyTableTests {
    private static func number(_ seed: UInt8...) -> Residue {
        Residue(Digest(sha256(seed)).words, modulo: .order)
    }

    /// So many times a point, by plain additions.
    private static func multiple(_ number: Residue, of point: Point) -> Point {
        number.sum(of: point, zero: .neutral, sum)
    }

    private static func sum(_ a: Point, _ b: Point) -> Point {
        var sum = a
        sum.add(Point.Addend(b))
        return sum
    }

    private static func base() throws -> Point {
        try #require(Point(encoding: BasePoint.encoding))
    }

    /// T, of which all points of small order are multiples.
    private static func order8() throws -> Point {
        let encoding = Digest(
            hex: "26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05")
        return try #require(encoding.flatMap { Point(encoding: $0.words) })
    }

    /// a·B + t·T for an arbitrary a.
    private static func key(_ secret: Residue, small: UInt64) throws -> PublicKey {
        let main = multiple(secret, of: try base())
        let part = multiple(Residue(small, modulo: .order), of: try order8())
        return PublicKey(words: sum(main, part).encoding)
    }

    /// Holds every sum of a comb against plain additions of the point's powers.
    private static func check(_ comb: Comb, of point: Point, teeth: Int) {
        var powers = [point]
        while powers.count < 24 {
            powers.append((0..<11).reduce(powers[powers.count - 1]) { half, _ in sum(half, half) })
        }
        let half = 1 << (teeth - 1)
        #expect(comb.multiples.count == 24 / teeth * half + 1)
        for (index, entry) in comb.multiples.enumerated() {
            var plain = Point.neutral
            for row in 0..<teeth where index < comb.multiples.count - 1 {
                let power = Point.Addend(powers[index / half * teeth + row])
                plain.add((index % half) >> row & 1 == 1 ? power.negated : power)
            }
            var found = Point.neutral
            found.add(entry)
            let expected = index < comb.multiples.count - 1 ? plain : point
            #expect(found.encoding == expected.encoding, "\(index)")
        }
    }

    @Test(arguments: [0, 1, 4] as [UInt64])
    func `every sum in a table is that of plain additions`(small: UInt64) throws {
        let key = try Self.key(Self.number(1), small: small)
        let table = try #require(KeyTable(key))
        Self.check(table.comb, of: try #require(Point(encoding: key.words)), teeth: 6)
    }

    @Test func `every multiple of the base point is that of plain additions`() throws {
        Self.check(BasePoint.comb, of: try Self.base(), teeth: 12)
    }

    /// Numbers at their bounds, which no signature can be made for.
    @Test(arguments: [0, 1, 2, 4] as [UInt64])
    func `S·B − k·A is that of plain additions`(small: UInt64) throws {
        let key = try Self.key(Self.number(2), small: small)
        let table = try #require(KeyTable(key))
        let point = try #require(Point(encoding: key.words))
        let base = try Self.base()
        for (index, s) in ScalarTests.numbers.enumerated() {
            let k = ScalarTests.numbers[(5 * index + 3) % ScalarTests.numbers.count]
            let difference = table.difference(try #require(Scalar(s)), try #require(Scalar(k)))
            let back = Self.multiple(Residue(k, modulo: .order), of: point)
            let whole = Self.multiple(Residue(s, modulo: .order), of: base)
            #expect(Self.sum(difference, back).encoding == whole.encoding, "\(s) \(k)")
        }
    }

    /// With R = r·B + u·T, A = a·B + t·T and S = r + k·a, the rule asks that (u + k·t)·T is
    /// neutral: one signature in eight, if t is odd.
    @Test(arguments: 0..<8 as Range<UInt8>)
    func `a part of small order counts as the rule says`(small: UInt8) throws {
        let secret = Self.number(3, small)
        let key = try Self.key(secret, small: UInt64(small))
        let table = try #require(KeyTable(key))
        var validCount = 0
        for index in 0..<64 as Range<UInt8> {
            let message = [UInt8](repeating: index, count: Int(index))
            let nonce = Self.number(4, small, index)
            let r = try Self.key(nonce, small: UInt64(index % 8)).words
            let signature = Self.signature(nonce, r, by: key, secret, message)
            let k = Scalar(r: r, key: key.words, message: message).words[0]
            let isValid = (UInt64(index) + k % 8 * UInt64(small)) % 8 == 0
            #expect(table.isValid(signature, for: message) == isValid, "\(index)")
            #expect(key.isValid(signature, for: message) == isValid, "\(index)")
            validCount += isValid ? 1 : 0
        }
        #expect((1...32).contains(validCount))
    }

    /// For a canonical encoding it holds for one message in eight or more, so the order decides.
    @Test(arguments: SignatureTests.smallOrder)
    func `a key or an R of small order is refused although the equation holds`(hex: String) throws {
        let small = try #require(PublicKey(hex: hex))
        let (zero, number) = (Residue(0, modulo: .order), Self.number(7))
        let r = try Self.key(number, small: 0).words
        let key = try Self.key(number, small: 1)
        let table = try #require(KeyTable(key))
        #expect(KeyTable(small) == nil)
        for index in 0..<64 as Range<UInt8> {
            let bySmallKey = Self.signature(number, r, by: small, zero, [index])
            #expect(!small.isValid(bySmallKey, for: [index]), "\(index)")
            let withSmallR = Self.signature(zero, small.words, by: key, number, [index])
            #expect(!key.isValid(withSmallR, for: [index]), "\(index)")
            #expect(!table.isValid(withSmallR, for: [index]), "\(index)")
        }
    }

    /// R and S = r + k·a.
    private static func signature(
        _ nonce: Residue, _ r: Words32, by key: PublicKey, _ secret: Residue, _ message: [UInt8]
    ) -> Signature {
        let k = Scalar(r: r, key: key.words, message: message).words
        let s = nonce + secret * Residue(Words32(k[0], k[1], k[2], k[3]), modulo: .order)
        return Signature(Digest(words: r).bytes + Digest(words: s.words).bytes)
    }

    /// Only the key's owner can make one: k follows from R, so that changing its bit is not enough.
    @Test func `a signature whose R has the other sign is refused`() throws {
        let (secret, nonce) = (Self.number(5), Self.number(6))
        let key = try Self.key(secret, small: 0)
        let table = try #require(KeyTable(key))
        var r = try Self.key(nonce, small: 0).words
        for isValid in [true, false] {
            let signature = Self.signature(nonce, r, by: key, secret, [1])
            #expect(table.isValid(signature, for: [1]) == isValid)
            #expect(key.isValid(signature, for: [1]) == isValid)
            r.w3 ^= 1 << 63
        }
    }

    @Test(arguments: 0..<8 as Range<UInt8>)
    func `one changed bit makes a signature invalid`(seed: UInt8) throws {
        let key = SigningKey(seed: sha256([seed]))
        let table = try #require(KeyTable(key.publicKey))
        for count in [0, 1, 47, 48, 64, 200, 1_000] {
            let message = [UInt8](repeating: seed, count: count)
            let signature = key.sign(message)
            #expect(table.isValid(signature, for: message))
            #expect(!table.isValid(signature, for: message + [0]))
            for bit in Array(stride(from: count % 7, to: 512, by: 7)) + [255, 511] {
                var bytes = signature.bytes
                bytes[bit / 8] ^= 1 << (bit % 8)
                #expect(!table.isValid(Signature(bytes), for: message), "\(count) \(bit)")
            }
        }
    }

    /// One is refused before its equation, one by it, and one is another message's.
    @Test(arguments: [0, 1, 2, 7, 64])
    func `among many signatures each has its own answer`(count: Int) throws {
        let signed = (0..<count).map { index in
            let key = SigningKey(seed: sha256([UInt8(index % 3)]))
            var bytes = key.sign([UInt8(index)]).bytes
            if index % 7 == 1 { bytes[63] = 0xFF }
            if index % 7 == 3 { bytes[32] ^= 1 }
            let message = [UInt8(index % 7 == 6 ? index - 3 : index)]
            return SignedMessage(Signature(bytes), of: message, by: key.publicKey)
        }
        let tables = try signed.map { try #require(KeyTable($0.key)) }
        let expected = (0..<count).map { ![1, 3, 6].contains($0 % 7) }
        #expect(KeyTable.areValid(signed, by: tables) == expected)
        #expect(signed.map(\.isValid) == expected)
    }
}
