import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct CallsTests {
    @Test func `eight contracts may be at work, and nine may not`() throws {
        var world = try ContractWorld()
        var last = try world.deploy([:])
        for _ in 2...8 { last = try world.deploy(["go": [.call(last)]]) }
        #expect(try world.send(.call(last)).verdict == "ok")
        #expect(try world.run(.call(last)).verdict == "contract.too_deep")
    }

    @Test(arguments: [1, 2, 8] as [UInt64])
    func `a contract at work is not called again`(circle: UInt64) throws {
        var world = try ContractWorld()
        let first = world.nextAddress()
        for _ in 1..<circle { _ = try world.deploy(["go": [.call(world.nextAddress(ahead: 1))]]) }
        _ = try world.deploy(["go": [.call(first, "other")]])
        #expect(try world.send(.call(first)).status == .failed(contract: .atWork(first)))
    }

    @Test func `an inner call sees the contract as its caller and hands its result back`() throws {
        var world = try ContractWorld()
        let inner = try world.deploy([
            "go": [.host(.facts, [.buffer]), .host(.finish, [.buffer, 64])]
        ])
        let outer = world.nextAddress()
        let receipt = try world.run(
            .call(inner, paying: [.native(5)]), .host(.result, [.buffer, .answer]), .tell(64))
        let result = Assembler.bytes(64) + inner.encoded() + outer.encoded()
        #expect(
            receipt.events == [
                .transferred(from: outer, to: inner, asset: .native, amount: Amount(5)),
                .contract(
                    .called(outer, caller: TestChain.alice.address, method: "go", result: result)),
            ])
    }

    @Test func `each call begins with fresh memory and without an inner result`() throws {
        var world = try ContractWorld()
        let inner = try world.deploy([
            "fill": [.host(.facts, [.buffer]), .tell(8)],
            "go": [.host(.result, [0, 0]), .tell(8)],
        ])
        let receipt = try world.run(
            .call(inner, "fill"), .call(inner), .host(.result, [.buffer, 16]), .tell(16))
        #expect(receipt.callResult == Assembler.bytes(16, 0, 0))
    }

    @Test(arguments: ["", "init", "migrate", "a b", "é", "init\0"])
    func `neither an account, a contract nor a query calls such a name`(name: String) throws {
        var world = try ContractWorld()
        let contract = try world.deploy([:])
        #expect(try world.send(.call(contract, name)).verdict == "contract.input")
        #expect(try world.run(.call(contract, name)).verdict == "contract.input")
        #expect(world.query(contract, name).result == .failure(.contract(.input)))
    }

    @Test(
        arguments: [
            (32, 33, "ok"), (33, 34, "contract.input"), (2, 2, "contract.input"),
            (1, 0, "contract.input"), (1, 4_096, "ok"), (1, 4_097, "contract.stopped host"),
        ] as [(UInt8, UInt64, String)])
    func `an inner input holds its name and its limit`(
        length: UInt8, count: UInt64, verdict: String
    ) throws {
        var world = try ContractWorld()
        let contract = try world.deploy([:])
        let input = Assembler.Operand.pointer([length] + repeatElement(0x61, count: 40))
        #expect(
            try world.run(.host(.call, [.address(contract), input, .number(count), 0, 0])).verdict
                == verdict)
    }

    @Test(arguments: [(4_093, "ok"), (4_094, "contract.input")])
    func `the name counts towards the limit of the input`(count: Int, verdict: String) throws {
        var world = try ContractWorld()
        let call = Action.call(try world.deploy([:]), arguments: Array(repeating: 0, count: count))
        #expect(try world.send(call).verdict == verdict)
    }

    @Test(
        arguments: [
            ([.native(1), .token(1, 1), .token(2, 1), .token(3, 1)], "ok"),
            ([.native(0)], "contract.payments"), ([.native(1), .native(1)], "contract.payments"),
            ([.token(1, 1), .native(1)], "contract.payments"),
            ([.token(4, 1)], "bank.unknown_asset"),
            ([.native(1), .token(1, .max)], "bank.insufficient_funds"),
        ] as [([AssetBalance], String)])
    func `payments ascend by asset and are covered`(list: [AssetBalance], verdict: String) throws {
        var world = try ContractWorld()
        try world.send(.createToken(), .createToken(), .createToken())
        let inner = try world.deploy([:])
        let outer = try world.deploy(
            ["go": [.call(inner, paying: list)]], paying: (0..<4).map { .token($0, 9) })
        #expect(try world.send(.call(inner, paying: list)).verdict == verdict)
        #expect(try world.send(.call(outer)).verdict == verdict)
        #expect(world.balance(inner) == (verdict == "ok" ? 2 : 0))
    }

    @Test(arguments: [5, 1 << 60, UInt64.max])
    func `more than four payments stop the program`(count: UInt64) throws {
        var world = try ContractWorld()
        let receipt = try world.run(
            .host(.call, [.buffer, .text("\u{2}go"), .buffer, .number(count)]))
        #expect(receipt.verdict == "contract.stopped host")
    }

    @Test(
        arguments: [
            (0xC000_1073, "instruction"), (0x3003, "memory"), (0x67, "jump"), (0x73, "host"),
        ] as [(UInt32, String)])
    func `a stop names the contract, the cause and the place`(word: UInt32, cause: String) throws {
        var world = try ContractWorld()
        // The first word sets a7 to a number that no host call has.
        let (image, contract) = (Assembler.image(text: [0xFFF0_0893, word]), world.nextAddress())
        let receipt = try world.send(.store(image), .create(image))
        #expect(
            receipt.status == .failed(contract: .stopped(contract, cause: cause, place: 0x1_0004)))
    }

    @Test(arguments: [PausableModule.transfers, .assets, .contracts])
    func `under version 6, a pause stops only what contracts do with that module`(
        module: PausableModule
    ) throws {
        var world = try ContractWorld(revision: .six)
        try world.send(.createToken())
        let bob = Assembler.Operand.address(TestChain.bob.address)
        let methods: ContractWorld.Methods = [
            "native": [.host(.pay, [bob, 0, 1])], "token": [.host(.pay, [bob, 1, 1])],
            "burn": [.host(.burn, [1, 1])],
        ]
        let contract = try world.deploy(methods, paying: [.native(9), .token(1, 9)])
        world.pause(module)
        let calls: [(Action, PausableModule?)] = [
            (.call(contract), nil), (.call(contract, "native"), .transfers),
            (.call(contract, paying: [.native(1)]), .transfers),
            (.call(contract, "token"), .assets),
            (.call(contract, paying: [.token(1, 1)]), .assets), (.call(contract, "burn"), .assets),
        ]
        let paused = Rejection.pause(.paused(module, until: Timestamp(.max))).code
        for (call, needed) in calls {
            #expect(
                try world.send(call).verdict
                    == (module == .contracts || module == needed ? paused : "ok"))
        }
    }

    @Test func `a query needs no deposit and ends after 20 million gas`() throws {
        var world = try ContractWorld()
        let read = Assembler.Step.host(.read, [0, .text("k"), 0, 0])
        let contract = try world.deploy(["go": [.store(9), read, .tell()], "spin": [.spin]])
        #expect(world.query(contract).result == .success(Assembler.bytes(9)))
        #expect(
            world.query(contract, "spin") == (.failure(.outOfGas(limit: 20_000_000)), 20_000_000))
        let long = String(repeating: "a", count: 256)
        #expect(world.query(contract, long).result == .failure(.contract(.input)))
        let bob = TestChain.bob.address
        #expect(world.query(bob).result == .failure(.contract(.unknown(bob))))
    }

    @Test func `the pages of a table hold its shortest and its greatest key`() throws {
        var world = try ContractWorld()
        let keys: [[UInt8]] = [[], [0], Array(repeating: 255, count: 128)]
        let writes = keys.map { Assembler.Step.host(.write, [254, .range($0), 0, 0]) }
        let contract = try world.deploy(["init": writes + [.host(.write, [255, 0, 0, 0, 0])]])
        func page(after last: [UInt8]?) -> [[UInt8]] {
            Queries.table(254, of: contract, after: last, limit: 9, over: world.chain.state).map(
                \.key)
        }
        #expect(page(after: nil) == keys)
        #expect(page(after: []) == Array(keys[1...]))
        #expect(page(after: Array(repeating: 255, count: 300)) == [])
    }

    @Test func `an image that does not describe itself has no interface`() {
        func interface(_ steps: Assembler.Step...) -> ContractInterface? {
            Queries.interface(of: Assembler.image(["": steps]))
        }
        #expect(interface(.host(.finish, [.text("\u{2}go\0\0")]))?.methods.map(\.name) == ["go"])
        #expect(interface(.host(.finish, [.text("\u{9}go")])) == nil)
        #expect(interface(.spin) == nil)
        #expect(interface(.host(.createAsset, [.text("gold"), .text("G"), 0]), .trap) == nil)
        #expect(Queries.interface(of: []) == nil)
        #expect(Queries.interface(of: Array(repeating: 0, count: 70_000)) == nil)
    }
}
