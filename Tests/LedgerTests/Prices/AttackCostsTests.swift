import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Carries out the attacks of `AttackCosts.md` with slightly more and slightly less than their
/// price. `CensorshipTests` has the one on block space.
@Suite(.slow) struct AttackCostsTests {
    /// In percent of the price. The margin covers the rewards that accrue during an attack.
    static let budgets: [UInt64] = [97, 103]

    static let upgrade = Decision.upgrade(
        UpgradePlan(name: "next", version: ProtocolVersion.hash(of: "next")))

    private static let votePerTrack: [(attack: String, decision: Decision)] = [
        ("Pass a small spend", .payBob(900)), ("Pass a medium spend", .payBob(9_000)),
        ("Pass a param or people", .setting(.byteDeposit, to: 10_000)),
        ("Pass a param or people", .setting(.maxValidators, to: 30)),
        ("Pass a large spend", .payBob(90_000)),
        ("Change a protocol parameter", .setting(.blockGasLimit, to: 50_000_000)),
        ("Lower a quorum", .setting(.track(.text, .quorum), to: Ratio(12, 100))),
    ]

    private static let votes: [(attack: String, decision: Decision)] =
        votePerTrack + [
            ("Schedule an upgrade", upgrade),
            (
                "Mint",
                .mint(AssetMint(asset: AssetID(1), amount: .whole(1), recipient: Mainnet.bob))
            ),
            ("Pass any other constitution", .payBob(200_000)),
            ("Pass a constitution proposal against everybody", .payBob(200_000)),
        ]

    @Test(
        arguments: [("Halt the chain", Ratio(1, 3)), ("Control consensus", Ratio(2, 3))], budgets)
    func `gaining consensus power`(row: (attack: String, share: Ratio), budget: UInt64) throws {
        let figures = try AttackPrices.figures(row.attack)
        for (net, price) in [(try Mainnet.young(), figures[0]), (try grown(), figures[1])] {
            try net.bond(price * budget / 100)
            let day = try (0..<20 as Range<UInt64>).first { _ in
                try net.wait(days: 1)
                return row.share.isReached(
                    by: net.memberPower, of: net.chain.instance.validators.totalPower)
            }
            #expect(day == (budget > 100 ? figures[2] : nil))
        }
    }

    private func grown() throws -> Mainnet {
        try Mainnet(age: 0) { genesis in
            genesis.delegations = []
            genesis.validators = Community.validators(
                selfBond: Amount(500_000_000 * Community.token / 6))
            genesis.fund { .whole($0 == Mainnet.alice ? 1_500_000_000 : 1) }
        }
    }

    @Test(arguments: votes, budgets)
    func `passing a proposal`(row: (attack: String, decision: Decision), budget: UInt64) throws {
        let figures = try AttackPrices.figures(row.attack)
        let net = try Mainnet.young()
        try net.bond(figures[0] * budget / 100)
        try net.wait(days: 15)
        if case .mint = row.decision { try createTreasuryAsset(on: net) }
        let id = try net.propose([row.decision])
        try net.vote(.allYes, on: id, by: [Mainnet.alice])
        if row.attack.hasSuffix("everybody") {
            try net.vote(BallotWeights(no: 10_000), on: id, by: Community.operators)
        }
        #expect(try net.outcome(of: id) == (budget > 100 ? .executed : .rejected))
    }

    private func createTreasuryAsset(on net: Mainnet) throws {
        let creation = AssetCreation(
            name: "Silver", asset: Asset(symbol: "silver", decimals: 6), mintAuthority: .governance,
            allotments: [AssetAllotment(recipient: Mainnet.alice, amount: .whole(1_000))])
        try net.outcome(of: net.approve(.createAsset(creation)))
        try net.send(
            .transfer(to: ModuleAccounts.treasury, asset: AssetID(1), amount: .whole(1_000)))
    }

    @Test(arguments: budgets)
    func `burning deposits`(budget: UInt64) throws {
        let net = try Mainnet.young()
        try net.bond(AttackPrices.figures("Burn the deposits")[0] * budget / 100)
        try net.wait(days: 8)
        let id = try net.propose([])
        try net.vote(BallotWeights(veto: 10_000), on: id, by: [Mainnet.alice])
        try net.outcome(of: id)
        #expect(try net.proposal(id).deposit.refund == (budget > 100 ? DepositRefund.none : .all))
    }

