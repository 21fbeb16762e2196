import API
import ArgumentParser
import Chain
import Cryptography
import Foundation
import KeyTool
import Terminal
import Testing

@testable import CommandSupport
@testable import OperatorCommands

/// Names of validators, and what people read about stake.
@Suite struct StakeCommandTests {
    private static func key(_ number: UInt8) -> SigningKey {
        SigningKey(seed: [UInt8](repeating: number, count: 32))
    }

    private static func address(_ number: UInt8) -> Address { Address(key(number).publicKey) }
    private static func text(_ number: UInt8) -> String { address(number).text() }

    private static func validator(
        _ number: UInt8, _ moniker: String, seat: Int?
    ) throws -> Answered<ValidatorJSON> {
        let place = try seat.map {
            try Sample.text(ValidatorJSON.Seat.self, #"{"index": \#($0), "power": "7"}"#)
        }
        return try Sample.answer(
            """
            {"operator": "\(text(number))", "publicKey": "\(key(number + 100).publicKey.hex)",
             "moniker": "\(moniker)", "bonded": "5000000", "commission": 250,
             "seat": \(place ?? "null")}
            """)
    }

    private static func book(home: String? = nil) throws -> ValidatorBook {
        ValidatorBook(
            try [
                validator(1, "olga", seat: 1), validator(2, "ivan", seat: 0),
                validator(3, "ivan", seat: nil),
            ], try TestChain.info(), home: home ?? "/nonexistent")
    }

    /// The operator's address of the validator that a name means.
    private static func address(_ name: String, in book: ValidatorBook) throws -> Address {
        try Address(text: try book.find(name).operator.text, prefix: "alth")
    }

    @Test func `a validator is found by moniker, operator, key and seat`() throws {
        let book = try Self.book()
        let names = [
            "olga", Self.text(1), Self.key(101).publicKey.hex, "1",
        ]
        for name in names {
            #expect(try Self.address(name, in: book) == Self.address(1))
        }
    }

    @Test func `a moniker that two have names neither`() throws {
        let book = try Self.book()
        #expect(throws: CommandError.self) { try book.find("ivan") }
        do {
            _ = try book.find("ivan")
        } catch let error as CommandError {
            #expect(error.code == "validator.ambiguous")
            #expect(error.hint?.contains(Self.text(2)) == true)
            #expect(error.hint?.contains(Self.text(3)) == true)
        }
        #expect(try Self.address(Self.text(3), in: book) == Self.address(3))
        #expect(try Self.address(" \(Self.text(3).uppercased())\n", in: book) == Self.address(3))
    }

    @Test func `a validator of a chain with its own prefix is found as the keystore names it`()
        throws
    {
        let validators = try [UInt8(2), 3].map { number in
            try Sample.answer(
                """
                {"operator": "\(Self.address(number).text(prefix: "oak"))", "moniker": "ivan"}
                """, of: ValidatorJSON.self)
        }
        let book = ValidatorBook(
            validators, try TestChain.info(prefix: "oak"), home: "/nonexistent")
        for name in [Self.text(3), Self.address(3).text(prefix: "oak")] {
            #expect(try book.find(name).operator.text == Self.address(3).text(prefix: "oak"))
        }
    }

    @Test(arguments: ["olgaa", "9", "alth1qqq", ""])
    func `what names no validator is refused`(_ name: String) throws {
        do {
            _ = try Self.book().find(name)
            Issue.record("it was found")
        } catch let error as CommandError {
            #expect(error.code == "staking.unknown_validator")
            #expect(error.exit == .notFound)
        }
    }

    @Test func `the name of one's own key stands for its validator, unless another has it`()
        throws
    {
        let home = FileManager.default.temporaryDirectory
            .appendingPathComponent("stake-\(ProcessInfo.processInfo.globallyUniqueString)").path
        defer { try? FileManager.default.removeItem(atPath: home) }
        let keystore = Keystore(home: home)
        try keystore.create("mine", key: Self.key(2), password: nil)
        try keystore.create("olga", key: Self.key(3), password: nil)
        let book = try Self.book(home: home)
        #expect(try Self.address("mine", in: book) == Self.address(2))
        #expect(throws: CommandError.self) { try book.find("olga") }
    }

    @Test(
        arguments: [
            ("5%", 500), ("2.5 %", 250), ("0%", 0), ("100%", 10_000), ("1/20", 500), ("0.01%", 1),
        ] as [(String, UInt16)])
    func `a commission is written as a part`(_ text: String, _ points: UInt16) throws {
        #expect(try PercentText.basisPoints(text, "--commission") == points)
    }

    @Test(arguments: ["5", "101%", "0.001%", "-1%", "five", "", "1/3"])
    func `what is no whole hundredth of a percent is refused`(_ text: String) {
        #expect(throws: CommandError.self) {
            try PercentText.basisPoints(text, "--commission")
        }
    }

