import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct ContractDecisionsTests {
    private var world = GovernanceWorld(powers: [90, 10], revision: .newest)
    private var sequence: UInt64 = 0
    private let treasury = ModuleAccounts.treasury
    private static let somewhere = GovernanceWorld.address(50)

    @Test mutating func `the treasury calls, pays and deposits as the dry run showed`() throws {
        let contract = try deploy(["go": [.store(59)]])
        let before = world.treasury
        let id = try world.submit([Self.call(contract, paying: 500, depositMax: 20_000)])
        let changes = world.dryRun(id).changes
        #expect(changes.contains(.balance(contract, asset: .native, from: .zero, to: Amount(500))))
        #expect(changes.contains(.other(part: "contracts", records: 2)))
        #expect(world.balance(contract) == 0)
        #expect(try pass(id) == .executed)
        #expect(world.dryRun(id).changes == changes)
        #expect(world.treasury == before - 10_500)
        #expect(
            world.state.events.contains(
                .contract(.called(contract, caller: treasury, method: "go", result: []))))
        let day = world.now / Milliseconds.day
        #expect(world.state.read(.treasury(.outflow(.native, day: day))) == Amount(20_500))
        #expect(world.isSound)
    }

    @Test mutating func `a proposal creates a contract under its number and calls it`() throws {
        let code = try store([:])
        let contract = Address(creator: treasury, lane: 0, sequence: 1, actionIndex: 0)
        let create = ContractAction.create(
            code: code, keeper: nil, CallTerms(depositMax: Amount(25_600)))
        #expect(
            try pass(world.submit([.contract(create), Self.call(contract, paying: 5)])) == .executed
        )
        #expect(world.balance(contract) == 5)
    }

    @Test(
        arguments: [
            (call(somewhere), .parameter), (call(somewhere, paying: 200_000_000), .constitution),
            (call(somewhere, depositMax: .max), .constitution),
            (migrate(somewhere, .zero), .protocol),
            (.contract(.setKeeper(somewhere, nil)), .protocol),
            (.pauseContract(somewhere, duration: 1), .fast), (.resumeContract(somewhere), .fast),
        ] as [(Decision, Track)])
    func `a decision stands on its row`(decision: Decision, track: Track) throws {
        #expect(
            try Tracks.classify([decision], parameters: world.rules.parameters, in: world.state)
                .track == track)
    }

    @Test mutating func `the chain refuses a proposal that could not be executed`() throws {
        let contract = try deploy(["go": [.store(1)], "refuse": [.refuse], "spin": [.spin]])
        let rows: [([Decision], String?)] = [
            ([.contract(.store(image: Assembler.image([:])))], "gov.action_not_allowed"),
            ([Self.call(Self.somewhere)], "contract.unknown"),
            ([Self.call(contract)], "contract.deposit"),
            ([Self.call(contract, "refuse")], "contract.refused"),
            ([Self.call(contract, "init")], "contract.input"),
            ([Self.call(contract, "spin")], Rejection.outOfGas(limit: 0).code),
            ([Self.call(contract, paying: .max, depositMax: .max)], "gov.treasury_too_small"),
            ([Self.migrate(contract, try store([:]))], "contract.not_keeper"),
            ([.contract(.setKeeper(contract, treasury))], "contract.not_keeper"),
        ]
        for (decisions, code) in rows { #expect(refusal(of: decisions) == code) }
    }

    @Test mutating func `version 6 checks the pause of a contract`() throws {
        world = GovernanceWorld(powers: [90, 10], revision: .six)
        let (contract, week) = (try deploy([:]), 7 * Milliseconds.day)
        let rows: [([Decision], String?)] = [
            ([.pauseContract(contract, duration: week)], nil),
            ([.pauseContract(contract, duration: week + 1)], "gov.pause_duration"),
            ([.pauseContract(Self.somewhere, duration: 1)], "contract.unknown"),
            (
                [.pauseContract(contract, duration: 1), .resumeContract(contract)],
                "gov.contradictory"
            ),
        ]
        for (decisions, code) in rows { #expect(refusal(of: decisions) == code) }
    }

    @Test mutating func `payments and the deposit's limit count against the outflow`() throws {
        let third: UInt64 = 1_000_000_000_000_000
        world = GovernanceWorld(treasury: 3 * third, revision: .newest)
        let contract = try deploy([:])
        #expect(refusal(of: [Self.call(contract, paying: third)]) == nil)
        let more = third + third / 100
        #expect(refusal(of: [Self.call(contract, paying: more)]) == "gov.outflow_limit")
        #expect(refusal(of: [Self.call(contract, depositMax: 2 * third)]) == "gov.outflow_limit")
    }

    @Test mutating func `the calls of a proposal share its gas and its events`() throws {
        let emit = Assembler.Step.host(.emit, [0, 0, 0, 0])
        let contract = try deploy([
            "go": [.repeating(54_000, [])], "emit": [.repeating(512, [emit])],
        ])
        let (slow, loud) = (Self.call(contract), Self.call(contract, "emit"))
        let before = world.state.spentGas
        #expect(refusal(of: [slow, slow]) == Rejection.outOfGas(limit: 0).code)
        #expect((10_000_000...10_100_000).contains(world.state.spentGas - before))
        #expect(refusal(of: [loud, loud]) == "contract.events")
        let ids = [try world.submit([slow, loud]), try world.submit([loud])]
        #expect(try pass(ids[0], ids[1]) == .executed)
        #expect(world.status(ids[1]) == .executed)
    }

    @Test mutating func `a run that fails tells the gas that it used`() throws {
        let call = Self.call(try deploy(["go": [.repeating(54_000, []), .refuse]]))
        var (state, gas) = (world.state, UInt64(0))
        #expect(throws: Rejection.self) {
            try Decisions.perform([call], of: ProposalID(1), at: world.block, gas: &gas, in: &state)
        }
        #expect((6_000_000...6_100_000).contains(gas))
    }

    @Test mutating func `holders mint a token whose minter is the treasury, and no other`() throws {
        for minter in [treasury, world.outsider] {
            let gold = Asset(symbol: "gold", decimals: 0)
            let action = TokenAction.create(name: "Gold", gold, minter: minter, supply: .zero)
            try world.perform(.token(action), by: world.outsider)
        }
        let mints = [AssetID(1), AssetID(2)].map {
            Decision.mint(AssetMint(asset: $0, amount: Amount(5), recipient: world.outsider))
        }
        #expect(refusal(of: [mints[1]]) == "gov.mint_forbidden")
        #expect(try pass(world.submit([mints[0]])) == .executed)
        #expect(world.state.balance(of: world.outsider, asset: AssetID(1)) == Amount(5))
    }

    @Test mutating func `many small payments hide no large one from voters`() throws {
        let spends = (0..<5).map { (part: UInt8) in
            let payments = (0..<16).map { (index: UInt8) in
                TreasuryPayment(
                    recipient: GovernanceWorld.address(100 + 16 * part + index), asset: .native,
                    amount: Amount(part == 4 && index == 15 ? 9_000 : 1))
            }
            return Decision.spend(TreasurySpend(payments: payments))
        }
        let id = try world.submit(spends)
        let run = try #require(world.state.read(.proposals(.dryRun(id)), as: DryRun.self))
        var first: [Address] = []
        for case .balance(let owner, _, _, _) in run.changes.prefix(2) { first.append(owner) }
        #expect(first == [treasury, GovernanceWorld.address(179)])
    }

    @Test func `the account that submits a proposal pays for its dry run`() throws {
        var world = try ContractWorld()
        let call = Self.call(try world.deploy(["go": [.repeating(54_000, [])]]))
        let draft = ProposalDraft(
            title: "A", body: "", decisions: [call], conditions: [], deposit: Amount(1_000_000_000))
        #expect(
            try world.send(.submitProposal(draft), gas: 6_000_000).verdict
                == Rejection.outOfGas(limit: 0).code)
        let receipt = try world.send(.submitProposal(draft))
        #expect(receipt.status == .ok && receipt.gasUsed > 6_000_000)
    }

    @Test mutating func `a keeper who changes the code under a vote gets nothing`() throws {
        let contract = try deploy(["go": []], keeper: world.outsider)
        let id = try world.submit([Self.call(contract, paying: 500)])
        _ = try store([:])
        try perform(.migrate(contract, to: Assembler.image([:])))
        #expect(try pass(id) == .expired)
        #expect(world.balance(contract) == 0)
    }

    @Test mutating func `holders migrate what the treasury keeps, and call the new code`() throws {
        let contract = try deploy(["go": [.trap]], keeper: treasury)
        let code = try store([:])
        #expect(
            try pass(world.submit([Self.migrate(contract, code), Self.call(contract)])) == .executed
        )
        #expect(try Contracts.record(of: contract, in: world.state).code == code)
    }

    @Test mutating func `an execution that a contract fails is undone and can be tried again`()
        throws
    {
        let inner = try deploy([:], keeper: world.outsider)
        let contract = try deploy(["go": [.store(1), .call(inner)]])
        let id = try world.submit([Self.call(contract, paying: 500, depositMax: 5_000)])
        _ = try store(["go": [.spin]])
        try perform(.migrate(inner, to: Assembler.image(["go": [.spin]])))
        #expect(try pass(id) == .queued)
        #expect(world.dryRun(id).flags == .failing)
        #expect(world.balance(contract) == 0)
        #expect(!world.state.contains(.contracts(.usage(contract))))
        try perform(.migrate(inner, to: Assembler.image([:])))
        try perform(.executeProposal(id))
        #expect(world.balance(contract) == 500)
    }

    @Test mutating func `a pause stops accounts, contracts and the keeper until it ends`() throws {
        world = GovernanceWorld(powers: [90, 10], revision: .six)
        let contract = try deploy([:], keeper: world.outsider)
        let outer = try deploy(["go": [.call(contract)]])
        #expect(try pass(world.submit([.pauseContract(contract, duration: 600_000)])) == .executed)
        let end = try #require(Contracts.record(of: contract, in: world.state).pausedUntil)
        // The pause stops no proposal, and a shorter one does not cut it.
        #expect(try pass(world.submit([Self.call(outer)])) == .executed)
        #expect(try pass(world.submit([.pauseContract(contract, duration: 1)])) == .executed)
        let actions: [Action] = [
            .call(contract), .call(outer), .migrate(contract, to: Assembler.image([:])),
            .contract(.setKeeper(contract, nil)),
        ]
        world.advance(to: end.lowered(by: 1))
        for action in actions {
            #expect(throws: Rejection.contract(.paused(contract, until: end))) {
                try perform(action)
            }
        }
        world.advance()
        for action in actions { try perform(action) }
    }

    @Test mutating func `holders end a pause before its time`() throws {
        world = GovernanceWorld(powers: [90, 10], revision: .six)
        let contract = try deploy([:])
        #expect(try pass(world.submit([.pauseContract(contract, duration: 600_000)])) == .executed)
        #expect(try pass(world.submit([.resumeContract(contract)])) == .executed)
        try perform(.call(contract))
    }

    @Test mutating func `tokens that strangers send the treasury get no average`() throws {
        try perform(.createToken())
        try perform(.transfer(to: treasury, asset: AssetID(1), amount: Amount(1)))
        world.advance(by: 1_000)
        TreasuryAverage.integrate(from: GovernanceWorld.start, at: world.block, in: &world.state)
        #expect(world.state.contains(.treasury(.treasuryIntegral(.native))))
        #expect(!world.state.contains(.treasury(.treasuryIntegral(AssetID(1)))))
    }

    private static func call(
        _ contract: Address, _ method: String = "go", paying: UInt64 = 0, depositMax: UInt64 = 0
    ) -> Decision {
        let terms = CallTerms(
            payments: paying > 0 ? [.native(paying)] : [], depositMax: Amount(depositMax))
        return .contract(.call(contract, code: nil, method: method, terms))
    }

    private static func migrate(_ contract: Address, _ code: Digest) -> Decision {
        .contract(.migrate(contract, code: code, arguments: [], depositMax: .zero))
    }

    /// The outsider acts, with the budget and the sequence that a transaction would give.
    private mutating func perform(_ action: Action) throws {
        sequence += 1
        var context = world.context(world.outsider)
        context.place.sequence = sequence
        var state = world.state
        state.beginBudget(20_000_000, limit: 20_000_000)
        try Actions.perform(action, context, in: &state)
        state.endBudget()
        world.state = state
    }

    private mutating func store(_ methods: ContractWorld.Methods) throws -> Digest {
        try perform(.store(Assembler.image(methods)))
        return Digest(.code, Assembler.image(methods))
    }

    private mutating func deploy(_ methods: ContractWorld.Methods, keeper: Address? = nil) throws
        -> Address
    {
        _ = try store(methods)
        try perform(.create(Assembler.image(methods), keeper: keeper))
        return Address(creator: world.outsider, lane: 0, sequence: sequence, actionIndex: 0)
    }

    /// Votes for the proposals, waits until they are due, and tells what became of the first.
    private mutating func pass(_ ids: ProposalID...) throws -> ProposalStatus {
        world.advance()
        for id in ids { try world.vote(0, .allYes, on: id) }
        for time: UInt64 in [20_000, 1, 5_000] { world.advance(by: time) }
        return world.status(ids[0])
    }

    private mutating func refusal(of decisions: [Decision]) -> String? {
        do {
            try world.submit(decisions)
            return nil
        } catch {
            return (error as? Rejection)?.code ?? "\(error)"
        }
    }
}
