import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// The security page's remedies for holders and restarts. Each also shows its fault.
@Suite(.slow) struct RemedyTests {
    private let alice = Mainnet.alice
    private let bob = Mainnet.bob

    /// Bob has a twelfth of the stake.
    /// Remedy for ALT-02.
    @Test(arguments: [false, true])
    func `without the second call, an unopposed minority recalls nothing`(isOff: Bool) throws {
        let net = try Mainnet()
        try net.enactQuickly(.budgeting(900, for: alice))
        if isOff {
            try #require(
                try net.outcome(of: net.approve(.setting(.secondCall, to: 0))) == .executed)
        }
        let id = try net.propose([.recallStream(StreamID(1))])
        try net.vote(.allYes, on: id, by: [bob])
        #expect(try net.outcome(of: id) == (isOff ? .rejected : .executed))
    }

    /// Remedy for ALT-11.
    @Test func `members stake with their own validator if founders fill the others`() throws {
        let net = try Mainnet(age: 0) { genesis in
            genesis.delegations = []
            genesis.validators = Community.validators(selfBond: .whole(1_000))
        }
        func stake(_ tokens: UInt64, with validator: Address) -> Action {
            .staking(.delegate(validator: validator, amount: .whole(tokens)))
        }
        for validator in Community.operators {
            try net.send(stake(18_990, with: validator), from: Mainnet.carol)
            let code = try net.attempt(stake(5_000, with: validator), from: bob)
            #expect(code == "staking.stake_above_backing")
        }
        try net.bond(1_000)
        try net.send(stake(5_000, with: alice), from: bob)
        let first = try net.propose([.payBob(1)])
        try net.wait(for: first, toLeave: .deposit)
        #expect(try net.attempt(net.ballot(on: first), from: bob) == "ok")
    }

    /// A sponsor pays the default price for an account record that has no deposit.
    /// Remedy for ALT-14.
    @Test(arguments: [false, true])
    func `a higher price floor makes records without a deposit dearer`(isRaised: Bool) throws {
        let net = try Mainnet()
        if isRaised { try net.enactQuickly(.setting(.general(.priceFloor), to: Ratio(1, 100))) }
        let key = Community.signingKey(999).publicKey
        var transaction = net.chain.transaction([.account(.stop)], from: Address(key))
        (transaction.feePayer, transaction.maxFee) = (alice, Amount(10_000))
        let signatures = [key, Community.keys[6]].map {
            TransactionSignature(key: $0, signature: Community.signature)
        }
        let signed = SignedTransaction(transaction: transaction, signatures: signatures)
        #expect(try net.attempt(signed) == (isRaised ? "fee.below_floor" : "ok"))
    }

    /// Remedy for ALT-15.
    @Test func `a retired validator's record goes after its last delegator has unbonded`() throws {
        let (net, validator) = (try Mainnet(age: 0), Community.operators[0])
        func isRecorded() -> Bool {
            Queries.validator(operator: validator, over: net.chain.state) != nil
        }
        try net.send(.staking(.leave), from: validator)
        try net.wait(days: 30)
        #expect(isRecorded())
        let exit = Action.staking(.undelegate(from: .pool(validator), amount: .all))
        try net.send(exit)
        // The operator may have earned commission in the validator's last epochs.
        _ = try net.attempt(exit, from: validator)
        try net.wait(days: 30)
        #expect(!isRecorded())
    }

    @Test(arguments: [false, true])
    func `a kept signature for a later sequence is harmless once it has expired`(waits: Bool) throws
    {
        let net = try Mainnet(age: 0)
        var later = net.chain.transaction([.give(1)], from: alice)
        later.sequence += 1
        let kept = net.chain.signed(later)
        while waits, net.chain.head.height < later.validUntil { try net.append([]) }
        try net.send(.give(1))
        #expect(try net.attempt(kept) == (waits ? "tx.expired" : "ok"))
    }

    /// Bob's stake leaves the destination in the epoch in which Alice's arrives.
    /// Remedy for ALT-37.
    @Test(arguments: [false, true])
    func `retiring the destination removes power that an equal exit hides`(isRetired: Bool) throws {
        let (hostile, target) = (Community.operators[0], Community.operators[1])
        let net = try Mainnet(age: 1) { genesis in
            genesis.delegations = [(Mainnet.alice, hostile), (Mainnet.bob, target)].map {
                GenesisDelegation(delegator: $0.0, validator: $0.1, amount: .whole(600_000))
            }
        }
        func epoch() -> Epoch { Queries.epoch(over: net.chain.state) }
        let start = epoch()
        while epoch() == start { try net.append([]) }
        try net.send(.staking(.redelegate(from: .pool(hostile), to: target, amount: .all)))
        try net.send(
            .staking(.redelegate(from: .pool(target), to: Community.operators[2], amount: .all)),
            from: bob)
        while epoch() < start.advanced(by: 2) { try net.append([]) }

        let retired = isRetired ? [hostile, target] : [hostile]
        var terms = Continuation.Terms(amendments: retired.map(Amendment.retire))
        terms.deactivatesMovedStake = true
        try net.chain.restart(without: [], terms)
        let seat = net.chain.instance.validators.validators.first {
            Queries.validator(key: $0.key, over: net.chain.state)?.operatorAddress == target
        }
        #expect((Amount(seat?.power ?? 0) > .whole(600_000)) == !isRetired)
    }

    /// Alice moved stake three epochs ago, and has just changed both of her positions.
    /// Remedy for ALT-40.
    @Test(arguments: [false, true])
    func `keeping moved stake spares an honest redelegation`(isKept: Bool) throws {
        let net = try Mainnet(age: 0)
        let (removed, target) = (Community.operators[0], Community.operators[1])
        try net.send(
            .staking(.redelegate(from: .pool(removed), to: target, amount: .tokens(.whole(50_000))))
        )
        let moved = MovedStake(from: [removed], in: net.state)
        let lot = try #require(moved.positions.first).lot
        while Queries.epoch(over: net.chain.state) < Epoch(3) { try net.append([]) }
        for place in [StakePlace.pool(removed), .lot(lot)] {
            try net.send(.staking(.undelegate(from: place, amount: .tokens(.whole(1)))))
        }
        let before = CountedStake.counted(of: target, in: net.state)
        var terms = Continuation.Terms()
        terms.deactivatesMovedStake = !isKept
        try net.chain.restart(without: [removed], terms)
        #expect((CountedStake.counted(of: target, in: net.state) >= before) == isKept)
    }
}
