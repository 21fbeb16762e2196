import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct StorageDepositsTests {
    private var world: ContractWorld
    private let contract: Address
    private let bob = TestChain.bob
    private let carol = TestChain.carol
    private let fortune = TestChain.fortune.value

    /// The contract's one entry counts 100 bytes after `go`, and 43 after `shrink`.
    init() throws {
        world = try ContractWorld()
        let remove = Assembler.Step.host(.remove, [0, .text("k")])
        contract = try world.deploy([
            "go": [.store(59)], "shrink": [.store(2)], "remove": [remove],
            "both": [.store(4_096), remove],
            "pay": [.host(.pay, [.address(TestChain.carol.address), 1, 5])],
        ])
    }

    @Test mutating func `the outermost caller deposits, in one transfer and within the limit`()
        throws
    {
        let outer = try world.deploy(["go": [.store(9), .call(contract)]])
        let short = try world.send(.call(outer, depositMax: 14_999), by: bob)
        #expect(short.status == .failed(contract: .deposit(needed: 15_000, limit: Amount(14_999))))
        let receipt = try world.send(.call(outer, depositMax: 15_000), by: bob)
        let transfer = Event.transferred(
            from: bob.address, to: Address(module: 8), asset: .native, amount: Amount(15_000))
        #expect(receipt.events.dropLast() == [transfer])
        #expect(Queries.contract(contract, over: world.chain.state)?.usage.bytes == 100)
    }

    @Test(
        arguments: [([1], 3_999), ([1_000, 2_000], 1_000), ([1, 3_999], 0), ([1, 9_000], 0)]
            as [([UInt64], UInt64)])
    mutating func `the caller fills up a balance that a contract begins too small`(
        payments: [UInt64], gap: UInt64
    ) throws {
        let empty = TestChain.nobody.address
        let steps = payments.map { Assembler.Step.host(.pay, [.address(empty), 0, .number($0)]) }
        let payer = try world.deploy(["go": steps], paying: [.native(10_000)])
        if gap > 0 {
            let short = try world.send(.call(payer, depositMax: gap - 1), by: bob)
            let refusal = ContractRejection.deposit(needed: UInt128(gap), limit: Amount(gap - 1))
            #expect(short.status == .failed(contract: refusal))
        }
        #expect(try world.send(.call(payer, depositMax: gap), by: bob).status == .ok)
        #expect(world.balance(empty) == payments.reduce(gap, +))
        #expect(world.balance(bob.address) == fortune - gap)
    }

    @Test mutating func `a caller without tokens stores only what the same call frees`() throws {
        #expect(
            try world.send(.call(contract), by: TestChain.nobody).verdict
                == "bank.insufficient_funds")
        #expect(
            try world.send(.call(contract, "both", depositMax: 0), by: TestChain.nobody).verdict
                == "ok")
    }

    @Test(arguments: [0, 7, 1_000_000_000] as [UInt64])
    mutating func `the caller who frees gets what was deposited, whatever the price`(price: UInt64)
        throws
    {
        try world.send(.call(contract, "shrink"), by: bob)
        try world.setByteDeposit(price)
        try world.send(.call(contract), by: bob)
        let held = 4_300 + 57 * price
        #expect(world.balance(bob.address) == fortune - held)
        try world.send(.call(contract, "shrink"), by: carol)
        #expect(world.balance(carol.address) == fortune + held * 57 / 100)
        try world.send(.call(contract, "remove"), by: carol)
        #expect(world.balance(carol.address) == fortune + held)
        #expect(!world.state.contains(.contracts(.usage(contract))))
    }

    @Test mutating func `the caller deposits for a balance that a contract begins`() throws {
        try world.send(.createToken(), .call(contract, "remove", paying: [.token(1, 10)]))
        #expect(
            try world.send(.call(contract, "pay", depositMax: 0), by: bob).verdict
                == "contract.deposit")
        try world.send(.call(contract, "pay"), by: bob)
        #expect(world.balance(bob.address) == fortune - ContractWorld.balanceDeposit)
        // The second payment ends the contract's own balance.
        try world.send(.call(contract, "pay"), by: bob)
        #expect(world.balance(bob.address) == fortune)
    }

    @Test mutating func `the invariants find an entry that the usage does not count`() throws {
        let key = StateKey.contracts(.storage(contract, table: 255, key: []))
        world.chain.edit { $0.write(key, StorageEntry(deposit: .zero, value: [])) }
        #expect(Invariants.violations(over: world.chain.state) == [.usage(contract)])
    }

    @Test mutating func `the invariants find deposits that the account does not cover`() throws {
        try world.send(.call(contract), .createToken())
        let owed = 10_000 + 25_600 + ContractWorld.balanceDeposit
        let taken = Amount(world.balance(ModuleAccounts.deposits) - owed + 1)
        world.chain.edit {
            try? $0.move(taken, from: ModuleAccounts.deposits, to: TestChain.bob.address)
        }
        #expect(
            Invariants.violations(over: world.chain.state) == [
                .balanceDeposits(balance: owed - 1, owed: UInt128(owed))
            ])
    }

    @Test mutating func `the invariants find a token whose supply no account holds`() throws {
        try world.send(.createToken())
        world.chain.edit { $0.remove(.balance(TestChain.alice.address, AssetID(1))) }
        #expect(
            Invariants.violations(over: world.chain.state) == [
                .supply(asset: AssetID(1), recorded: 1_000, sum: 0)
            ])
    }
}
