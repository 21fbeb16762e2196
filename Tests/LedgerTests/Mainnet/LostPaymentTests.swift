import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Payments that nobody could spend.
@Suite struct LostPaymentTests {
    private let image = Assembler.image(["go": []])
    private let contract = Address(creator: Mainnet.bob, lane: 0, sequence: 0, actionIndex: 1)
    private let funds = AssetBalance(amount: .whole(5))
    private let year = 365 * Milliseconds.day

    private func deploy(on net: Mainnet) throws {
        try #require(try net.attempt(.store(image), .create(image), from: Mainnet.bob) == "ok")
    }

    /// A transfer, a mint and a budget payment by Alice, who must have token 1 and budget 1.
    private func payments(to recipient: Address, on net: Mainnet) throws -> Set<String> {
        let actions: [Action] = [
            .give(5, to: recipient), .token(.mint(AssetID(1), Amount(5), to: recipient)),
            .community(.payFromStream(StreamID(1), to: recipient, funds, paidBefore: nil)),
        ]
        return Set(try actions.map { try net.attempt($0) })
    }

    private func equipAlice(on net: Mainnet) throws {
        let chips = Asset(symbol: "chip", decimals: 0)
        try net.send(
            .token(.create(name: "Chips", chips, minter: Mainnet.alice, supply: Amount(9))))
        try net.enactQuickly(.budgeting(900, for: Mainnet.alice))
    }

    private func proposals(paying recipient: Address) -> [Decision] {
        let allotment = AssetAllotment(recipient: recipient, amount: Amount(5))
        let schedule = StreamSchedule.tranches([
            StreamTranche(time: Timestamp(year), amount: funds.amount)
        ])
        return [
            .spend(
                TreasurySpend(payments: [
                    .init(recipient: recipient, asset: .native, amount: funds.amount)
                ])),
            .stream(StreamPlan(recipient: recipient, asset: .native, afterExecution: schedule)),
            .budgeting(5, for: recipient),
            .community(
                .grant(
                    recipient: recipient, reviewer: Mainnet.carol, [Milestone("a", funds)],
                    lifetime: year)),
            .community(
                .vesting(
                    VestingPlan(recipient: recipient, amount: funds.amount, cliff: 0, over: year))),
            .createAsset(
                AssetCreation(
                    name: "Gold", asset: Asset(symbol: "gold", decimals: 0),
                    mintAuthority: .governance,
                    allotments: [allotment])),
        ]
    }

    @Test func `a contract is paid only by a call, even if it has a balance`() throws {
        let net = try Mainnet(.six)
        try deploy(on: net)
        try equipAlice(on: net)
        #expect(try payments(to: contract, on: net) == ["ok"])
        try net.activate(net.approveUpgrade())
        #expect(try payments(to: contract, on: net) == ["bank.recipient_is_contract"])
        let terms = CallTerms(payments: [funds], depositMax: .whole(1))
        #expect(try net.attempt(.contract(.call(contract, code: nil, method: "go", terms))) == "ok")
        for decision in proposals(paying: contract) {
            #expect(try net.attempt(net.submission([decision])) != "ok", "\(decision.name)")
        }
    }

    @Test func `a payee cannot fail a payroll by becoming a contract`() throws {
        let net = try Mainnet()
        let id = try net.propose(proposals(paying: contract))
        try deploy(on: net)
        try net.vote(.allYes, on: id, by: Community.accounts)
        #expect(try net.skipToEnd(of: id) == .executed)
        try net.chain.auditRecords()
    }

    @Test func `a version 6 spend to a board's contract still raises the board's price`() throws {
        let world = try CommitteeWorld(term: 0, revision: .six)
        let (net, image) = (world.net, Assembler.image(["go": []]))
        try net.send(.give(100, to: world.address))
        try #require(try world.run(.store(image), .create(image, keeper: world.address)) == "ok")
        let vault = Address(creator: world.address, lane: 0, sequence: 1, actionIndex: 1)
        let upgrade = try net.approveUpgrade()
        try net.wait(days: 15)
        let id = try net.approve(.pay(20_000 * Community.token, to: vault))
        try net.activate(upgrade)
        try #require(try net.proposal(id).status == .voting)
        #expect(try net.skipToEnd(of: id) == .executed)
        #expect(world.committee?.tracks.contains(.spendLarge) == true)
    }

    @Test func `no committee dissolves`() throws {
        #expect(try CommitteeWorld(tokens: 0).run(.committee(.dissolve)) == "tx.action_removed")
    }

    @Test func `a committee that dissolved earlier gets nothing, even if it has a balance`() throws
    {
        let world = try CommitteeWorld(tokens: 0, revision: .six)
        let net = world.net
        try #require(try world.run(.committee(.dissolve)) == "ok")
        let payer = Assembler.image(["go": [.host(.pay, [.address(world.address), 0, 5_000])]])
        try #require(try net.attempt(.store(payer), .create(payer), from: Mainnet.carol) == "ok")
        let address = Address(creator: Mainnet.carol, lane: 0, sequence: 0, actionIndex: 1)
        try #require(try net.attempt(.give(1, to: address), .call(address)) == "ok")
        #expect(try net.attempt(.give(5, to: world.address)) == "ok")
        try equipAlice(on: net)
        try net.activate(net.approveUpgrade())
        #expect(try payments(to: world.address, on: net) == ["committee.dissolved"])
        #expect(try net.attempt(.call(address)) == "ok")
    }

    @Test func `a committee that froze under version 4 gets nothing`() throws {
        let world = try CommitteeWorld(
            Roster([Mainnet.alice, Mainnet.bob], threshold: 2), revision: .four)
        try world.net.send(.committee(.resign(committee: world.address)))
        try world.net.activate(world.net.approveUpgrade())
        #expect(try world.net.attempt(.give(5, to: world.address)) == "committee.frozen")
    }
}
