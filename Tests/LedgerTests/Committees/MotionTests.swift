import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct MotionTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob
    private let carol = Mainnet.carol
    private let world: CommitteeWorld

    private var net: Mainnet { world.net }

    init() throws {
        world = try CommitteeWorld()
    }

    // MARK: Opening and ending

    @Test func `titles, lifetimes and action counts are checked at their borders`() throws {
        func open(_ title: String = "t", count: Int = 1, lifetime: UInt64 = 1) throws -> String {
            let content = world.content(Array(repeating: .give(1), count: count), title: title)
            return try net.attempt(.committee(.open(content, lifetime: lifetime)))
        }
        let month = 30 * Milliseconds.day
        #expect(try open() == "ok")
        #expect(try open(String(repeating: "é", count: 128), count: 64, lifetime: month) == "ok")
        #expect(try world.finish(MotionID(2)) == "ok")
        for title in ["", "a\nb", "a\u{1B}"] { #expect(try open(title) == "motion.title") }
        for lifetime in [0, month + 1] {
            #expect(try open(lifetime: lifetime) == "motion.lifetime")
        }
        #expect(try open(count: 0) == "tx.no_actions")
        let early = world.opening([.committee(.dissolve), .give(1)])
        #expect(try net.attempt(early) == "motion.dissolution_not_last")
    }

    @Test func `the allowlist excludes keys, validators, retries and other motions`() throws {
        let excluded: [ActionType] = [
            .setAuthority, .stopChange, .recoverAccount, .createAccount, .grantSession,
            .revokeSession, .revokeAllSessions, .createValidator, .editValidator, .unjail,
            .leaveValidator, .rotateKey,
            .acceptInvitation, .executeProposal, .stand, .withdrawCandidacy, .createCommittee,
            .resign, .openMotion, .approveMotion, .rejectMotion, .executeMotion, .withdrawMotion,
            .misplaced,
        ]
        let generator = Generator(chain: net.chain, dice: Dice(seed: 1))
        for kind in ActionType.ofAccounts {
            let action = generator.action(kind).action
            let refusal = Rejection.committee(.actionNotAllowed(action.name))
            let failures = try [
                net.chain.simulate(net.chain.transaction([world.opening([action])], from: bob))
                    .failure,
                net.chain.dryRun(world.content([action]), by: bob).failure,
            ]
            // The list pins the released versions.
            let isExcluded =
                kind.definition.since <= .six ? excluded.contains(kind) : !action.isAllowedInMotion
            #expect(failures.allSatisfy { ($0 == refusal) == isExcluded }, "\(kind)")
        }
    }

    @Test func `each refusal names its cause`() throws {
        let id = try world.open()
        for action in [CommitteeAction.approve, CommitteeAction.reject, CommitteeAction.execute] {
            #expect(try net.attempt(.committee(action(id, .zero))) == "motion.content_differs")
            #expect(try net.attempt(.committee(action(MotionID(2), .zero))) == "motion.unknown")
        }
        #expect(try net.attempt(world.vote(id), world.execution(id)) == "motion.below_threshold")
        #expect(try net.attempt(.committee(.withdraw(id)), from: bob) == "motion.not_author")
        let twice = [world.vote(id), world.execution(id), world.execution(id)]
        #expect(try net.attempt(all: twice, from: bob) == "motion.not_open")
        #expect(try net.attempt(all: twice, from: Community.members[3]) == "committee.not_member")
        #expect(net.tokens(of: world.address) == 1_000)
    }

    @Test(arguments: [(1, "ok"), (0, "motion.not_open")] as [(UInt64, String)])
    func `a motion executes until its last millisecond`(left: UInt64, code: String) throws {
        let id = try world.open()
        try net.sendNext(at: net.now.advanced(by: 14 * Milliseconds.day - left))
        #expect(try world.finish(id) == code)
    }

    @Test func `a block clears 32 expired motions, and the rest cannot execute`() throws {
        let sixteen = Array(repeating: world.opening([.give(1)]), count: 16)
        try net.append(
            [alice, bob, carol].map { net.chain.signed(net.chain.transaction(sixteen, from: $0)) })
        let expiry = net.now.advanced(by: Motion.defaultLifetime)
        #expect(try net.attempt(sixteen[0]) == "motion.too_many")
        try net.sendNext(at: expiry)
        #expect(try world.finish(MotionID(48)) == "motion.not_open")
        #expect(world.committee?.queue.count == 16)
        try net.append([])
        #expect(world.committee?.discarded == (37...48).map { MotionID($0) })
        #expect(net.units(of: ModuleAccounts.deposits) == 3 * Community.token)
    }

    @Test func `the author's deposit follows the size and returns to the author`() throws {
        let id = try world.open(by: carol)
        let deposit = 100 * UInt64(1_280 + world.content([.give(1)]).encoded().count)
        let before = net.units(of: carol)
        #expect(net.units(of: ModuleAccounts.deposits) == 3 * Community.token + deposit)
        #expect(try world.finish(id) == "ok")
        #expect(net.units(of: carol) == before + deposit)
    }

    @Test func `deposits cover the largest records and a full history`() throws {
        let members = Community.accounts + Community.newcomers
        let world = try CommitteeWorld(Roster(members, threshold: 16))
        let net = world.net
        for member in Community.newcomers { try net.send(.give(9, to: member)) }
        let content = world.content([.give(1)], title: String(repeating: "t", count: 256))
        let range = StateKeyRange(
            from: .committees(.committee(world.address)),
            to: .committees(.candidates(ProposalID(0))))
        for id in (1...26).map({ MotionID($0) }) {
            try net.send(.committee(.open(content, lifetime: Milliseconds.day)))
            try net.append(
                members.map { net.chain.signed(net.chain.transaction([world.vote(id)], from: $0)) })
            let bytes = net.state.entries(in: range, limit: .max).reduce(0) {
                $0 + $1.key.count + $1.value.count
            }
            #expect(100 * bytes <= net.units(of: ModuleAccounts.deposits))
            try net.send(id.value <= 13 ? world.execution(id) : .committee(.withdraw(id)))
        }
        // Withdrawn motions have not pushed the payments out.
        #expect(world.committee?.executed == (2...13).map { MotionID($0) })
        #expect(world.motion(MotionID(2))?.motion.paymentsHash == content.paymentsHash)
        try net.chain.auditCommittees()
    }

    @Test func `a session key cannot act in a committee`() throws {
        let (id, key) = (try world.open(), AccountKey.ed25519(Community.keys[11]))
        let session = Session(
            key: key, may: Session.Permission.allCases,
            until: net.now.advanced(by: Milliseconds.day),
            lane: 1, daily: [AssetBalance(amount: .whole(100))])
        try net.send(.account(.grant(session)))
        for action in [
            .give(1), world.opening([.give(1)]), world.vote(id), world.vote(id, approves: false),
            world.execution(id), .committee(.withdraw(id)),
            .committee(.resign(committee: world.address)),
        ] {
            let transaction = net.chain.transaction([action], from: alice, lane: 1)
            let code = try net.attempt(net.chain.signed(transaction, sessionKey: key))
            #expect(code == (action == .give(1) ? "ok" : "account.not_allowed"))
        }
    }

    // MARK: Execution

    @Test func `a pause or too little gas leaves the motion open`() throws {
        try net.enactQuickly(.pause(ModulePause(module: .transfers, duration: Milliseconds.day)))
        let id = try world.open(Array(repeating: .give(1), count: 40))
        try net.send(world.vote(id), from: carol)
        #expect(try world.finish(id) == "gov.paused")
        try net.skip(days: 1)
        var transaction = net.chain.transaction([world.execution(id)], from: bob)
        transaction.gasLimit = try net.chain.simulate(transaction).receipt.gasUsed - 1
        #expect(try net.attempt(net.chain.signed(transaction)) == Rejection.outOfGas(limit: 0).code)
        #expect(try world.finish(id) == "ok")
        #expect(net.units(of: world.address) == 960 * Community.token)
    }

    @Test func `a committee keeps the minimum balance or nothing`() throws {
        let almostAll = Action.transfer(
            to: bob, asset: .native, amount: .whole(1_000).lowered(by: 1))
        #expect(try world.run(almostAll) == "bank.balance_too_small")
    }

    @Test func `a committee stakes, represents, votes and spends matured stake`() throws {
        let validator = Community.operators[0]
        #expect(
            try world.run(.staking(.delegate(validator: validator, amount: .whole(1_000)))) == "ok")
        let list = [Representative(account: world.address, weight: 10_000)]
        try net.send(.representation(RepresentationAction(group: .general, representatives: list)))
        try net.wait(days: 8)
        let poll = try net.propose([])
        let exit = Action.staking(.undelegate(from: .pool(validator), amount: .all))
        #expect(try world.run(net.ballot(on: poll), exit) == "ok")
        #expect(try net.proposal(poll).vote?.tally.yes ?? 0 >= 101_000 * Community.token)
        #expect(try world.run(.give(500)) == "bank.insufficient_funds")
        try net.wait(days: 23)
        #expect(net.units(of: world.address) == 0)
        #expect(try world.run(.give(500)) == "ok")
        let rest = Action.transfer(
            to: bob, asset: .native, amount: Amount(net.units(of: world.address)))
        #expect(try world.run(rest) == "ok")
    }

    @Test func `the executor pays the balance deposits of mints and transfers`() throws {
        let gold = AssetID(1)
        try net.send(.createToken(minter: world.address))
        let code = try world.run(
            .give(1_000), .token(.mint(gold, Amount(9), to: world.address)),
            .transfer(to: carol, asset: gold, amount: Amount(4)))
        #expect(code == "ok" && net.state.balance(of: carol, asset: gold) == Amount(4))
        #expect(try world.run(.community(.setProfile(PublicProfile(name: "a")))) != "ok")
    }

    @Test func `a committee creates, pays for and administers contracts`() throws {
        let image = Assembler.image(["go": [.store(900)]])
        let create = Action.create(image, keeper: world.address)
        let contracts = [(1, 1), (2, 0)].map {
            Address(creator: world.address, lane: 0, sequence: $0, actionIndex: $1)
        }
        #expect(try world.run(.store(image), create) == "ok")
        #expect(try world.run(create) == "ok")
        for contract in contracts {
            let before = net.units(of: world.address)
            let handover = Action.contract(.setKeeper(contract, bob))
            #expect(try net.attempt(handover, from: bob) == "contract.not_keeper")
            #expect(try world.run(.call(contract), handover) == "ok")
            #expect(before - net.units(of: world.address) > 900 * 100)
        }
    }

    @Test func `a dry run skips the approvals and nothing else`() throws {
        let (id, content) = (try world.open(), world.content([.give(1)]))
        func dryRun(by executor: Address? = nil, gas: UInt64 = .max) throws -> MotionDryRun {
            try Ledger.dryRun(
                id, executor: executor, gasLimit: gas, context: net.chain.nextBlock,
                over: net.chain.state)
        }
        for (executor, failure) in [
            (bob, nil), (Community.members[3], Rejection.committee(.notMember(world.address))),
            (world.address, .moduleCannotSign(world.address)),
        ] {
            #expect(try dryRun(by: executor).failure == failure)
            #expect(try net.chain.dryRun(content, by: executor).failure == failure)
        }
        let foreign = MotionContent(
            committee: ModuleAccounts.treasury, title: "t", actions: [.give(1)])
        #expect(try net.chain.dryRun(foreign, by: bob).failure?.code == "committee.unknown")
        let unsigned = net.chain.transaction([world.execution(id)], from: bob)
        #expect(
            try net.chain.simulate(unsigned).failure == .committee(.belowThreshold(id, missing: 1)))
        #expect(try dryRun(gas: 9).failure == .outOfGas(limit: 9))
        let predicted = try dryRun().events
        #expect(try world.finish(id) == "ok")
        #expect(predicted == net.events.suffix(3))
        #expect(try dryRun().failure == .committee(.notOpen(id, .executed)))
    }
}
