import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct ContractsTests {
    private var world: ContractWorld
    private let alice = TestChain.alice
    private let bob = TestChain.bob
    private static let empty = Assembler.image([:])
    private static let somewhere = TestChain.nobody.address

    init() throws {
        world = try ContractWorld()
    }

    @Test mutating func `the treasury is paid once for an image of the largest size`() throws {
        let image = Assembler.image(text: Array(repeating: 0x13, count: 15_358))
        let code = Digest(.code, image)
        #expect(
            try world.send(.store(image)).events == [
                .transferred(
                    from: alice.address, to: ModuleAccounts.treasury, asset: .native,
                    amount: Amount(6_144_000)),
                .contract(.stored(code: code, by: alice.address)),
            ])
        let again = try world.send(.store(image), by: bob)
        #expect(again.status == .ok && again.events == [])
        #expect(Queries.image(code, over: world.chain.state) == image)
        #expect(
            try world.send(.store(image + [0])).status
                == .failed(contract: .image(problem: "size", offset: 61_440)))
    }

    @Test mutating func `an image that jumps into its data is refused and makes no contract`()
        throws
    {
        let image = Assembler.image(text: [0x0040_006F]) + [0x73, 0, 0, 0]
        #expect(
            try world.send(.store(image)).status
                == .failed(contract: .image(problem: "jump", offset: 8)))
        #expect(try world.send(.create(image)).verdict == "contract.unknown_code")
    }

    @Test mutating func `an address follows from creator, lane, sequence and action`() throws {
        var transaction = world.transaction([
            .store(Self.empty), .create(Self.empty), .create(Self.empty),
        ])
        transaction.lane = 3
        #expect(try world.send(transaction, by: alice).status == .ok)
        let expected = [1, 2].map {
            Address(creator: alice.address, lane: 3, sequence: 0, actionIndex: $0)
        }
        #expect(Set(contracts(of: Self.empty)) == Set(expected))
        // A lane that the chain has forgotten begins at 0 again.
        world.chain.edit { $0.remove(.lanes(TestChain.alice.address)) }
        #expect(
            try world.send(transaction, by: alice).status == .failed(contract: .exists(expected[0]))
        )
    }

    @Test mutating func `under version 6, a transfer runs no code and blocks no creation`() throws {
        world = try ContractWorld(revision: .six)
        let transfer = Action.transfer(
            to: world.nextAddress(), asset: .native, amount: Amount(5_000))
        try world.send(transfer, by: bob)
        let contract = try world.deploy(["": [.trap], "go": [.trap]])
        #expect(try world.send(transfer).events.count == 1)
        #expect(world.balance(contract) == 10_000)
    }

    @Test mutating func `not even the keeper signs for a contract`() throws {
        let contract = try world.deploy([:], keeper: alice.address, paying: [.native(1_000_000)])
        var spending = world.chain.transfer()
        spending.sender = contract
        var paying = world.chain.transfer(sequence: 1)
        paying.feePayer = contract
        #expect(world.chain.rejection(spending)?.code == "tx.module_cannot_sign")
        #expect(world.chain.rejection(paying)?.code == "tx.module_cannot_sign")
    }

    @Test mutating func `a migration runs the new code over the old storage`() throws {
        let old: ContractWorld.Methods = ["init": [.store(5)]]
        let contract = try world.deploy(old, keeper: bob.address)
        let new = Assembler.image([
            "init": [.trap],
            "migrate": [
                .host(.input, [.buffer, 9]), .host(.read, [0, .text("k"), 0, 0]), .tell(9),
            ],
        ])
        let guarded = Action.call(contract, code: Digest(.code, Assembler.image(old)))
        #expect(try world.send(.store(new), guarded).verdict == "ok")
        #expect(try world.send(.migrate(contract, to: new)).verdict == "contract.not_keeper")
        let receipt = try world.send(.migrate(contract, to: new), by: bob)
        #expect(receipt.callResult == Assembler.bytes(5) + "\u{7}migrate\u{7}".utf8)
        #expect(contracts(of: new) == [contract])
        #expect(contracts(of: Assembler.image(old)) == [])
        #expect(try world.send(guarded).verdict == "contract.code_changed")
    }

    @Test mutating func `a migration that fails, or names the same code, leaves the code`() throws {
        let contract = try world.deploy([:], keeper: alice.address)
        let new = Assembler.image(["migrate": [.refuse]])
        #expect(try world.send(.migrate(contract, to: new)).verdict == "contract.unknown_code")
        #expect(
            try world.send(.store(new), .migrate(contract, to: new)).verdict == "contract.refused")
        #expect(try world.send(.migrate(contract, to: Self.empty)).verdict == "ok")
        #expect(contracts(of: Self.empty) == [contract])
    }

    @Test mutating func `a keeper hands a contract on, or gives it up for good`() throws {
        let contract = try world.deploy([:], keeper: alice.address)
        let toBob = Action.contract(.setKeeper(contract, bob.address))
        #expect(try world.send(toBob, by: bob).verdict == "contract.not_keeper")
        #expect(try world.send(toBob).verdict == "ok")
        #expect(try world.send(toBob).verdict == "contract.not_keeper")
        #expect(try world.send(.contract(.setKeeper(contract, nil)), by: bob).verdict == "ok")
        #expect(try world.send(toBob, by: bob).verdict == "contract.not_keeper")
        #expect(
            try world.send(.migrate(contract, to: Self.empty), by: bob).verdict
                == "contract.not_keeper")
    }

    private static func submit(_ decision: Decision) -> Action {
        .submitProposal(
            ProposalDraft(
                title: "A", body: "", decisions: [decision], conditions: [],
                deposit: Amount(1_000_000_000)))
    }

    @Test(
        arguments: [
            .store(empty), .call(somewhere), .createToken(),
            submit(.contract(.setKeeper(somewhere, nil))), submit(.resumeContract(somewhere)),
            submit(.pauseContract(somewhere, duration: 1)), submit(.resume(.contracts)),
            submit(.pause(ModulePause(module: .contracts, duration: 1))),
        ] as [Action])
    func `no block of version 1 holds what its nodes cannot decode`(action: Action) throws {
        let old = try ContractWorld(revision: .one)
        let signers = [alice, ContractWorld.payer]
        #expect(old.chain.rejection(old.transaction([action]), by: signers) == .needsRevision(.two))
        #expect(world.chain.rejection(world.transaction([action]), by: signers) == nil)
    }

    @Test mutating func `version 1 does not know the price of a byte`() throws {
        var old = try ContractWorld(revision: .one)
        let change = Self.submit(.set("contracts.byteDeposit", 150))
        #expect(try old.send(change).verdict == "gov.unknown_parameter")
        #expect(try world.send(change).verdict == "ok")
    }

    private func contracts(of image: [UInt8]) -> [Address] {
        Queries.contracts(of: Digest(.code, image), after: nil, limit: 9, over: world.chain.state)
            .map(\.address)
    }
}
