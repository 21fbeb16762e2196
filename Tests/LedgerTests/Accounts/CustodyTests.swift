import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// What random lives do not reach: limits, other accounts, events, gas and the chain's own time.
@Suite struct CustodyTests {
    private typealias World = AccountWorld

    private var world = World()
    private let council = World.signers(World.laptop, World.phone, World.card, threshold: 2)

    private func events(_ built: BuiltBody) -> [AccountEvent] {
        (built.execution.blockEvents + built.execution.receipts.flatMap(\.events)).compactMap {
            if case .account(let event) = $0 { event } else { nil }
        }
    }

    @Test mutating func `a group account is funded, stakes, and its creator has no right`() throws {
        let creation = world.transaction([.account(.create(Custody(council)))])
        #expect(world.send(creation, by: [World.first]) == .refused("tx.wrong_signers"))
        let two = [World.laptop, World.phone].sorted()
        #expect(world.send(creation, by: [World.first] + two) == .ok)
        let group = Address(creator: World.account, lane: 0, sequence: 0, actionIndex: 0)
        let funds = Action.transfer(to: group, asset: .native, amount: Amount(9_000_000))
        world.send(world.transaction([funds]), by: [World.first])
        let validator = world.chain.genesis.validators[0].operatorAddress
        let stake = world.transaction(
            [.staking(.delegate(validator: validator, amount: Amount(5_000_000)))], from: group)
        #expect(world.send(stake, by: [World.first]) == .refused("tx.wrong_signers"))
        #expect(world.send(stake, by: [World.laptop, World.card]) == .ok)
        #expect(Queries.account(group, over: world.chain.state).bonded == Amount(5_000_000))
    }

    @Test mutating func `a lane that begins anew does not give its owner the group's account`() {
        func creation(_ key: AccountKey) -> Transaction {
            var transaction = world.transaction(
                [.account(.create(Custody(SignerSet(key))))], lane: 7)
            transaction.validUntil = world.chain.height.advanced(by: 1)
            return transaction
        }
        #expect(world.send(creation(World.laptop), by: [World.first, World.laptop]) == .ok)
        #expect(world.send(creation(World.first), by: [World.first]) == .failed("account.exists"))
    }

    @Test mutating func `each step of a recovery is an event of the account and its guardians`() {
        world = .guarded
        let agreed = events(world.agree(on: World.laptop))
        let time = world.time.advanced(by: World.day)
        let voters = World.friends.prefix(2).map { AccountEvent.Step.voted(guardian: $0.address) }
        #expect(agreed.map(\.step) == voters + [.agreed(at: time)])
        #expect(events(world.block(after: World.day - 1)).isEmpty)
        let changed = events(world.block(after: 1))
        #expect(changed.map(\.step) == [.changed])
        for event in agreed + changed {
            #expect(event.accounts == [World.account] + World.guardians.accounts)
        }
        var recovered = Rights(Custody(SignerSet(World.laptop), guardians: World.guardians))
        recovered.version = 2
        #expect(world.rights == recovered)
        #expect(State(over: world.chain.state).firstEntry(in: .rightsDue) == nil)
        #expect(Queries.account(World.account, over: world.chain.state).bonded == Amount(5_000_000))
    }

    @Test mutating func `the delay stands still while the chain does`() {
        world = .guarded
        var facts = world.chain.genesis.facts
        facts = ChainFacts(
            chainID: facts.chainID, genesisHash: facts.genesisHash, time: facts.time, kind: .main,
            prefix: facts.prefix)
        world.chain.edit { $0.write(.chainFacts, facts) }
        world.agree(on: World.stolen)
        #expect(world.act(.stop, after: 30 * World.day) == .ok)
        #expect(world.signers == SignerSet(World.first))
    }

    @Test mutating func `a block changes 64 accounts, the oldest first`() {
        let accounts = (0..<70).map { Address(module: 999, number: $0) }
        let now = world.time
        world.chain.edit { state in
            for (index, account) in accounts.enumerated() {
                var rights = Rights(Custody(SignerSet(World.first), guardians: World.guardians))
                let time = now.advanced(by: UInt64(index))
                rights.agreed = Rights.Agreement(SignerSet(World.laptop), at: time)
                state.write(.rights(account), rights)
                state.write(.rightsDue(time, account), Presence())
            }
        }
        #expect(events(world.block(after: 100)).map(\.account) == Array(accounts[..<64]))
        #expect(events(world.block(after: 1)).map(\.account) == Array(accounts[64...]))
    }

