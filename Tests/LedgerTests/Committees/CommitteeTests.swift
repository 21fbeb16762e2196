import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct CommitteeTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob
    private let carol = Mainnet.carol
    private let trio = CommitteeWorld.trio

    @Test func `names and rosters are checked at their borders`() throws {
        let net = try Mainnet(age: 0)
        func create(_ name: String, _ roster: Roster) throws -> String {
            try net.attempt(.committee(.create(name: name, roster)))
        }
        let sixteen = Roster(Community.accounts + Community.newcomers, threshold: 16)
        #expect(try create(String(repeating: "a-0z", count: 8), sixteen) == "ok")
        #expect(try create("a", Roster([bob], threshold: 1)) == "ok")
        for name in ["", "1a", "-a", "Crew", "a b", "aé"] {
            #expect(try create(name, trio) == "committee.name")
        }
        for (members, threshold) in [([], 1), ([bob], 0), ([bob], 2), ([bob, bob], UInt8(2))] {
            #expect(try create("a", Roster(members, threshold: threshold)) == "committee.members")
        }
    }

    @Test func `a member must be able to sign`() throws {
        let world = try CommitteeWorld()
        let image = Assembler.image(["go": []])
        try #require(try world.net.attempt(.store(image), .create(image), from: carol) == "ok")
        let contract = Address(creator: carol, lane: 0, sequence: 0, actionIndex: 1)
        for member in [contract, world.address, ModuleAccounts.treasury, ModuleAccounts.deposits] {
            let roster = Roster([alice, member], threshold: 1)
            let codes = try [
                world.net.attempt(.committee(.create(name: "a", roster))),
                world.run(.committee(.setMembers(roster))),
                world.net.attempt(world.net.submission([.appointing(roster)])),
            ]
            #expect(Set(codes) == ["committee.member_cannot_sign"])
        }
    }

    @Test(arguments: [false, true])
    func `a committee is never a sender, fee payer or guardian`(isElected: Bool) throws {
        let world = try isElected ? CommitteeWorld(term: 0) : CommitteeWorld()
        let (net, address) = (world.net, world.address)
        try net.send(.give(100, to: address))
        for (sender, payer) in [(address, nil), (address, alice), (alice, address)] {
            var transaction = net.chain.transaction([.give(1)], from: sender)
            transaction.feePayer = payer
            #expect(throws: Rejection.moduleCannotSign(address)) {
                try net.chain.simulate(transaction)
            }
            #expect(try net.attempt(net.chain.signed(transaction)) == "tx.module_cannot_sign")
        }
        let guardians = Guardians(
            accounts: [address, bob].sorted(), needed: 2, delay: Milliseconds.day)
        let custody = Custody(SignerSet(Community.keys[6]), guardians: guardians)
        let change = net.chain.transaction([.account(.setAuthority(custody))], from: alice)
        #expect(try net.chain.simulate(change).failure == .account(.guardians))
        #expect(try net.attempt(net.chain.signed(change)) == "account.guardians")
    }

    @Test func `only a self-governed committee sets its members`() throws {
        let world = try CommitteeWorld(term: 0)
        let action = Action.committee(.setMembers(trio))
        #expect(try world.run(action) == "committee.not_self_governed")
        #expect(try world.net.attempt(action) == "committee.not_self_governed")
    }

    @Test(arguments: [true, false])
    func `every member can resign, and the threshold stays`(isElected: Bool) throws {
        let world = try isElected ? CommitteeWorld(term: 0) : CommitteeWorld(revision: .four)
        let resign = Action.committee(.resign(committee: world.address))
        for member in [carol, bob] { try world.net.send(resign, from: member) }
        #expect(try world.net.attempt(world.opening([.give(1)])) == "committee.frozen")
        try world.net.send(resign)
        #expect(world.committee?.roster == Roster([], threshold: 2))
        #expect(try world.net.attempt(resign) == "committee.not_member")
        #expect(try world.net.attempt(.committee(.resign(committee: bob))) == "committee.unknown")
    }

    @Test func `lists separate active memberships and resume after a cursor`() throws {
        let world = try CommitteeWorld(term: 0)
        try world.net.send(.committee(.create(name: "board", trio)))
        func list(_ filter: CommitteeQueries.Filter, after: Address? = nil) -> [Address] {
            CommitteeQueries.committees(filter, after: after, limit: 9, over: world.net.chain.state)
                .map(\.address)
        }
        let all = list(.all)
        try #require(all.count == 2)
        #expect(list(.elected) == [world.address])
        #expect(list(.member(.init(alice, isActive: true)), after: all[0]) == [all[1]])
        #expect(list(.member(.init(bob, isActive: true))) == [world.address])
        #expect(list(.member(.init(bob, isActive: false))) == all.filter { $0 != world.address })
    }

    @Test func `under version 6, dissolving refunds the creator, and payments fail`() throws {
        let world = try CommitteeWorld(revision: .six)
        let (net, address) = (world.net, world.address)
        let voided = try world.open()
        #expect(try world.run(.committee(.setMembers(trio))) == "ok")
        #expect(try world.run(.give(1_000), .committee(.dissolve)) == "ok")
        #expect(world.committee == nil && world.motion(voided)?.status == .voided)
        let refund = Event.transferred(
            from: ModuleAccounts.deposits, to: alice, asset: .native, amount: .whole(3))
        #expect(net.events.contains(refund))
        try net.skip(days: 14)
        #expect(world.motion(voided) == nil && net.units(of: ModuleAccounts.deposits) == 0)

        try net.send(.createToken(minter: alice))
        let payment = TreasuryPayment(recipient: address, asset: .native, amount: .whole(1))
        for action: Action in [
            .give(1, to: address), .transfer(to: address, asset: AssetID(1), amount: Amount(1)),
            .token(.mint(AssetID(1), Amount(1), to: address)),
        ] {
            #expect(try net.attempt(action) == "committee.dissolved", "\(action.name)")
        }
        let spend = try net.submission([.spend(TreasurySpend(payments: [payment]))])
        #expect(try net.attempt(spend) == "gov.payment_to_module")
        let image = Assembler.image(["go": [.host(.pay, [.address(address), 0, 5_000])]])
        let contract = Address(creator: carol, lane: 0, sequence: 0, actionIndex: 1)
        let call = Action.call(contract, paying: [.native(5_000)])
        #expect(try net.attempt(.store(image), .create(image), call, from: carol) == "ok")
    }

    @Test(arguments: [
        ("funds", Action.createToken()),
        ("stake", .staking(.delegate(validator: Community.operators[0], amount: .whole(9)))),
        ("deposits", .community(.setProfile(PublicProfile(name: "Crew")))),
        (
            "deposits",
            .representation(
                RepresentationAction(
                    group: .general,
                    representatives: [Representative(account: Mainnet.bob, weight: 1)]))
        ),
        (
            "invitations",
            .community(
                .createInvitation(
                    key: Community.keys[0], amount: .whole(9), lifetime: Milliseconds.day))
        ),
        ("motions", .give(1)), ("streams", .give(1)),
    ])
    func `under version 6, a committee in use cannot dissolve`(use: String, action: Action) throws {
        let world = try CommitteeWorld(revision: .six)
        try #require(try world.run(action) == "ok")
        if use == "motions" { try world.open() }
        if use == "streams" { try world.net.enactQuickly(.budgeting(9, for: world.address)) }
        let rest = Amount(world.net.units(of: world.address))
        let id = try world.open([
            .transfer(to: bob, asset: .native, amount: rest), .committee(.dissolve),
        ])
        let last = world.net.chain.transaction([world.vote(id), world.execution(id)], from: bob)
        #expect(try world.net.chain.simulate(last).failure == .committee(.inUse(by: use)))
    }

    /// Remedy for ALT-09.
    @Test func `a committee that swaps its members while it is a slate is flagged`() throws {
        let world = try CommitteeWorld()
        let id = try world.net.submit(.of([world.address, bob].map { [.budgeting(9, for: $0)] }))
        func flags() -> [Bool]? {
            GovernanceQueries.proposal(id, over: world.net.chain.state)?.slates.map(
                \.hasChangedSigners)
        }
        #expect(try world.run(.give(1)) == "ok")
        #expect(flags() == [false, false])
        #expect(try world.run(.committee(.setMembers(Roster([bob], threshold: 1)))) == "ok")
        #expect(flags() == [true, false])
    }

    @Test func `version 3 refuses committees, even inside a proposal, until the upgrade`() throws {
        let net = try Mainnet(.three, age: 0)
        let actions: [Action] = [
            .committee(.create(name: "crew", trio)),
            try net.submission([.appointing()], deposit: .whole(300)),
            .community(.propose(.of([[.electing()]]), discussion: Milliseconds.day)),
            .community(.revise(ProposalID(2), .of([[.appointing()]]))),
        ]
        for action in actions {
            #expect(try net.attempt(all: [action]) == "tx.needs_version")
            #expect(throws: Rejection.needsRevision(.four)) {
                try net.chain.simulate(net.chain.transaction([action], from: alice))
            }
        }
        let upgrade = try net.approveUpgrade()
        try net.skipToEnd(of: upgrade)
        try net.activate(upgrade)
        #expect(try net.attempt(all: actions.dropLast()) == "ok")
    }
}
