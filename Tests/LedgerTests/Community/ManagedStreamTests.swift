import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct ManagedStreamTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob
    private let carol = Mainnet.carol
    private let day = Milliseconds.day

    private func budget(_ tokens: UInt64, days: UInt64, for manager: Address? = nil)
        -> CommunityDecision
    {
        .budget(
            manager: manager ?? bob, AssetBalance(amount: .whole(tokens)), over: days * day,
            lifetime: (days + 20) * day)
    }

    private func grant(_ labels: [String], reviewer: Address) -> CommunityDecision {
        let milestones = labels.map { Milestone($0, AssetBalance(amount: .whole(100))) }
        return .grant(recipient: carol, reviewer: reviewer, milestones, lifetime: 30 * day)
    }

    private func pay(
        _ id: StreamID, _ amount: Amount, to account: Address, after paid: Amount? = nil
    ) -> CommunityAction {
        .payFromStream(id, to: account, AssetBalance(amount: amount), paidBefore: paid)
    }

    /// The budget uses nearly all of the 10 % outflow limit, which must not block its payments.
    @Test(arguments: 1...scaled(1, full: 4) as ClosedRange<UInt64>)
    func `random payments and gifts agree with a naive model`(seed: UInt64) throws {
        let (net, dice) = (try Mainnet(), Dice(seed: seed))
        let id = try net.fund(budget(90_000, days: 30))
        let (start, total, before) = (net.now.value, 90_000 * Community.token, net.units(of: carol))
        var (paid, gifts): (UInt64, UInt64) = (0, 0)
        while net.now.value < start + 49 * day {
            let elapsed = min(net.now.value + 1_000 - start, 30 * day)
            let allowance = UInt64(UInt128(total) * UInt128(elapsed) / UInt128(30 * day)) - paid
            let amount = dice.pick([min(allowance, total - paid - 1), allowance + 1, allowance / 3])
            let sender = dice.oneIn(5) ? alice : bob
            let code = try net.attempt(pay(id, Amount(amount), to: carol), by: sender)
            #expect(
                (code == "ok") == (sender == bob && amount > 0 && amount <= allowance), "\(code)")
            if code == "ok" { paid += amount }
            if dice.oneIn(4) {
                try net.send(.transfer(to: id.account, asset: .native, amount: .whole(7)))
                gifts += 7 * Community.token
            }
            #expect(net.units(of: id.account) == total + gifts - paid)
            try net.wait(hours: UInt64(dice.below(24)))
        }
        try net.wait(days: 2)
        let rest = Amount(total + gifts - paid)
        #expect(
            net.events.contains(
                .transferred(
                    from: id.account, to: ModuleAccounts.treasury, asset: .native, amount: rest)))
        #expect(net.units(of: carol) == before + paid)
        #expect(net.units(of: id.account) == 0 && net.communityEntries == 0)
        #expect(
            try net.attempt(.transfer(to: id.account, asset: .native, amount: .whole(1)))
                == "bank.recipient_is_module")
    }

    @Test func `a reviewer can pay only the recipient, and each milestone once`() throws {
        let net = try Mainnet()
        let id = try net.fund(grant(["design", "launch"], reviewer: bob))
        let approval = pay(id, .whole(100), to: carol, after: .zero)
        #expect(try net.attempt(.claimStream(id), from: carol) == "stream.not_claimable")
        #expect(try net.attempt(approval, by: carol) == "stream.not_manager")
        #expect(try net.attempt(pay(id, .whole(1), to: bob), by: bob) == "stream.fixed_recipient")
        #expect(try net.attempt(approval, by: bob) == "ok")
        #expect(try net.attempt(approval, by: bob) == "stream.paid_differs")
        #expect(try net.attempt(pay(id, .whole(100), to: carol), by: bob) == "ok")
        #expect(net.stream(id) == nil && net.communityEntries == 0)
        #expect(!net.state.contains(.streams(.streamOfRecipient(bob, id))))
    }

    @Test(arguments: [false, true])
    func `a recall pays the manager nothing, and closing cannot void it`(closes: Bool) throws {
        let net = try Mainnet()
        let id = try net.fund(budget(500, days: 10))
        let recall = try net.approve(
            .recallStream(id), .community(budget(500, days: 0, for: carol)))
        #expect(try net.attempt(.closeStream(id), by: alice) == "stream.not_manager")
        if closes { #expect(try net.attempt(.closeStream(id), by: bob) == "ok") }
        let before = net.units(of: bob)
        #expect(try net.outcome(of: recall) == .executed)
        #expect(net.stream(id) == nil && net.units(of: bob) == before)
        #expect(net.stream(id.advanced(by: 1))?.available == .whole(500))
    }

    @Test func `payments follow transfer rules and pauses, but closing always works`() throws {
        let net = try Mainnet()
        let id = try net.fund(budget(500, days: 0))
        let unused = Address(Community.signingKey(77).publicKey)
        #expect(
            try net.attempt(pay(id, Amount(1), to: unused), by: bob) == "bank.balance_too_small")
        for module in [ModuleAccounts.bondedPool, ModuleAccounts.deposits, id.account] {
            #expect(
                try net.attempt(pay(id, .whole(1), to: module), by: bob)
                    == "bank.recipient_is_module")
        }
        try net.pause(.streams)
        #expect(try net.attempt(pay(id, .whole(1), to: carol), by: bob).hasSuffix("paused"))
        #expect(try net.attempt(.closeStream(id), by: bob) == "ok")
    }

    @Test func `invalid terms are rejected at submission`() throws {
        let net = try Mainnet()
        let short = CommunityDecision.budget(
            manager: bob, AssetBalance(amount: .whole(1)), over: day, lifetime: day)
        for (decision, code) in [
            (grant(["a"], reviewer: carol), "stream.own_reviewer"),
            (grant(["a", "a"], reviewer: bob), "stream.milestones"),
            (grant([], reviewer: bob), "stream.milestones"), (short, "stream.lifetime"),
            (grant(["a"], reviewer: ModuleAccounts.treasury), "gov.payment_to_module"),
        ] {
            #expect(try net.attempt(net.submission([.community(decision)])) == code)
        }
        let old = try Mainnet(.two, age: 0)
        #expect(try old.attempt(.closeStream(StreamID(1)), by: bob) == "tx.needs_version")
    }
}
