import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// What revision two asks of validators and of those who delegate to them.
@Suite struct StakeRevisionTests {
    private static let alice = TestChain.alice
    private static let bob = TestChain.bob

    private func chain(_ revision: Revision = .newest) -> TestChain {
        TestChain(TestChain.genesis(revision: revision))
    }

    @discardableResult
    private func send(
        _ action: StakingAction, by person: Person = alice, on chain: inout TestChain
    ) throws -> String {
        var transaction = chain.transfer(
            from: person, sequence: Queries.account(person.address, over: chain.state).sequence)
        transaction.actions = [.staking(action)]
        transaction.gasLimit = 2_000_000
        transaction.maxFee = Amount(2_000_000)
        let execution = try chain.append([chain.signed(transaction, by: [person])])
        #expect(Invariants.violations(over: chain.state).isEmpty)
        return execution.receipts[0].status.code
    }

    private func create(
        _ number: UInt8, _ moniker: String, endpoint: String = "", by person: Person = alice,
        bond: UInt64 = 100_000_000, on chain: inout TestChain
    ) throws -> String {
        let key = SigningKey(seed: [UInt8](repeating: number, count: 32))
        return try send(
            .createValidator(
                ValidatorDraft(
                    consensusKey: ProvenKey(
                        key, chainID: chain.genesis.chainID, operatorAddress: person.address),
                    profile: ValidatorProfile(
                        networkKey: Person(number + 1).key, endpoint: endpoint, moniker: moniker),
                    commission: 0, selfBond: Amount(bond))), by: person, on: &chain)
    }

    private func profile(_ moniker: String, of person: Person, on chain: TestChain) throws
        -> ValidatorEdit
    {
        let record = try #require(Queries.validator(operator: person.address, over: chain.state))
        var profile = record.profile
        profile.moniker = moniker
        return ValidatorEdit(profile: profile, commission: nil)
    }

    // MARK: Names

    @Test func `a name is one validator's, from genesis on`() throws {
        var chain = chain()
        #expect(try create(150, "first", on: &chain) == "staking.moniker_taken")
        #expect(try create(150, "second", on: &chain) == "ok")
        #expect(try create(160, "second", by: Self.bob, on: &chain) == "staking.moniker_taken")
        #expect(try create(160, "third", by: Self.bob, on: &chain) == "ok")
        let taken = StakingAction.editValidator(try profile("second", of: Self.bob, on: chain))
        #expect(try send(taken, by: Self.bob, on: &chain) == "staking.moniker_taken")
        // A name that is given up is free.
        let other = StakingAction.editValidator(try profile("other", of: Self.alice, on: chain))
        #expect(try send(other, on: &chain) == "ok")
        #expect(try send(taken, by: Self.bob, on: &chain) == "ok")
        let back = StakingAction.editValidator(try profile("second", of: Self.alice, on: chain))
        #expect(try send(back, on: &chain) == "staking.moniker_taken")
    }

    @Test func `a chain of revision one lets two validators have one name`() throws {
        var chain = chain(.one)
        #expect(try create(150, "first", on: &chain) == "ok")
    }

    @Test func `names that two had before the upgrade stay, and nobody else gets them`() throws {
        var chain = chain(.one)
        #expect(try create(150, "first", on: &chain) == "ok")
        let version = ProtocolVersion(number: 2, hash: Revision.two.version, since: .zero)
        chain.edit { $0.write(.upgrades(.version), version) }
        #expect(try create(160, "first", by: Self.bob, on: &chain) == "staking.moniker_taken")
        let holder: Address? = State(over: chain.state).read(
            .staking(.operatorOfMoniker("first")))
        #expect(holder == chain.genesis.validators[0].operatorAddress)
        // Who keeps its name may change the rest.
        var profile = try #require(profile("first", of: Self.alice, on: chain).profile)
        profile.website = "https://example.org"
        #expect(
            try send(
                .editValidator(ValidatorEdit(profile: profile, commission: nil)), on: &chain)
                == "ok")
    }

    // MARK: Endpoints

    @Test(arguments: ["http://host:1", "::1", "::1:26656", "host", "1.2.3:9", "[::1]", "-a:1"])
    func `an endpoint that no peer can dial is refused`(_ endpoint: String) throws {
        var chain = chain()
        #expect(try create(150, "new", endpoint: endpoint, on: &chain) == "staking.invalid_field")
    }

    @Test(arguments: ["", "host:1", "a.example.org:26656", "10.0.0.1:80", "[2001:db8::1]:26656"])
    func `an endpoint that a peer can dial is taken`(_ endpoint: String) throws {
        var chain = chain()
        #expect(try create(150, "new", endpoint: endpoint, on: &chain) == "ok")
    }

    // MARK: Backing

    @Test func `nobody delegates more than the operator's own stake makes count`() throws {
        var chain = chain()
        let address = Self.alice.address
        #expect(try create(150, "new", on: &chain) == "ok")
        func delegate(_ amount: UInt64) -> StakingAction {
            .delegate(validator: address, amount: Amount(amount))
        }
        // 100 tokens of the operator's let 2,000 count.
        #expect(
            try send(delegate(1_901_000_000), by: Self.bob, on: &chain)
                == "staking.stake_above_backing")
        #expect(try send(delegate(1_900_000_000), by: Self.bob, on: &chain) == "ok")
        #expect(
            try send(delegate(1_000_000), by: Self.bob, on: &chain) == "staking.stake_above_backing"
        )
        // More of the operator's own makes room; less of it is refused as long as it stays.
        #expect(try send(delegate(10_000_000), on: &chain) == "ok")
        #expect(try send(delegate(190_000_000), by: Self.bob, on: &chain) == "ok")
        let exit = StakingAction.undelegate(
            from: .pool(address), amount: .tokens(Amount(5_000_000)))
        #expect(try send(exit, on: &chain) == "staking.stake_above_backing")
        #expect(try send(.leave, on: &chain) == "ok")
    }

    @Test func `stake that moves or comes back is counted like any other`() throws {
        var chain = chain()
        let first = chain.genesis.validators[0].operatorAddress
        let address = Self.alice.address
        #expect(try create(150, "new", on: &chain) == "ok")
        let stake = StakingAction.delegate(validator: first, amount: Amount(3_000_000_000))
        #expect(try send(stake, by: Self.bob, on: &chain) == "ok")
        func move(_ amount: UInt64) -> StakingAction {
            .redelegate(
                from: .pool(first), to: address, amount: .tokens(Amount(amount)))
        }
        #expect(
            try send(move(1_901_000_000), by: Self.bob, on: &chain) == "staking.stake_above_backing"
        )
        #expect(try send(move(1_900_000_000), by: Self.bob, on: &chain) == "ok")
    }
}
