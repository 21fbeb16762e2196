import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct ContractGasTests {
    typealias Step = Assembler.Step
    private static let bob = Assembler.Operand.address(TestChain.bob.address)
    private static let gold = Step.host(.createAsset, [.text("gold"), .text("Gold"), 0])

    @Test func `a call costs 8,000, a quarter of its image, and what it runs`() throws {
        var world = try ContractWorld()
        // The text is `li a7, 1; ecall`, and the image has 1,000 bytes.
        let image = Assembler.image(text: [0x0010_0893, 0x73]) + repeatElement(0, count: 984)
        let contract = world.nextAddress()
        try world.send(.store(image), .create(image))
        #expect(world.query(contract).gas == 8_000 + 250 + 64 + 200)
    }

    /// A deposit changes two more records: the balances of the sender and of the ledger.
    @Test(
        arguments: [
            (.input, [.buffer, 3], 0, 0), (.facts, [.buffer], 500, 0),
            (.result, [.buffer, 3], 0, 0), (.read, [0, 0, 0, 0, 0], 3_000, 0),
            (.write, [0, 0, 0, .buffer, 9], 3_000, 4), (.remove, [0, 0, 0], 3_000, 0),
            (.balance, [bob, 0], 3_000, 0), (.pay, [bob, 1, 1], 10_000, 5),
            (.createAsset, [.pointer([0x61, 0x61]), 2, .buffer, 1, 0], 20_000, 5),
            (.mint, [bob, 1, 1], 10_000, 5), (.burn, [1, 1], 10_000, 2), (.seal, [1], 3_000, 1),
            (.emit, [.buffer, 2, .buffer, 5], 1_070, 0),
        ] as [(Assembler.Name, [Assembler.Operand], UInt64, UInt64)])
    func `a host call costs 200, its price and its records, besides the bytes that it writes`(
        name: Assembler.Name, operands: [Assembler.Operand], price: UInt64, records: UInt64
    ) throws {
        var world = try ContractWorld()
        let mint = Step.host(.mint, [.address(world.nextAddress()), 1, 9])
        let contract = try world.deploy([
            "a": [], "b": [.host(name, operands)], "init": [Self.gold, mint],
        ])
        let base = perform(.call(contract, "a"), in: world).state.workGas
        let run = perform(.call(contract, "b"), in: world)
        // The program passes one method, loads each operand, and needs three words for the call.
        let instructions = 112 + 64 * UInt64(operands.count) + 96
        #expect(run.failure == nil)
        #expect(run.state.workGas - base - instructions == 200 + price + 16_000 * records)
    }

    @Test func `a call pays for the change of a record once, and for each record`() throws {
        var world = try ContractWorld()
        let other = Step.host(.write, [0, .text("l"), .buffer, 9])
        let contract = try world.deploy(["a": [.store(9), .store(9)], "b": [.store(9), other]])
        let (same, two) = (world.query(contract, "a").gas, world.query(contract, "b").gas)
        // The second method passes the first, and its second entry changes the usage again.
        #expect((16_000...17_200).contains(two - same))
    }

    @Test func `a result costs 10 a byte`() throws {
        var world = try ContractWorld()
        #expect(try world.run(.tell(4_000)).gasUsed - world.run(.tell(3_000)).gasUsed == 10_000)
    }

    @Test func `too little gas at any point fails the call and keeps nothing`() throws {
        var start = try ContractWorld()
        let inner = try start.deploy([
            "go": [.store(3), .host(.emit, [.text("e"), 0, 0]), .tell()]
        ])
        let own = Assembler.Operand.address(start.nextAddress())
        let steps: [Step] = [
            .host(.facts, [.buffer]), .store(9), .host(.read, [0, .text("k"), .buffer, 9]),
            .call(inner, paying: [.native(1)]), .host(.result, [.buffer, 8]), Self.gold,
            .host(.mint, [own, 1, 5]), .host(.pay, [Self.bob, 1, 1]), .host(.burn, [1, 4]),
            .host(.seal, [1]), .host(.balance, [own, 0]), .host(.remove, [0, .text("k")]), .tell(),
        ]
        let call = Action.call(try start.deploy(["go": steps]), paying: [.native(9)])
        let needed = perform(call, in: start).state.spentGas
        var world = start
        let fixed = try world.send(call).gasUsed - needed
        // What a failed run has spent is the next point at which the ledger asks for gas.
        var (gas, points): (UInt64, Int) = (0, 0)
        while gas < needed {
            world = start
            if world.chain.rejection(
                world.transaction([call], gas: fixed + gas),
                by: [TestChain.alice, ContractWorld.payer]) == nil
            {
                let receipt = try world.send(call, gas: fixed + gas)
                #expect(receipt.verdict == Rejection.outOfGas(limit: 0).code)
                #expect(receipt.gasUsed == fixed + gas)
                points += 1
            }
            let spent = perform(call, gas: gas, in: start).state.spentGas
            try #require(spent > gas)
            // The processor does not tell how much it lacked.
            gas = spent == gas + 1 ? gas + 160 : spent
        }
        #expect(points > 50)
        #expect(try start.send(call, gas: fixed + needed - 1).status != .ok)
        #expect(try start.send(call, gas: fixed + needed).status == .ok)
    }

    @Test(arguments: [
        Step.spin, .host(.input, [0, 0]), .store(4_096), .host(.remove, [0, 0, 0]), gold,
    ])
    func `a loop without end uses all its gas and little more`(step: Step) throws {
        var world = try ContractWorld()
        let call = Action.call(try world.deploy(["go": [.repeating(.max, [step])]]))
        let run = perform(call, gas: 500_000, in: world)
        #expect(run.failure == .outOfGas(limit: 500_000))
        #expect(run.state.spentGas < 600_000)
        #expect(try world.send(call, gas: 500_000).gasUsed == 500_000)
    }

    @Test(arguments: [Step.trap, .refuse, .host(.unknown, [])])
    func `a call that fails pays for what it ran`(end: Step) throws {
        var world = try ContractWorld()
        let long = try world.run(.repeating(20_000, []), end).gasUsed
        #expect(try long - world.run(.repeating(10_000, []), end).gasUsed == 1_120_000)
    }

    private func perform(
        _ action: Action, gas: UInt64 = 1_000_000, in world: ContractWorld
    ) -> (state: State, failure: Rejection?) {
        var state = world.state
        let block = world.chain.context.placed(over: world.chain.state)
        let context = ActionContext(
            sender: TestChain.alice.address, block: block, rules: world.chain.rules)
        state.beginBudget(gas, limit: gas)
        do {
            try Actions.perform(action, context, in: &state)
            return (state, nil)
        } catch {
            return (state, error)
        }
    }
}
