import Chain
import Codec
import Cryptography
import Testing

private let contract = Address(words: GoldenValues.digest(0x22).words)
private let other = Address(words: GoldenValues.digest(0x33).words)
private let code = GoldenValues.digest(0x44)
private let gold = Asset(symbol: "gold", decimals: 2)
private let terms = CallTerms(
    arguments: [1, 2], payments: [AssetBalance(asset: AssetID(3), amount: Amount(9))],
    depositMax: Amount(500))
private let call = ContractAction.call(contract, code: code, method: "swap", terms)
private let signers = SignerSet(
    keys: [
        Signer(key: .ed25519(PublicKey(words: GoldenValues.digest(8).words)), weight: 1),
        Signer(key: .ed25519(PublicKey(words: GoldenValues.digest(12).words)), weight: 2),
    ], threshold: 2)

/// The bytes of contracts, tokens and signers, computed apart from the encoders.
@Suite struct GoldenContractTests {
    static let actions: [(name: String, action: Action)] = [
        ("storeCode", .contract(.store(image: [1, 2, 3]))),
        ("createContract", .contract(.create(code: code, keeper: other, terms))),
        ("callContract", .contract(call)),
        (
            "migrateContract",
            .contract(.migrate(contract, code: code, arguments: [1, 2], depositMax: Amount(500)))
        ),
        ("setKeeper", .contract(.setKeeper(contract, nil))),
        ("createToken", .token(.create(name: "Gold", gold, minter: other, supply: Amount(9)))),
        ("mintToken", .token(.mint(AssetID(3), Amount(9), to: other))),
        ("burnToken", .token(.burn(AssetID(3), Amount(9)))),
        ("setMinter", .token(.setMinter(AssetID(3), nil))),
        ("setAuthority", .account(.setAuthority(Custody(signers)))),
        ("decideCall", .misplaced(.contract(call))),
        ("pauseContract", .misplaced(.pauseContract(contract, duration: 60_000))),
        ("resumeContract", .misplaced(.resumeContract(contract))),
    ]

    /// `<22>` stands for 32 such bytes.
    private func hex(_ text: String) -> String {
        text.replacing(/<(..)>/) { String(repeating: String($0.1), count: 32) }
    }

    private func check<Value: CanonicalCodable & Equatable>(_ value: Value, _ text: String) throws {
        #expect(value.encoded().hex == hex(text), "\(value)")
        #expect(try Value(decoding: value.encoded()) == value)
    }

    @Test func `records and events have the recorded bytes`() throws {
        try check(
            ContractRecord(code: code, keeper: nil, creator: other, height: Height(7)),
            "<44>00<33>070000000000000000")
        try check(StorageEntry(deposit: Amount(9), value: [1, 2]), "09000000000000000102")
        try check(
            TokenRecord(name: "Gold", creator: contract, minter: other, deposit: Amount(9)),
            "04476f6c64<22>01<33>0900000000000000")
        try check(Rights(Custody(signers)), "0200<08>0100000000<0c>020000000200000000000000")
        try check(Authority.rights, "03")
        try check(Event.contract(.stored(code: code, by: other)), "3000<44><33>")
        try check(
            Event.contract(.created(contract, code: code, creator: other)), "3001<22><44><33>")
        try check(
            Event.contract(.called(contract, caller: other, method: "m", result: [1])),
            "300<22>2<33>016d0101")
        try check(Event.contract(.emitted(contract, name: "n", data: [1])), "3003<22>016e0101")
        try check(Event.contract(.migrated(contract, code: code)), "3004<22><44>")
        try check(Event.contract(.keeperChanged(contract, keeper: nil)), "3005<22>00")
        try check(
            Event.contract(.paused(contract, until: Timestamp(7))), "3006<22>0700000000000000")
        try check(Event.contract(.resumed(contract)), "3007<22>")
        try check(
            Event.token(.created(AssetID(3), gold, creator: other)),
            "3100030000000000000004676f6c6402<33>")
        try check(
            Event.token(.minted(AssetID(3), Amount(9), to: other)),
            "310103000000000000000900000000000000<33>")
        try check(
            Event.token(.burned(AssetID(3), Amount(9), by: other)),
            "310203000000000000000900000000000000<33>")
        try check(Event.token(.minterChanged(AssetID(3), minter: nil)), "3103030000000000000000")
        try check(Event.token(.closed(AssetID(3))), "31040300000000000000")
    }

    @Test func `keys have the recorded bytes`() {
        #expect(StateKey.contracts(.code(code)).bytes.hex == hex("060000<44>"))
        #expect(StateKey.contracts(.contract(contract)).bytes.hex == hex("060001<22>"))
        #expect(StateKey.contracts(.usage(contract)).bytes.hex == hex("06000<22>2"))
        #expect(
            StateKey.contracts(.storage(contract, table: 7, key: [1])).bytes.hex
                == hex("060003<22>0701"))
        #expect(StateKey.contracts(.ofCode(code, contract)).bytes.hex == hex("06000<44>4<22>"))
        #expect(StateKey.contracts(.token(AssetID(3))).bytes.hex == hex("0600050000000000000003"))
        #expect(StateKey.rights(other).bytes.hex == hex("01000<33>3"))
    }

    @Test func `no block of version 1 may have one of the actions`() {
        #expect(Self.actions.allSatisfy { $0.action.revision == .two })
    }

    @Test func `parameters list the deposit for a byte from version 2 on`() throws {
        var parameters = Parameters.standard
        let old = parameters.encoded()
        #expect(try Parameters(decoding: old).byteDeposit == Amount(100))
        #expect(try Parameters(decoding: old).encoded() == old)
        try parameters.set("contracts.byteDeposit", to: .integer(7))
        #expect(parameters.encoded().count == old.count + 11)
        #expect(try Parameters(decoding: parameters.encoded()).byteDeposit == Amount(7))
    }
}
