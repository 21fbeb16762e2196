import Chain
import Codec
import Cryptography
import Testing

/// The encodings that protocol version 3 adds.
@Suite struct GoldenVersionThreeTests {
    private let account = Address([UInt8](repeating: 0xAA, count: 32))

    private func expect<Value: CanonicalCodable & Equatable>(_ value: Value, endsWith hex: String)
        throws
    {
        #expect(value.encoded().hex.hasSuffix(hex.filter { $0 != " " }), "\(value.encoded().hex)")
        #expect(try Value(decoding: value.encoded()) == value)
    }

    @Test func `preconditions follow the fee payer`() throws {
        var transaction = Transaction(
            chainID: try #require(ChainID("golden")), sender: account, sequence: 0,
            validUntil: Height(1),
            maxFee: .zero, gasLimit: 1, actions: [.account(.stop)])
        transaction.expiresAt = Timestamp(5)
        try expect(transaction, endsWith: "02 0500000000000000 010d01 00")
        (transaction.feePayer, transaction.rightsVersion) = (account, 6)
        try expect(
            transaction,
            endsWith: "07 \(account.bytes.hex) 0500000000000000 0600000000000000 010d01 00")
    }

    @Test func `a relative schedule has a prefix`() throws {
        let schedule = StreamSchedule.tranches([
            StreamTranche(time: Timestamp(3), amount: Amount(4))
        ])
        try expect(
            StreamPlan(recipient: account, afterExecution: schedule),
            endsWith: "aa 0000000000000000 02 0101 0300000000000000 0400000000000000")
    }

    @Test func `records gain trailing fields`() throws {
        var rights = Rights(Custody(SignerSet(SigningKey(seed: account.bytes).publicKey)))
        let released = rights.encoded().hex
        (rights.version, rights.isGuarded) = (2, true)
        try expect(rights, endsWith: released + "0200000000000000 01")
        var upgrade = ScheduledUpgrade(
            plan: UpgradePlan(name: "4", version: .zero), proposal: ProposalID(1))
        (upgrade.postponements, upgrade.windowEnd) = (2, Timestamp(9))
        try expect(upgrade, endsWith: "02 0900000000000000")
    }

    @Test func `the contract clock lists the pauses in force`() throws {
        var clock = ContractClock()
        clock.setPause(of: account, until: Timestamp(3), at: Timestamp(1))
        clock.setPause(of: nil, until: Timestamp(9), at: Timestamp(5))
        try expect(clock, endsWith: "0200000000000000 0500000000000000 01 00 0900000000000000")
    }
}