    @Test(arguments: [("1,000", 1_000), ("10,000", 10_000)] as [(String, UInt64)], budgets)
    func `blocking every track`(backers: (text: String, tokens: UInt64), budget: UInt64) throws {
        let net = try Mainnet.young(age: 15)
        let funds = Amount.whole(backers.tokens)
        var (price, opened) = (UInt64(0), 0)
        for decisions in [[]] + Self.votePerTrack.map({ [$0.decision] }) {
            let kind = try GovernanceQueries.classify(decisions, over: net.chain.state)
            guard kind.requiredDeposit <= funds else { continue }
            let plan = net.chain.parameters.blockade(of: kind.track, against: funds.value, .newest)
            price += plan.price
            for deposit in plan.deposits {
                _ = try net.propose(decisions, deposit: Amount(deposit * min(budget, 100) / 100))
            }
            if try net.proposal(net.propose(decisions, deposit: funds)).status == .voting {
                opened += 1
            }
        }
        #expect((opened == 0) == (budget > 100))
        #expect(
            try price / Community.token
                == AttackPrices.figures("Block backers with \(backers.text) ")[0])
    }

    @Test func `taking half of the treasury`() throws {
        let net = try Mainnet.young(age: 15)
        let (treasury, before) = (net.treasury, net.tokens(of: Mainnet.bob))
        // Every limit is oversubscribed, in thousandths of the treasury.
        for share in [320, 320, 320, 98, 85, 85] as [UInt64] {
            _ = try net.approve(.payBob(treasury * share / 1_000))
        }
        let day = try (0..<90 as Range<UInt64>).first { _ in
            try net.wait(days: 1)
            return net.tokens(of: Mainnet.bob) >= before + treasury / 2
        }
        #expect(try day == AttackPrices.figures("Take half of the treasury")[0])
    }

    /// The stake of one lock-up votes on both spends in the same week.
    @Test func `passing two large spends with one lock-up`() throws {
        let figures = try AttackPrices.figures("Pass two successive")
        let net = try Mainnet.young()
        try net.bond(figures[0] * 103 / 100)
        try net.wait(days: 15)
        let ids = try (0..<2).map { _ in try net.propose([.payBob(net.treasury / 5)]) }
        for id in ids { try net.vote(.allYes, on: id, by: [Mainnet.alice]) }
        #expect(try ids.map { try net.outcome(of: $0) } == [.executed, .executed])
    }

    @Test(arguments: budgets)
    func `vetoing a spend`(budget: UInt64) throws {
        let net = try Mainnet.young()
        try net.bond(AttackPrices.figures("Veto a spend")[0] * budget / 100)
        try net.wait(days: 15)
        let id = try net.propose([.payBob(900)])
        try net.vote(.allYes, on: id, by: Community.operators.prefix(2))
        try net.vote(BallotWeights(veto: 10_000), on: id, by: [Mainnet.alice])
        #expect(try net.outcome(of: id) == (budget > 100 ? .vetoed : .executed))
    }

    @Test func `creating balances`() throws {
        let net = try Mainnet.young()
        let each =
            try AttackPrices.figures("Hold a million balances")[0] * Community.token / 1_000_000
        func payment(_ number: Int, _ amount: UInt64) -> Action {
            let recipient = Address(Digest(.seed, Assembler.bytes(UInt64(number))).bytes)
            return .transfer(to: recipient, asset: .native, amount: Amount(amount))
        }
        #expect(try net.attempt(payment(0, each - 1)) == "bank.balance_too_small")
        for block in 0..<scaled(1, full: 400) {
            let batch = (0..<50).map { index in
                let payments = (0..<50).map { payment(2_500 * block + 50 * index + $0, each) }
                var transaction = net.chain.transaction(payments, from: Mainnet.alice)
                transaction.sequence += UInt64(index)
                return net.chain.signed(transaction)
            }
            #expect(
                try net.chain.append(batch).execution.receipts.count(where: \.status.isOK) == 50)
        }
    }

    /// A sponsor pays for the first transaction of an account that has no balance.
    @Test(arguments: [0, 1] as [UInt16])
    func `holding state for fees alone`(lane: UInt16) throws {
        let net = try Mainnet.young()
        try net.send(.staking(.claim))
        let key = Community.signingKey(999).publicKey
        var transaction = net.chain.transaction([.account(.stop)], from: Address(key), lane: lane)
        (transaction.feePayer, transaction.maxFee) = (Mainnet.alice, Amount(10_000))
        let signatures = [key, Community.keys[6]].map {
            TransactionSignature(key: $0, signature: Community.signature)
        }
        let (receipt, bytes) = try net.measure(
            SignedTransaction(transaction: transaction, signatures: signatures))
        let perGigabyte = try #require(receipt).fee.value * 1_000 / UInt64(bytes)
        #expect(try perGigabyte >= AttackPrices.figures("Add a gigabyte")[0])
    }
}
