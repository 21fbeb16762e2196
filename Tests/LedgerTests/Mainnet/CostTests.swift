import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Fees, deposits and rewards. Most tests also run against version 2, which has the fault.
@Suite struct CostTests {
    private static let versions = [Revision.two, .newest]

    @Test(arguments: versions)
    func `events explain balance deposits`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        let gold = Asset(symbol: "gold", decimals: 0)
        try net.send(.token(.create(name: "Gold", gold, minter: nil, supply: Amount(2))))
        try net.send(.transfer(to: Mainnet.bob, asset: AssetID(1), amount: Amount(1)))
        try net.send(
            .transfer(to: Mainnet.alice, asset: AssetID(1), amount: Amount(1)), from: Mainnet.bob)
        #expect(net.chain.books.agrees(with: net.chain.state) == (revision != .two))
    }

    @Test(arguments: versions)
    func `events explain the rounding of a deposit`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        let id = try net.propose([], deposit: Amount(100_000_001))
        try net.outcome(of: id)
        try net.send(.claimDeposit(id))
        #expect(net.chain.books.agrees(with: net.chain.state) == (revision != .two))
    }

    @Test(arguments: [false, true])
    func `account records cost a deposit unless stake covers them`(hasStake: Bool) throws {
        let net = try hasStake ? Mainnet(age: 0) : Mainnet.young()
        func cost(_ action: Action) throws -> Int {
            var transaction = net.chain.transaction([action], from: Mainnet.alice)
            transaction.feePayer = Mainnet.bob
            let before = Queries.balance(of: Mainnet.alice, over: net.chain.state).value
            #expect(try net.attempt(net.chain.signed(transaction)) == "ok")
            try net.chain.audit()
            return Int(before)
                - Int(Queries.balance(of: Mainnet.alice, over: net.chain.state).value)
        }
        func grant(_ lane: UInt16) -> Action {
            let key = AccountKey.ed25519(Community.keys[Int(lane)])
            return .account(
                .grant(
                    Session(key: key, may: [.vote], until: Timestamp(.max), lane: lane, daily: [])))
        }
        func delegate(to count: Int) -> Action {
            let list = Community.operators.sorted().prefix(count).map {
                Representative(account: $0, weight: 1)
            }
            return .representation(RepresentationAction(group: .general, representatives: list))
        }
        let key = SignerSet(Community.keys[6])
        let guardians = Guardians(
            accounts: Community.operators.prefix(2).sorted(), needed: 2, delay: Milliseconds.day)
        let steps: [(Action, Int)] = [
            (grant(1), 8_000), (grant(1), 0), (grant(2), 8_000),
            (.account(.revoke(.ed25519(Community.keys[1]))), -8_000),
            (.account(.setAuthority(Custody(key))), -8_000),
            (delegate(to: 3), 24_000), (delegate(to: 1), -16_000), (delegate(to: 0), -8_000),
            (.account(.setAuthority(Custody(key, guardians: guardians))), 32_000),
        ]
        for (action, price) in steps { #expect(try cost(action) == (hasStake ? 0 : price)) }
        #expect(try cost(.account(.create(Custody(key)))) == 32_000)
    }

    @Test(arguments: versions)
    func `stake pays for its own claim once it has unbonded`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        func claim(fee: Amount) throws -> String {
            var transaction = net.chain.transaction([.staking(.claim)], from: Mainnet.alice)
            transaction.maxFee = fee
            return try net.attempt(net.chain.signed(transaction))
        }
        var exit = net.chain.transaction(
            [
                .staking(.undelegate(from: .pool(Community.operators[0]), amount: .all)),
                .transfer(to: Mainnet.bob, asset: .native, amount: .whole(1_000_000)),
            ], from: Mainnet.alice)
        exit.feePayer = Mainnet.bob
        #expect(try net.attempt(net.chain.signed(exit)) == "ok")
        try net.wait(days: 20)
        #expect(try claim(fee: .whole(1)) == "fee.cannot_pay")
        try net.wait(days: 8)
        #expect(try claim(fee: Amount.whole(100_000).advanced(by: 1)) == "fee.cannot_pay")
        #expect(try claim(fee: .whole(100_000)) == (revision == .two ? "fee.cannot_pay" : "ok"))
        try net.chain.audit()
    }

    @Test(arguments: versions)
    func `a higher block gas limit makes no transfer dearer`(revision: Revision) throws {
        let gas = try [60_000_000, 1_000_000_000].map { (limit: UInt64) in
            let net = try Mainnet(revision, age: 0) {
                try $0.parameters.set(.general(.blockGasLimit), to: .integer(limit))
            }
            let transfer = Action.transfer(to: Mainnet.bob, asset: .native, amount: Amount(1))
            let signed = net.chain.signed(net.chain.transaction([transfer], from: Mainnet.alice))
            return try net.chain.append([signed]).block.header.gasUsed
        }
        #expect(gas[1] / gas[0] == (revision == .two ? 16 : 1))
    }

    @Test(arguments: versions)
    func `the staking yield is capped when little is staked`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 10)
        let earned = Queries.bondedTotal(over: net.chain.state).value / Community.token - 1_200_000
        let percentPerYear = earned * 3_650 / 1_200_000
        #expect(revision == .two ? percentPerYear > 100 : (24...27).contains(percentPerYear))
    }

    @Test(
        arguments: [(0, 1, 1), (2, 1, 1), (6, 4_000, 100), (9, 4_000_000, 100_000)]
            as [(UInt8, UInt64, UInt64)])
    func `default prices follow the decimals`(decimals: UInt8, balance: UInt64, byte: UInt64) {
        let parameters = Parameters(kind: .main, decimals: decimals, for: .newest)
        #expect(BalanceDeposits.least(parameters).value == balance)
        #expect(parameters.byteDeposit.value == byte)
        #expect(parameters.validate(supply: nil, .newest, decimals: decimals) == [])
    }
}
