import Chain
import Codec
import Cryptography
import Testing

/// The state records that protocol version 4 adds.
@Suite struct GoldenVersionFourTests {
    private func expect<Value: CanonicalCodable & Equatable>(_ value: Value, _ words: String...)
        throws
    {
        #expect(value.encoded().hex == words.joined())
        #expect(try Value(decoding: value.encoded()) == value)
    }

    @Test func `activation records end with their decay factor`() throws {
        var index = ActivationIndex(counted: 1, shares: 2)
        index.decay.halvings = 3
        let rest = "0200000000000000000000000000000000000000000000800300000000000000"
        try expect(index, "0100000000000000", rest)
        try expect(
            ActivationCheckpoint(offset: -2, shares: 2, decay: index.decay), "feffffffffffffff",
            rest
        )
    }

    @Test func `a genesis invitation has a key, an amount and a lifetime`() throws {
        let key = PublicKey([UInt8](repeating: 7, count: 32))
        try expect(
            GenesisInvitation(key: key, amount: Amount(1), lifetime: 2),
            String(repeating: "07", count: 32), "0100000000000000", "0200000000000000")
    }

    @Test func `a cap on delegated power has three amounts`() throws {
        var cap = DelegatedPowerCap()
        (cap.atSnapshot, cap.atOpening, cap.overridden) = (1, 2, 3)
        try expect(cap, "0100000000000000", "0200000000000000", "0300000000000000")
    }
}
