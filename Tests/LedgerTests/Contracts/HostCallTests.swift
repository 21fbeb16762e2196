import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct HostCallTests {
    typealias Step = Assembler.Step
    private static let alice = TestChain.alice.address
    private static let bob = TestChain.bob.address
    private static let letters = Assembler.Operand.pointer(Array(repeating: 0x61, count: 300))
    private static let gold = Step.host(.createAsset, [.text("gold"), .text("Gold"), 0])

    /// Each row has one operand at its limit, which `extra` raises.
    private static func sized(_ extra: UInt64) -> [Step] {
        func most(_ limit: UInt64) -> Assembler.Operand { .number(limit + extra) }
        return [
            .host(.finish, [.buffer, most(4_096)]),
            .host(.read, [most(255), 0, 0, 0, 0]), .host(.read, [0, .buffer, most(128), 0, 0]),
            .host(.write, [most(255), 0, 0, 0, 0]), .host(.write, [0, .buffer, most(128), 0, 0]),
            .host(.write, [0, 0, 0, .buffer, most(4_096)]),
            .host(.remove, [most(255), 0, 0]), .host(.remove, [0, .buffer, most(128)]),
            .host(.createAsset, [letters, most(12), letters, 1, 0]),
            .host(.createAsset, [letters, 2, letters, most(64), 0]),
            .host(.emit, [letters, most(32), 0, 0]),
            .host(.emit, [letters, 1, .buffer, most(1_024)]),
        ]
    }

    @Test(arguments: sized(0).indices)
    func `a size at its limit is taken and one above stops the program`(row: Int) throws {
        var world = try ContractWorld()
        #expect(try world.run(Self.sized(0)[row]).verdict == "ok")
        #expect(try world.run(Self.sized(1)[row]).verdict == "contract.stopped host")
        #expect(try world.run(Self.sized(1 << 63)[row]).verdict == "contract.stopped host")
    }

    @Test(arguments: [0, 0x1_0000, 0x1_FFFF, 0x2_FFFF, UInt64.max])
    func `every pointer must have all its bytes in memory`(address: UInt64) throws {
        let (bad, go) = (Assembler.Operand.number(address), Assembler.Operand.text("\u{2}go"))
        let calls: [(Assembler.Name, [Assembler.Operand])] = [
            (.input, [bad, 2]), (.finish, [bad, 2]), (.refuse, [bad, 2]), (.facts, [bad]),
            (.read, [0, bad, 2, 0, 0]), (.read, [0, 0, 0, bad, 2]), (.write, [0, bad, 2, 0, 0]),
            (.write, [0, 0, 0, bad, 2]), (.remove, [0, bad, 2]), (.balance, [bad, 0]),
            (.pay, [bad, 0, 1]), (.call, [bad, go, 0, 0]), (.call, [.buffer, bad, 2, 0, 0]),
            (.call, [.buffer, go, bad, 1]), (.result, [bad, 2]), (.mint, [bad, 1, 1]),
            (.createAsset, [bad, 2, go, 0]), (.createAsset, [go, bad, 2, 0]),
            (.emit, [bad, 2, 0, 0]), (.emit, [go, bad, 2]), (.input, [.buffer, .number(.max)]),
        ]
        let start = try ContractWorld()
        for (name, operands) in calls {
            var world = start
            let receipt = try world.run(.host(name, operands))
            #expect(receipt.verdict == "contract.stopped memory", "\(name) \(operands)")
        }
    }

    @Test(arguments: [0, 2, 6])
    func `input copies what there is room for and tells the whole length`(room: Int) throws {
        var world = try ContractWorld()
        let input = Step.host(.input, [room == 0 ? 0 : .buffer, .number(UInt64(room))])
        let contract = try world.deploy(["go": [input, .tell(6)]])
        let copied: [UInt8] =
            Array("\u{2}go\u{9}\0\0".utf8.prefix(room)) + repeatElement(0, count: 6 - room)
        #expect(
            try world.send(.call(contract, arguments: [9])).callResult == Assembler.bytes(4)
                + copied)
    }

    @Test func `a refusal has at most 256 bytes, and the receipt only printable ones`() throws {
        var world = try ContractWorld()
        let contract = world.nextAddress()
        let rest = String(repeating: "a", count: 249)
        let receipt = try world.run(.host(.refuse, [.text("\u{1B} ~\u{7F}é\n" + rest)]))
        #expect(receipt.status == .failed(contract: .refused(contract, text: "? ~????" + rest)))
        #expect(try world.run(.host(.refuse, [.buffer, 257])).verdict == "contract.stopped host")
    }

    @Test func `facts tell contract, caller, block and payments in 152 bytes`() throws {
        var world = try ContractWorld()
        try world.send(.createToken())
        let contract = try world.deploy(["go": [.host(.facts, [.buffer]), .tell(152)]])
        world.chain.edit { $0.write(.chainClock, ChainClock(stood: 500)) }
        let time = world.chain.context.headerTime.value
        let receipt = try world.send(.call(contract, paying: [.native(5), .token(1, 6)]))
        let numbers = Assembler.bytes(4, time, time - 500, 0, 5, 1, 6, 0, 0, 0, 0)
        let expected: [UInt8] = contract.encoded() + Self.alice.encoded() + numbers
        #expect(receipt.callResult?.suffix(152) == expected[...])
        #expect(try world.run(.host(.facts, [0x2_FF68])).verdict == "ok")
        #expect(try world.run(.host(.facts, [0x2_FF69])).verdict == "contract.stopped memory")
    }

    @Test func `a contract reads what it wrote itself, under that table and key`() throws {
        var world = try ContractWorld()
        let write = Step.host(.write, [0, .text("k"), .range([1, 2, 3])])
        let read = Step.host(.read, [0, .text("k"), .buffer, 2])
        let remove = Step.host(.remove, [0, .text("k")])
        let none = Assembler.bytes(.max)
        #expect(try world.run(write, read, .tell(3)).callResult == Assembler.bytes(3) + [1, 2, 0])
        #expect(try world.run(read, .tell()).callResult == none)
        #expect(
            try world.run(write, .host(.read, [1, .text("k"), 0, 0]), .tell()).callResult == none)
        #expect(try world.run(write, remove, remove, read, .tell()).callResult == none)
        #expect(try world.run(.store(0), read, .tell()).callResult == Assembler.bytes(0))
    }

    @Test func `a balance shows a payment at once, and one to oneself changes nothing`() throws {
        var world = try ContractWorld()
        let own = Assembler.Operand.address(world.nextAddress())
        let receipt = try world.run(
            .host(.pay, [own, 0, 1_000_000]), .host(.pay, [.address(Self.bob), 0, 7]),
            .host(.balance, [own, 0]), .tell())
        #expect(receipt.callResult == Assembler.bytes(999_993))
        #expect(world.balance(Self.bob) == TestChain.fortune.value + 7)
    }

    @Test(
        arguments: [
            (.pay, [.address(bob), 0, 1_000_000], "ok"),
            (.pay, [.address(bob), 0, 1_000_001], "bank.insufficient_funds"),
            (.pay, [.address(bob), 0, 0], "bank.amount_zero"),
            (.pay, [.address(bob), .number(.max), 1], "bank.unknown_asset"),
            (.pay, [.buffer, 0, 4_000], "ok"),
            (.mint, [.address(bob), 2, .number(1 << 63 - 1)], "ok"),
            (.mint, [.address(bob), 2, .number(1 << 63)], "gov.supply_overflow"),
            (.mint, [.address(bob), 2, 0], "bank.amount_zero"),
            (.mint, [.address(bob), 1, 1], "asset.not_minter"),
            (.mint, [.address(bob), 0, 1], "asset.not_minter"),
            (.burn, [0, 1], "asset.burns_native"), (.burn, [1, 1], "bank.insufficient_funds"),
            (.seal, [1], "asset.not_minter"), (.seal, [3], "bank.unknown_asset"),
            (.createAsset, [letters, 2, letters, 1, 9], "ok"),
            (.createAsset, [letters, 2, letters, 1, 10], "gov.asset_decimals"),
            (.createAsset, [letters, 2, letters, 1, 256], "contract.stopped host"),
            (.createAsset, [letters, 2, 0, 0, 0], "gov.asset_name"),
            (.createAsset, [.text("gold-1"), letters, 1, 0], "gov.asset_symbol"),
            (.unknown, [], "contract.stopped host"),
        ] as [(Assembler.Name, [Assembler.Operand], String)])
    func `the state refuses in its own words`(
        name: Assembler.Name, operands: [Assembler.Operand], verdict: String
    ) throws {
        var world = try ContractWorld()
        // Alice mints asset 1, and the contract asset 2.
        try world.send(.createToken(minter: Self.alice))
        #expect(try world.run(Self.gold, .host(name, operands)).verdict == verdict)
    }

    @Test(arguments: ModuleAccounts.all + [ModuleAccounts.deposits])
    func `of the ledger's accounts a contract pays the treasury alone`(account: Address) throws {
        var world = try ContractWorld()
        let verdict =
            account == ModuleAccounts.treasury ? "ok" : Rejection.recipientIsModule(account).code
        #expect(try world.run(.host(.pay, [.address(account), 0, 5_000])).verdict == verdict)
        #expect(
            try world.run(Self.gold, .host(.mint, [.address(account), .answer, 1])).verdict
                == verdict)
    }

    @Test func `a contract mints, burns and seals its asset`() throws {
        var world = try ContractWorld()
        let mint = Step.host(.mint, [.address(world.nextAddress()), 1, 10])
        let contract = try world.deploy([
            "init": [Self.gold, mint, .host(.burn, [1, 3]), .host(.seal, [1])], "go": [mint],
            "burn": [.host(.burn, [1, 7])],
        ])
        #expect(world.balance(contract, 1) == 7)
        #expect(try world.send(.call(contract)).verdict == "asset.not_minter")
        try world.send(.call(contract, "burn"), by: TestChain.bob)
        #expect(Queries.asset(AssetID(1), over: world.chain.state) == nil)
        #expect(
            world.balance(Self.bob) == TestChain.fortune.value + 25_600
                + ContractWorld.balanceDeposit)
    }

    @Test func `an event has its contract, a printable name and its data`() throws {
        var world = try ContractWorld()
        let contract = world.nextAddress()
        let receipt = try world.run(.host(.emit, [.text("a\nb"), .range([0, 255])]))
        #expect(receipt.events.first == .contract(.emitted(contract, name: "a?b", data: [0, 255])))
    }

    @Test func `a transaction fails with its 2,048th event`() throws {
        var world = try ContractWorld()
        let emit = Step.host(.emit, [.text("e"), 0, 0])
        #expect(try world.run(.repeating(2_046, [emit])).events.count == 2_047)
        #expect(try world.run(.repeating(2_047, [emit])).verdict == "contract.events")
        #expect(try world.run(.repeating(.max, [emit])).verdict == "contract.events")
        let half = try world.deploy(["go": [.repeating(1_024, [emit])]])
        #expect(try world.send(.call(half), .call(half)).verdict == "contract.events")
    }

    @Test(arguments: 0..<4 as Range<UInt64>)
    func `host calls with any operands keep the invariants`(seed: UInt64) throws {
        var generator = SeededGenerator(seed: seed)
        let start = try ContractWorld()
        let own = Assembler.Operand.address(start.nextAddress())
        let operands: [Assembler.Operand] = [
            0, 1, 1, 4, own, own, Self.letters, 0x2_FFFF, .number(.max),
        ]
        var verdicts: Set<String> = []
        for number in 0..<48 as Range<UInt32> {
            var world = start
            let chosen = (0..<5).compactMap { _ in operands.randomElement(using: &generator) }
            let step = Step.host(try #require(Assembler.Name(rawValue: number % 16)), chosen)
            verdicts.insert(try world.run(Self.gold, .host(.mint, [own, 1, 4]), step).verdict)
        }
        #expect(verdicts.count >= 4)
    }
}
