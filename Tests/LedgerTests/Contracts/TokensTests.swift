import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct TokensTests {
    private var world: ContractWorld
    private let alice = TestChain.alice
    private let bob = TestChain.bob
    private let gold = AssetID(1)

    init() throws {
        world = try ContractWorld()
    }

    @Test mutating func `a token is found with its number alone, so none imitates another`() throws
    {
        try world.send(.createToken(), .createToken(), .createToken("alt"))
        let symbols = ["gold", "gold-1", "gold-2", "gold-3", "gold-01", "alt", "alt-3", "alt-0"]
        let found = symbols.map { Queries.asset(symbol: $0, over: world.chain.state)?.id.value }
        #expect(found == [nil, 1, 2, nil, nil, 0, 3, nil])
    }

    @Test(
        arguments: [
            ("gold", 0, "gov.asset_empty"), ("gold", 1 << 63 - 1, "ok"),
            ("gold", 1 << 63, "gov.supply_overflow"),
            ("g", 1, "gov.asset_symbol"), ("Gold", 1, "gov.asset_symbol"),
            ("g\u{43E}ld", 1, "gov.asset_symbol"),
        ] as [(String, UInt64, String)])
    mutating func `a token keeps the rules of assets`(
        symbol: String, supply: UInt64, verdict: String
    ) throws {
        #expect(try world.send(.createToken(symbol, supply: supply)).verdict == verdict)
    }

    @Test mutating func `the minter alone mints and names the next minter`() throws {
        let mint = Action.token(.mint(gold, Amount(5), to: bob.address))
        try world.send(.createToken(minter: bob.address))
        #expect(try world.send(mint).verdict == "asset.not_minter")
        #expect(
            try world.send(.token(.setMinter(gold, alice.address))).verdict == "asset.not_minter")
        #expect(
            try world.send(.token(.mint(gold, Amount(.max), to: bob.address)), by: bob).verdict
                == "gov.supply_overflow")
        try world.send(mint, .token(.setMinter(gold, alice.address)), by: bob)
        #expect(try world.send(mint, by: bob).verdict == "asset.not_minter")
        try world.send(mint, .token(.setMinter(gold, nil)))
        #expect(try world.send(mint).verdict == "asset.not_minter")
        #expect(world.balance(bob.address, 1) == 10)
    }

    @Test mutating func `the holder who burns the last unit gets the deposit`() throws {
        let before = world.balance(alice.address)
        let deposits = 25_600 + ContractWorld.balanceDeposit
        try world.send(.createToken(), .transfer(to: bob.address, asset: gold, amount: Amount(1)))
        try world.setByteDeposit(999)
        try world.send(.token(.burn(gold, Amount(999))))
        #expect(world.balance(alice.address) == before - deposits)
        #expect(
            try world.send(.token(.burn(gold, Amount(2))), by: bob).verdict
                == "bank.insufficient_funds")
        #expect(
            try world.send(.token(.burn(gold, Amount(1))), by: bob).events.contains(
                .token(.closed(gold))))
        #expect(world.balance(bob.address) == TestChain.fortune.value + deposits)
    }

    @Test mutating func `a token without supply lasts until it is sealed, its number for ever`()
        throws
    {
        try world.send(.createToken(minter: alice.address), .token(.burn(gold, Amount(1_000))))
        #expect(world.balance(ModuleAccounts.deposits) == 25_600)
        try world.send(.token(.setMinter(gold, nil)))
        #expect(world.balance(ModuleAccounts.deposits) == 0)
        try world.send(.createToken())
        #expect(Queries.assetView(gold, over: world.chain.state) == nil)
        #expect(world.balance(alice.address, 2) == 1_000)
    }

    @Test mutating func `a pause of assets stops tokens`() throws {
        world.pause(.assets)
        let paused = Rejection.pause(.paused(.assets, until: Timestamp(.max)))
        #expect(try world.send(.createToken()).verdict == paused.code)
    }
}
