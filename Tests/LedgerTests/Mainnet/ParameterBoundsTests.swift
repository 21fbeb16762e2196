import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Votes that would disable a module or a defence.
@Suite struct ParameterBoundsTests {
    private static let day = Milliseconds.day
    private static let invalid = "gov.parameter_invalid"

    /// The last value that a vote may set, and the first that it may not.
    private static let edges: [(String, ParameterValue, ParameterValue)] = [
        ("contracts.byteDeposit", .integer(10_000), .integer(10_001)),
        ("consensus.epochLength", .integer(360), .integer(359)),
        ("staking.warmUp", .integer(day / 2), .integer(day / 2 - 1)),
        ("staking.minSelfBond", .integer(10_000_000), .integer(9_999_999)),
        ("staking.minDelegation", .integer(10_000), .integer(9_999)),
        ("gov.depositBase", .integer(1_000_000), .integer(999_999)),
        ("gov.spendSmallConfirm", .integer(1_800_000), .integer(1_799_999)),
        ("gov.fastMinYes", ParameterValue(Ratio(1, 2)), ParameterValue(Ratio(499, 1_000))),
        ("gov.spendLargePeriod", .integer(21 * day), .integer(21 * day + 1)),
    ]

    private func chain(_ revision: Revision = .newest, with settings: [String: UInt64]) throws
        -> Mainnet
    {
        try Mainnet(revision, age: 0) { genesis in
            for (name, value) in settings { try genesis.parameters.set(name, to: .integer(value)) }
        }
    }

    private func submit(_ decisions: Decision..., to net: Mainnet) throws -> String {
        try net.attempt(net.submission(decisions))
    }

    @Test(arguments: [Revision.three, .four])
    func `a vote stops at each limit from version 4`(revision: Revision) throws {
        let net = try chain(revision, with: ["consensus.epochLength": 3_600])
        for (name, allowed, refused) in Self.edges {
            let codes = try [allowed, refused].map {
                try submit(.setParameter(ParameterChange(name: name, value: $0)), to: net)
            }
            #expect(codes == ["ok", revision == .three ? "ok" : Self.invalid], "\(name)")
        }
    }

    @Test(arguments: 0...Asset.decimalsMax)
    func `the byte deposit is at most a hundred times its default`(decimals: UInt8) throws {
        var parameters = Parameters(kind: .main, decimals: decimals, for: .four)
        let most = 100 * parameters.byteDeposit.value
        for value in [most, most + 1] {
            try parameters.set(.general(.byteDeposit), to: .integer(value))
            let problems = parameters.validate(supply: nil, .four, decimals: decimals)
            #expect(problems.isEmpty == (value == most))
            #expect(try Parameters(decoding: parameters.encoded()) == parameters)
        }
    }

    @Test func `no vote lets a voting period outlast unbonding further`() throws {
        let (period, unbonding) = ("gov.constitutionPeriod", "staking.unbonding")
        let net = try chain(with: [period: 40 * Self.day, unbonding: 30 * Self.day])
        #expect(try submit(.set(period, 41 * Self.day), to: net) == Self.invalid)
        #expect(try submit(.set(unbonding, 29 * Self.day), to: net) == Self.invalid)
        #expect(try submit(.set(period, 39 * Self.day), to: net) == "ok")
        #expect(try submit(.set("gov.textPeriod", 60 * Self.day), to: net) == "ok")
        #expect(
            try submit(.set(period, 21 * Self.day), .set(unbonding, 21 * Self.day), to: net) == "ok"
        )
    }

    @Test func `two votes that are valid alone cannot outlast unbonding together`() throws {
        let net = try chain(with: ["staking.unbonding": 30 * Self.day, "staking.warmUp": 0])
        let first = try net.approve(.set("gov.spendLargePeriod", 30 * Self.day))
        let second = try net.approve(.set("staking.unbonding", 21 * Self.day))
        #expect(try [first, second].map(net.outcome) == [.executed, .failed])
    }

    @Test func `a genesis value below a limit can only rise`() throws {
        let net = try chain(with: ["staking.warmUp": 1_000])
        #expect(try submit(.setting(.warmUp, to: 999), to: net) == Self.invalid)
        #expect(try submit(.setting(.warmUp, to: 1_001), to: net) == "ok")
    }

    @Test func `a small supply lowers the limits, and a dev chain has none`() throws {
        func allows(_ deposit: UInt64, on kind: ChainKind) throws -> Bool {
            let old = Parameters(kind: kind, decimals: 6, for: .four)
            var new = old
            try new.set(.general(.depositBase), to: .integer(deposit))
            return old.problem(changingTo: new, supply: .whole(10_000), decimals: 6) == nil
        }
        #expect(try allows(1_000, on: .main))
        #expect(try !allows(999, on: .main))
        #expect(try allows(1, on: .development))
    }

    @Test(arguments: [Revision.three, .four])
    func `raising the minimum set size takes the constitution track`(revision: Revision) throws {
        let net = try chain(revision, with: ["staking.minValidators": 5, "staking.warmUp": 0])
        let tracks = try [4, 6].map {
            try net.proposal(net.propose([.setting(.minValidators, to: $0)])).track
        }
        #expect(tracks == [.people, revision == .three ? .people : .constitution])
    }

    /// Returns a day before the upgrade's timelock ends.
    private func approveUpgrade(of net: Mainnet) throws {
        let plan = UpgradePlan(
            name: "4", version: Revision.four.version, firstEpoch: Epoch(1), lastEpoch: Epoch(999))
        _ = try net.approve(.upgrade(plan))
        try net.wait(days: 20)
    }

    @Test(arguments: [Revision.two, .three])
    func `an upgraded chain keeps its values, which block no other change`(old: Revision) throws {
        let net = try chain(old, with: ["contracts.byteDeposit": 5_000_000, "staking.warmUp": 0])
        try approveUpgrade(of: net)
        try net.wait(days: 2)
        #expect(try submit(.setting(.byteDeposit, to: 5_000_001), to: net) == Self.invalid)
        #expect(try submit(.setting(.byteDeposit, to: 10_000), to: net) == "ok")
        #expect(try net.outcome(of: net.approve(.setting(.maxValidators, to: 22))) == .executed)
        #expect(net.chain.parameters.byteDeposit == Amount(5_000_000))
    }

    @Test(arguments: [Revision.two, .three])
    func `a module pause in force at the upgrade stops the contract clock`(old: Revision) throws {
        let net = try chain(old, with: [:])
        try approveUpgrade(of: net)
        _ = try net.approve(.pause(ModulePause(module: .contracts, duration: 4 * Self.day)))
        try net.wait(days: 5)
        let clock = try #require(
            State(over: net.chain.state).read(.contracts(.clock), as: ContractClock.self))
        // Version 2 has no clock, so the day and some hours before the activation are lost.
        #expect((net.now.value - clock.now(at: net.now).value) / Self.day == (old == .two ? 2 : 4))
    }
}
