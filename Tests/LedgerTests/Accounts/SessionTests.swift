import Chain
import Cryptography
import Testing

@testable import Ledger

/// What random lives do not reach of session keys: other assets and actions, and dry runs.
@Suite struct SessionTests {
    private typealias World = AccountWorld

    private var world = World()
    private let bot = World.phone

    private func session(
        _ key: AccountKey, lane: UInt16 = 1,
        daily: [AssetBalance] = [AssetBalance(amount: Amount(5_000))]
    ) -> Session {
        Session(
            key: key, may: Session.Permission.allCases, until: world.time.advanced(by: World.day),
            lane: lane, daily: daily)
    }

    private func payment(_ amount: UInt64, of asset: AssetID = .native) -> Transaction {
        let action = Action.transfer(
            to: TestChain.bob.address, asset: asset, amount: Amount(amount))
        return world.transaction([action], lane: 1)
    }

    @Test mutating func `with every permission a key reaches no contract, token or right`() {
        world.act(.grant(session(bot)))
        let terms = CallTerms(arguments: [], depositMax: .zero)
        let validator = world.chain.genesis.validators[0].operatorAddress
        let actions: [Action] = [
            .contract(.call(validator, code: nil, method: "take", terms)),
            .token(.burn(AssetID(1), Amount(1))), .account(.grant(session(bot))),
            .account(.revoke(bot)), .addDeposit(proposal: ProposalID(1), amount: Amount(1)),
            .cancelProposal(ProposalID(1)), .staking(.unjail),
        ]
        for action in actions {
            let transaction = world.transaction(payment(1).actions + [action], lane: 1)
            #expect(world.send(transaction, by: [bot]) == .refused("account.not_allowed"))
        }
    }

    @Test mutating func `revoking all keys needs no list of them`() {
        #expect(world.act(.revokeAll) == .ok)
        world.act(.grant(session(bot)), .grant(session(World.stolen, lane: 2)))
        #expect(world.send(payment(1), by: [bot]) == .ok)
        #expect(world.act(.revoke(World.stolen), .revokeAll) == .ok)
        #expect(world.send(payment(1), by: [bot]) != .ok)
        #expect(Sessions.all(of: World.account, in: State(over: world.chain.state)).isEmpty)
    }

    @Test mutating func `an asset without a sum does not leave, and a deposit counts`() {
        let gold = AssetID(1)
        let token = Asset(symbol: "gold", decimals: 0)
        let creation = Action.token(.create(name: "Gold", token, minter: nil, supply: Amount(99)))
        #expect(world.send(world.transaction([creation]), by: [World.first]) == .ok)
        world.act(.grant(session(bot)))
        #expect(world.send(payment(1, of: gold), by: [bot]) == .failed("account.daily_limit"))
        // Bob's first gold takes a deposit of 4,000 native units.
        for (native, outcome) in [(4_000, .failed("account.daily_limit")), (9_000, .ok)]
            as [(UInt64, World.Outcome)]
        {
            let sums = [
                AssetBalance(amount: Amount(native)), AssetBalance(asset: gold, amount: Amount(3)),
            ]
            world.act(.grant(session(bot, daily: sums)))
            #expect(world.send(payment(3, of: gold), by: [bot]) == outcome)
        }
        #expect(world.send(payment(1, of: gold), by: [bot]) == .failed("account.daily_limit"))
    }

    @Test mutating func `what comes in makes no room`() {
        world.act(.grant(session(bot)))
        #expect(world.send(payment(3_000), by: [bot]) == .ok)
        let back = Action.transfer(to: World.account, asset: .native, amount: Amount(9_000))
        world.send(
            world.transaction([back], from: TestChain.bob.address),
            by: [.ed25519(TestChain.bob.key)])
        #expect(world.send(payment(3_000), by: [bot]) == .failed("account.daily_limit"))
    }

    @Test mutating func `an account has eight, and one that has ended makes room`() {
        let keys = (60..<69).map { AccountKey.ed25519(Person($0).key) }
        let outcomes = keys.enumerated().map {
            world.act(.grant(session($1, lane: UInt16($0 + 1))))
        }
        #expect(outcomes == Array(repeating: .ok, count: 8) + [.failed("account.session")])
        world.block(after: World.day)
        #expect(world.act(.grant(session(keys[8]))) == .ok)
        #expect(world.sessions.count == 1)
        #expect(world.act(.grant(session(bot, lane: 0))) == .failed("account.session"))
    }

    @Test mutating func `it takes none of the signers' 64 lanes, and they not its own`() {
        world.act(.grant(session(bot)), .grant(session(World.laptop, lane: 2)))
        #expect(world.send(payment(1), by: [bot]) == .ok)
        let stops = (100...164).map { world.transaction([.account(.stop)], lane: $0) }
        let built = world.block(stops.map { World.signed($0, by: [World.first]) }, after: 1)
        #expect(built.included.count == 64)
        #expect(built.dropped.map(\.rejection.code) == ["tx.too_many_lanes"])
        #expect(
            world.send(world.transaction(payment(1).actions, lane: 2), by: [World.laptop]) == .ok)
    }

    @Test mutating func `where it signs for the payer too, one list of signatures is valid`() {
        let key = AccountKey.ed25519(World.payer.key)
        world.act(.grant(session(key)))
        var paid = payment(1)
        paid.feePayer = World.payer.address
        for keys in [[World.first, key], [key, World.first]] {
            #expect(world.send(paid, by: keys) == .refused("tx.wrong_signers"))
        }
        #expect(world.send(paid, by: [key]) == .ok)
    }

    @Test mutating func `a dry run in its lane is tried with its limits and its gas`() throws {
        world.act(.grant(session(bot)))
        func tried(_ amount: UInt64, by keys: [AccountKey] = []) throws -> Receipt {
            try Ledger.simulate(
                World.signed(payment(amount), by: keys), context: world.context(after: 1),
                over: world.chain.state
            ).receipt
        }
        #expect(try tried(6_000).status.code == "account.daily_limit")
        #expect(try tried(1).gasUsed == tried(1, by: [bot]).gasUsed)
        #expect(try tried(6_000, by: [World.first]).status == .ok)
    }
}
