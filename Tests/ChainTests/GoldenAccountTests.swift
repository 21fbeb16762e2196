import Chain
import Codec
import Cryptography
import Testing

/// The bytes of keys, guardians and session keys, written out from the manual.
@Suite struct GoldenAccountTests {
    private let account = Address(words: GoldenValues.digest(0x22).words)
    private let friend = Address(words: GoldenValues.digest(0x33).words)
    private let plain = PublicKey(words: GoldenValues.digest(0x44).words)
    private let signature = Signature([UInt8](repeating: 0x66, count: 64))
    private let point: P256Key
    private let signers: SignerSet
    private let custody: Custody
    private let signersHex = "01 02 03<55> 02000000 01000000"
    private let custodyHex = "01 02 03<55> 02000000 01000000 01 02<22><33> 02 0700000000000000"

    init() throws {
        point = try #require(P256Key(hex: "03" + String(repeating: "55", count: 32)))
        signers = SignerSet(keys: [Signer(key: .passkey(point), weight: 2)], threshold: 1)
        custody = Custody(
            signers, guardians: Guardians(accounts: [account, friend], needed: 2, delay: 7))
    }

    /// `<22>` stands for 32 such bytes.
    private func hex(_ text: String) -> String {
        text.replacing(" ", with: "").replacing(/<(..)>/) {
            String(repeating: String($0.1), count: 32)
        }
    }

    private func check<Value: CanonicalCodable & Equatable>(_ value: Value, _ text: String) throws {
        #expect(value.encoded().hex == hex(text), "\(value)")
        #expect(try Value(decoding: value.encoded()) == value)
    }

    @Test func `actions have the recorded bytes`() throws {
        let session = Session(
            key: .p256(point), may: [.vote, .stake], until: Timestamp(7), lane: 3,
            daily: [AssetBalance(amount: Amount(9))])
        let sessionHex = "01 03<55> 09 0700000000000000 0300 01 0000000000000000 0900000000000000"
        try check(Action.account(.setAuthority(custody)), "0d 00" + custodyHex)
        try check(Action.account(.stop), "0d 01")
        try check(Action.account(.recover(account, signers)), "0d 02 <22>" + signersHex)
        try check(Action.account(.create(custody)), "0d 03" + custodyHex)
        try check(Action.account(.grant(session)), "0d 04" + sessionHex)
        try check(Action.account(.revoke(.ed25519(plain))), "0d 05 00<44>")
        try check(Action.account(.revokeAll), "0d 06")
        try check(
            try SessionRecord(session).spending(
                [AssetBalance(amount: Amount(4))], at: Timestamp(2 * 86_400_000)),
            sessionHex + "0200000000000000 01 0000000000000000 0400000000000000")
    }

    @Test func `records, events and keys have the recorded bytes`() throws {
        var rights = Rights(custody)
        rights.planned = Rights.Plan(custody, at: Timestamp(8))
        rights.votes = [Rights.Vote(guardian: friend, signers: .zero, until: Timestamp(9))]
        rights.agreed = Rights.Agreement(signers, at: Timestamp(10), isStopped: true)
        try check(
            rights,
            "\(custodyHex) 01 \(custodyHex) 0800000000000000 01 <33><00> 0900000000000000"
                + "01 \(signersHex) 0a00000000000000 01")
        let steps: [(AccountEvent.Step, String)] = [
            (.created(by: friend), "<33>"), (.planned(at: Timestamp(7)), "0700000000000000"),
            (.changed, ""), (.stopped, ""), (.voted(guardian: friend), "<33>"),
            (.agreed(at: Timestamp(7)), "0700000000000000"), (.granted(.p256(point)), "01 03<55>"),
            (.revoked(.ed25519(plain)), "00<44>"),
        ]
        for (tag, (step, rest)) in steps.enumerated() {
            let event = AccountEvent(step, of: account, guardians: [friend])
            try check(Event.account(event), "32 0\(tag) <22> 01<33>" + rest)
        }
        #expect(StateKey.session(account, .p256(point)).bytes.hex == hex("0100 04 <22> 01 03<55>"))
        #expect(
            StateKey.rightsDue(Timestamp(7), account).bytes.hex
                == hex("0100 05 0000000000000007 <22>"))
    }

    @Test func `signatures name their kinds only where one is not Ed25519`() throws {
        let chainID = try #require(ChainID("golden"))
        let transaction = Transaction(
            chainID: chainID, sender: account, sequence: 0, validUntil: Height(1), maxFee: .zero,
            gasLimit: 1, actions: [.account(.stop)])
        let head = transaction.encoded().hex
        let own = TransactionSignature(key: plain, signature: signature)
        let assertion = PasskeyAssertion(
            authenticatorData: [UInt8](repeating: 0x77, count: 64), rest: [1])
        let passkey = TransactionSignature(key: point, signature: signature, assertion: assertion)
        try check(
            SignedTransaction(transaction: transaction, signatures: [own]), head + "01 <44><66><66>"
        )
        try check(
            SignedTransaction(transaction: transaction, signatures: [own, passkey]),
            head + "42 00<44><66><66> 02 03<55><66><66> 40<77><77> 0101")
        let short = "41 02 03<55><66><66> 20<77> 00"
        for wrong in ["41 00<44><66><66>", "40", "21", "61", "41 01 04<55><66><66>", short] {
            let bytes = try #require([UInt8](hex: hex(head + wrong)))
            #expect(throws: DecodeError.self) { try SignedTransaction(decoding: bytes) }
        }
    }

    @Test func `keys are ordered as their encodings, and read from their texts`() throws {
        let even = try #require(P256Key(hex: "02" + String(repeating: "ff", count: 32)))
        let keys: [AccountKey] = [.passkey(point), .passkey(even), .p256(point), .ed25519(plain)]
        #expect(
            keys.sorted() == keys.sorted { $0.encoded().lexicographicallyPrecedes($1.encoded()) })
        #expect(keys.map { AccountKey(text: $0.text) } == keys)
        for wrong in ["", ":", "p256:", "p256:" + plain.hex, "rsa:" + plain.hex, "p256::00"] {
            #expect(AccountKey(text: wrong) == nil)
        }
    }
}