    @Test func `parts are printed with as many digits as they need`() {
        let texts = [0, 1, 10, 50, 500, 250, 205, 10_000].map {
            PercentText.print(basisPoints: UInt64($0))
        }
        #expect(
            texts == ["0%", "0.01%", "0.1%", "0.5%", "5%", "2.5%", "2.05%", "100%"])
        #expect(PercentText.print(1, of: 3) == "33.33%")
        #expect(PercentText.print(1, of: 0) == "-")
        #expect(PercentText.print(nil, of: 3) == "-")
    }

    @Test func `a time is told with what is left of it, and whether it is sure`() throws {
        let moment: ExpectedTimeJSON = try Sample.value(
            """
            {"at": "2026-11-21T16:40:12.345Z", "atMs": 1795279212345, "isEstimate": true}
            """)
        let now = Timestamp(1_795_279_212_345 - 130_000)
        #expect(WhenText.print(moment, now: now) == "about 2026-11-21 16:40:12 UTC, in 2m10s")
        let past = Timestamp(1_795_279_300_000)
        #expect(WhenText.print(moment, now: past) == "about 2026-11-21 16:40:12 UTC")
        #expect(WhenText.print(nil) == "-")
    }

    /// `weight` is what 20 times the self-bond allows, `counted` what of it has come to count.
    @Test(
        arguments: [
            ("300", "300", "300", "300", "0.0003 ALT"),
            ("300", "200", "200", "200", "0.0002 ALT (capped)"),
            // New stake comes to count; the cap of revision one lies below the weight.
            ("300", "300", "100", "100", "0.0001 ALT"),
            ("300", "300", "300", "150", "0.00015 ALT (capped)"),
        ])
    func `power that cannot grow with more stake says so`(
        _ bonded: String, _ weight: String, _ counted: String, _ power: String, _ expected: String
    ) throws {
        let seat = try Sample.text(ValidatorJSON.Seat.self, #"{"power": "\#(power)"}"#)
        let validator: ValidatorJSON = try Sample.value(
            """
            {"bonded": "\(bonded)", "weight": "\(weight)", "counted": "\(counted)",
             "seat": \(seat), "forecastSeat": \(seat)}
            """)
        let line = ValidatorLine(validator: validator, chain: try TestChain.info())
        #expect(line.power(validator.seat) == expected)
        #expect(line.power(validator.forecastSeat) == expected)
        #expect(line.power(validator.nextSeat) == "-")
    }

    @Test func `whoever leaves as the only validator is warned`() throws {
        func validator(_ name: String, _ status: String, seat: String) throws -> ValidatorJSON {
            try Sample.value(
                """
                {"operator": "\(name)", "status": "\(status)", "forecastSeat": \(seat)}
                """)
        }
        let seat = try Sample.text(ValidatorJSON.Seat.self)
        let own = try validator("a", "active", seat: seat)
        let others = [
            try validator("b", "leaving", seat: seat), try validator("c", "jailed", seat: "null"),
        ]
        let alone = ValidatorCommand.Leave.warnings(own, among: [own] + others)
        #expect(alone.first?.value.contains("only validator") == true)
        let another = try validator("d", "candidate", seat: seat)
        #expect(ValidatorCommand.Leave.warnings(own, among: [own, another] + others).isEmpty)
    }

    @Test func `what happened is told in sentences`() throws {
        let events = try Sample.texts(
            EventJSON.self,
            """
            {"type": "delegated", "validator": "\(Self.text(1))", "amount": "12500000"},
            {"type": "undelegated", "validator": "\(Self.text(1))", "amount": "1", "exitEpoch": 7},
            {"type": "transferred", "amount": "1"}
            """)
        let result: TransactionJSON = try Sample.value("{\"events\": \(events)}")
        let report = StakeReport(chain: try TestChain.info(), book: try Self.book())
        #expect(
            report.lines(result).renderedVerbosely == [
                "delegated 12.5 ALT to olga",
                "0.000001 ALT start unbonding from olga at the end of epoch 7",
            ])
    }

    @Test func `a proof goes to another machine and back unchanged, for one account alone`()
        throws
    {
        let chainID = try #require(ChainID("test-chain"))
        let other = try #require(ChainID("other-chain"))
        let proof = ValidatorProof(
            key: ProvenKey(Self.key(9), chainID: chainID, operatorAddress: Self.address(1)),
            profile: ValidatorProfile(
                networkKey: Self.key(10).publicKey, endpoint: "127.0.0.1:1", moniker: "olga",
                website: "w", contact: "c"))
        let read = try ValidatorProof(json: try JSON(parsing: proof.json.pretty))
        #expect(read.key == proof.key)
        #expect(read.profile == proof.profile)
        try read.check(chainID: chainID, account: Self.address(1))
        #expect(throws: CommandError.self) {
            try read.check(chainID: chainID, account: Self.address(2))
        }
        #expect(throws: CommandError.self) {
            try read.check(chainID: other, account: Self.address(1))
        }
    }

    @Test(arguments: [
        "consensusKey", "proofOfPossession", "networkKey", "endpoint", "moniker", "website",
        "contact",
    ])
    func `a proof with a damaged field names it`(_ name: String) throws {
        let proof = ValidatorProof(
            key: ProvenKey(
                Self.key(9), chainID: try #require(ChainID("test-chain")),
                operatorAddress: Self.address(1)),
            profile: ValidatorProfile(
                networkKey: Self.key(10).publicKey, endpoint: "", moniker: "olga"))
        guard case .object(let members) = proof.json else { return }
        let damaged = members.map { JSON.Member($0.name, $0.name == name ? .null : $0.value) }
        do {
            _ = try ValidatorProof(json: .object(damaged))
            Issue.record("it was read")
        } catch let error as CommandError {
            #expect(error.message.hasPrefix(name))
        }
    }

    /// The epochs of the seats now and next, and whether the old key has them.
    @Test(
        arguments: [
            ((4, true), nil, 4), ((4, false), nil, nil), (nil, (5, true), 5),
            ((4, true), (5, false), 4), (nil, nil, nil),
        ] as [((Int, Bool)?, (Int, Bool)?, UInt64?)])
    func `an old key is needed for as long as a seat has it, now or in the next epoch`(
        now: (Int, Bool)?, next: (Int, Bool)?, epoch: UInt64?
    ) throws {
        func seat(_ seat: (epoch: Int, isOld: Bool)?) throws -> String {
            guard let seat else { return "null" }
            return try Sample.text(
                ValidatorJSON.Seat.self,
                """
                {"publicKey": "\(Self.key(seat.isOld ? 1 : 2).publicKey)", "epoch": \(seat.epoch)}
                """)
        }
        let validator: ValidatorJSON = try Sample.value(
            "{\"seat\": \(try seat(now)), \"nextSeat\": \(try seat(next))}")
        let last = ValidatorCommand.SwitchKey.lastEpoch(of: Self.key(2).publicKey, validator)
        #expect(last?.value == epoch)
    }
}