    @Test mutating func `guardians that could not help are refused`() {
        let all = World.friends.map(\.address)
        let wrong = [
            Guardians(accounts: [all[0]], needed: 1, delay: World.day),
            Guardians(accounts: [all[1], all[0]], needed: 2, delay: World.day),
            Guardians(accounts: [all[0], all[0]], needed: 2, delay: World.day),
            Guardians(accounts: all, needed: 5, delay: World.day),
            Guardians(accounts: all, needed: 3, delay: 999),
            Guardians(accounts: all, needed: 3, delay: 30 * World.day + 1),
            Guardians(
                accounts: [all[0], ModuleAccounts.treasury].sorted(), needed: 2, delay: 1_000),
            Guardians(
                accounts: [all[0], ModuleAccounts.deposits].sorted(), needed: 2, delay: 1_000),
        ]
        for guardians in wrong {
            let change = AccountAction.setAuthority(Custody(world.signers, guardians: guardians))
            #expect(world.act(change) == .failed("account.guardians"), "\(guardians)")
        }
        #expect(!Guardians.delays(on: .test).contains(World.day - 1))
    }

    @Test mutating func `a guardian that became a contract keeps no other from helping`() {
        world = .guarded
        let contract = Account(sequence: 0, authority: .module(ContractRecord.moduleID))
        world.chain.edit { $0.write(.account(World.guardians.accounts[2]), contract) }
        world.agree(on: World.laptop)
        world.act(.setAuthority(Custody(SignerSet(World.laptop), guardians: World.guardians)))
        #expect(world.signers == SignerSet(World.laptop))
    }

    @Test mutating func `a key of P-256 is a point, and stands once`() {
        let twin = World.key("passkey:" + World.card.bytes.hex)
        let twice = World.signers(World.card, twin, threshold: 2)
        #expect(world.act(.setAuthority(Custody(twice))) == .refused("account.signers"))
        let none = World.key("p256:02" + String(repeating: "0", count: 63) + "1")
        let signers = World.signers(World.first, none)
        #expect(world.act(.setAuthority(Custody(signers))) == .failed("account.signers"))
    }

    @Test mutating func `another account pays for one that a thief has emptied`() {
        world = .guarded
        world.chain.edit { $0.remove(.balance(World.account, .native)) }
        var stop = world.transaction([.account(.stop)])
        #expect(world.send(stop, by: [World.first]) == .refused("fee.cannot_pay"))
        stop.feePayer = World.payer.address
        #expect(world.send(stop, by: [World.first, .ed25519(World.payer.key)]) == .ok)
    }

    @Test func `version 1 takes no other key than Ed25519`() {
        let chain = TestChain(TestChain.genesis(revision: .one))
        let signed = World.signed(chain.transfer(), by: [World.card])
        #expect(throws: Rejection.needsRevision(.two)) {
            try Ledger.admit(
                signed, at: Height(1), time: chain.genesis.time, over: chain.state,
                rules: chain.rules)
        }
    }

    @Test(arguments: [(2_000_000, true), (2_000_001, false)] as [(UInt64, Bool)])
    mutating func `a lane lives for two million blocks`(blocks: UInt64, isTaken: Bool) {
        var stop = world.transaction([.account(.stop)], lane: 1)
        stop.validUntil = Height(1 + blocks)
        let outcome = world.send(stop, by: [World.first])
        #expect(outcome == (isTaken ? .ok : .refused("tx.validity_too_long")))
    }

    @Test mutating func `a dry run counts the gas of the dearest signatures that it can take`()
        throws
    {
        world.act(.setAuthority(Custody(council)))
        // With so many actions the work counts, and not the room that the bytes take.
        let stop = world.transaction(Array(repeating: .account(.stop), count: 10))
        func gas(_ keys: [AccountKey]) throws -> UInt64 {
            try Ledger.simulate(
                World.signed(stop, by: keys), context: world.context(after: 1),
                over: world.chain.state
            ).receipt.gasUsed
        }
        #expect(try gas([]) == gas([World.laptop, World.card]))
        #expect(try gas([]) > gas([World.laptop, World.phone].sorted()) + 9_000)
    }

    @Test func `an account of a genesis begins with the keys that it names`() {
        var genesis = TestChain.genesis(revision: .newest)
        let custody = Custody(council, guardians: World.guardians)
        genesis.authorities = [GenesisAuthority(address: World.account, custody: custody)]
        #expect((try? Genesis(decoding: genesis.encoded())) == genesis)
        let chain = TestChain(genesis)
        #expect(Queries.rights(of: World.account, over: chain.state) == Rights(custody))
        #expect(chain.rejection(chain.transfer()) == .wrongSigners(World.account))
        genesis.revision = .one
        #expect(genesis.check().map(\.path).contains("accounts[0].authority"))
    }
}
