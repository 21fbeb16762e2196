import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Restarts under mainnet rules. Each of the six validators has a sixth of the power.
@Suite struct RestartTests {
    private static let lost = Array(Community.operators[3...])

    private func restart(
        _ net: Mainnet, without absent: [Address] = [], _ amendments: Amendment...
    ) throws {
        try net.chain.restart(without: absent, Continuation.Terms(amendments: amendments))
        try net.chain.audit()
    }

    /// The part of the current validators' power that the lost operators hold, in percent.
    private func lostPower(_ net: Mainnet) -> UInt64 {
        let set = net.chain.instance.validators
        let seats = set.validators.filter {
            let owner = Queries.validator(key: $0.key, over: net.chain.state)?.operatorAddress
            return owner.map(Self.lost.contains) == true
        }
        return 100 * seats.reduce(0) { $0 + $1.power } / set.totalPower
    }

    private func unjailLostValidators(_ net: Mainnet) throws -> [String] {
        try Self.lost.map { try net.attempt(.staking(.unjail), from: $0) }
    }

    private func replacement(
        _ net: Mainnet, of index: Int = 0, key: Int = 500, signer: Int? = nil, block: Digest? = nil,
        genesis: Digest? = nil
    ) throws -> Amendment {
        let (account, header) = (Community.operators[index], try #require(net.chain.lastHeader))
        let proven = ProvenKey(
            Community.signingKey(key), chainID: Community.chainID, operatorAddress: account)
        let transaction = Transaction.keyReplacement(
            by: account, to: proven, profile: nil, on: Community.chainID,
            after: block ?? header.hash)
        let owner = Community.signingKey(signer ?? index)
        let signature = owner.sign(
            transaction.signBytes(genesisHash: genesis ?? header.genesisHash))
        return .replaceKey(
            SignedTransaction(
                transaction: transaction,
                signatures: [TransactionSignature(key: owner.publicKey, signature: signature)]))
    }

    @Test(arguments: [Revision.two, .three, .four, .newest])
    func `excluded stake returns only through the daily allowance`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 1)
        let old = net.chain.state
        try restart(net, without: Self.lost)
        let outlook = RestartOutlook(try #require(net.chain.genesis.continuation), over: old)
        #expect(outlook.canHaltAfter == 4 * Milliseconds.day)
        #expect(try unjailLostValidators(net) == ["ok", "ok", "ok"])
        try net.wait(days: 4)
        #expect((20..<33).contains(lostPower(net)))
        try net.wait(days: 6)
        #expect(lostPower(net) >= 49)
    }

    @Test func `format 1 still gives an excluded validator all its power back`() throws {
        let net = try Mainnet(.four, age: 1)
        try net.chain.restart(without: Self.lost, nil)
        #expect(try unjailLostValidators(net) == ["ok", "ok", "ok"])
        try net.wait(days: 1)
        #expect(lostPower(net) >= 49)
    }

    @Test func `an excluded validator's delegator takes no power elsewhere`() throws {
        let net = try Mainnet(age: 1)
        try restart(net, without: [Community.operators[0]])
        let target = Community.operators[1]
        let before = CountedStake.counted(of: target, in: State(over: net.chain.state))
        try net.send(
            .staking(.redelegate(from: .pool(Community.operators[0]), to: target, amount: .all)))
        #expect(CountedStake.counted(of: target, in: State(over: net.chain.state)) == before)
    }

    /// Alice has half of the stake behind the first validator, and moves it just before the halt.
    /// After one epoch's end, the destination has that power in the restart's own seats.
    @Test(arguments: [0, 1], [false, true])
    func `a restart removes the power that has just moved`(epochEnds: UInt64, isFormatThree: Bool)
        throws
    {
        let (hostile, target) = (Community.operators[0], Community.operators[1])
        let net = try Mainnet(age: 1) { genesis in
            genesis.delegations = [
                GenesisDelegation(
                    delegator: Mainnet.alice, validator: hostile, amount: .whole(600_000))
            ]
        }
        func epoch() -> Epoch { Queries.epoch(over: net.chain.state) }
        func isNeeded() -> Bool {
            let seats = Queries.seats(of: epoch(), over: net.chain.state)
            let power = seats.first { $0.record.operatorAddress == target }?.power ?? 0
            return 3 * power >= net.chain.instance.validators.totalPower
        }
        let start = epoch()
        while epoch() == start { try net.append([]) }
        try net.send(.staking(.redelegate(from: .pool(hostile), to: target, amount: .all)))
        while epoch() < start.advanced(by: 1 + epochEnds) { try net.append([]) }

        let old = net.chain.state
        var terms = Continuation.Terms(amendments: [.retire(hostile)])
        terms.deactivatesMovedStake = isFormatThree
        try net.chain.restart(without: [], terms)
        let genesis = net.chain.genesis
        #expect(try Genesis(decoding: genesis.encoded()) == genesis)
        #expect(genesis.continuation?.terms?.format == (isFormatThree ? 3 : 2))
        let outlook = RestartOutlook(try #require(genesis.continuation), over: old)
        #expect(outlook.movedStake.map(\.validator) == [target])
        #expect(outlook.canHaltAfter == (isFormatThree ? 4 * Milliseconds.day : 0))
        #expect(isNeeded() == (!isFormatThree && epochEnds == 1))
        try net.wait(days: 1)
        #expect(isNeeded() == !isFormatThree)
        try net.wait(days: 9)
        #expect(isNeeded())
    }

    @Test func `a seat keeps no power from stake that has moved on`() throws {
        let (hostile, target) = (Community.operators[0], Community.operators[1])
        let net = try Mainnet(age: 1) { genesis in
            genesis.delegations = [
                GenesisDelegation(
                    delegator: Mainnet.alice, validator: hostile, amount: .whole(600_000))
            ]
        }
        try net.send(.staking(.redelegate(from: .pool(hostile), to: target, amount: .all)))
        let start = Queries.epoch(over: net.chain.state)
        while Queries.epoch(over: net.chain.state) == start { try net.append([]) }
        let moved = MovedStake(from: [hostile], in: State(over: net.chain.state))
        let lot = try #require(moved.positions.first).lot
        try net.send(.staking(.redelegate(from: .lot(lot), to: hostile, amount: .all)))

        var terms = Continuation.Terms(amendments: [.retire(hostile)])
        terms.deactivatesMovedStake = true
        try net.chain.restart(without: [], terms)
        let set = net.chain.instance.validators
        #expect(set.validators.allSatisfy { 3 * $0.power < set.totalPower })
        let deactivated = try #require(net.chain.genesis.continuation?.terms?.deactivatedPower)
        #expect(Amount(deactivated) > .whole(599_000))
    }

    /// Alice parks waiting stake at the destination, then swaps it for her counted stake, so that
    /// her shares there do not change.
    @Test func `waiting stake does not hide a move`() throws {
        let (hostile, target) = (Community.operators[0], Community.operators[1])
        let amount = Amount.whole(400_000)
        let net = try Mainnet(age: 0) { genesis in
            genesis.delegations = [
                GenesisDelegation(delegator: Mainnet.alice, validator: hostile, amount: amount)
            ]
        }
        try net.send(.staking(.delegate(validator: hostile, amount: amount)))
        let move = StakingAction.redelegate(
            from: .pool(hostile), to: target, amount: .tokens(amount))
        try net.send(.staking(move))
        let moved = MovedStake(from: [hostile], in: State(over: net.chain.state))
        let lot = try #require(moved.positions.first).lot
        while Queries.epoch(over: net.chain.state) < Epoch(2) { try net.append([]) }
        try net.send(.staking(move))
        try net.send(.staking(.undelegate(from: .lot(lot), amount: .tokens(amount))))
        while Queries.epoch(over: net.chain.state) < Epoch(3) { try net.append([]) }

        var terms = Continuation.Terms(amendments: [.retire(hostile)])
        terms.deactivatesMovedStake = true
        try net.chain.restart(without: [], terms)
        let deactivated = try #require(net.chain.genesis.continuation?.terms?.deactivatedPower)
        #expect(Amount(deactivated) > .whole(350_000))
    }

    @Test func `unbonding part of an earlier redelegation costs the rest no power`() throws {
        let net = try Mainnet(age: 0)
        let (hostile, target) = (Community.operators[0], Community.operators[1])
        try net.send(.staking(.redelegate(from: .pool(hostile), to: target, amount: .all)))
        let moved = MovedStake(from: [hostile], in: State(over: net.chain.state))
        let lot = try #require(moved.positions.first).lot
        while Queries.epoch(over: net.chain.state) < Epoch(3) { try net.append([]) }
        try net.send(.staking(.undelegate(from: .lot(lot), amount: .tokens(.whole(1)))))
        #expect(MovedStake(from: [hostile], in: State(over: net.chain.state)).positions.isEmpty)
    }

    @Test(arguments: [false, true])
    func `unbonding stake that could return is part of the halt warning`(isMoved: Bool) throws {
        let hostile = Community.operators[0]
        let net = try Mainnet(age: 1) { genesis in
            genesis.delegations = [
                GenesisDelegation(
                    delegator: Mainnet.alice, validator: hostile, amount: .whole(600_000))
            ]
        }
        var place = StakePlace.pool(hostile)
        if isMoved {
            try net.send(
                .staking(.redelegate(from: place, to: Community.operators[1], amount: .all)))
            let moved = MovedStake(from: [hostile], in: State(over: net.chain.state))
            place = .lot(try #require(moved.positions.first).lot)
        }
        try net.send(.staking(.undelegate(from: place, amount: .all)))
        let old = net.chain.state
        try restart(net, without: [hostile])
        let outlook = RestartOutlook(try #require(net.chain.genesis.continuation), over: old)
        #expect(outlook.canHaltAfter == 4 * Milliseconds.day)
    }

    /// One delegator left in an earlier epoch of the same exit period, and another has just moved
    /// between two remaining validators.
    @Test func `a restart leaves other moved stake its power, and keeps format 2`() throws {
        let net = try Mainnet(age: 0)
        let (hostile, target) = (Community.operators[0], Community.operators[1])
        try net.send(.staking(.redelegate(from: .pool(hostile), to: target, amount: .all)))
        while Queries.epoch(over: net.chain.state) < Epoch(3) { try net.append([]) }
        try net.send(
            .staking(.redelegate(from: .pool(Community.operators[2]), to: target, amount: .all)),
            from: Community.members[2])
        let before = CountedStake.counted(of: target, in: State(over: net.chain.state))
        var terms = Continuation.Terms()
        terms.deactivatesMovedStake = true
        try net.chain.restart(without: [hostile], terms)
        #expect(net.chain.genesis.continuation?.terms?.format == 2)
        #expect(CountedStake.counted(of: target, in: State(over: net.chain.state)) >= before)
    }

    @Test func `a removed validator's loss of its seat costs no other seat its gain`() throws {
        let net = try Mainnet(age: 0)
        try net.send(.staking(.leave), from: Community.operators[0])
        try net.send(
            .staking(
                .redelegate(
                    from: .pool(Community.operators[2]), to: Community.operators[1], amount: .all)),
            from: Community.members[2])
        while Queries.epoch(over: net.chain.state) == .zero { try net.append([]) }
        var terms = Continuation.Terms(amendments: [.retire(Community.operators[0])])
        terms.deactivatesMovedStake = true
        try net.chain.restart(without: [], terms)
        #expect(net.chain.genesis.continuation?.terms?.format == 2)
    }

    @Test func `without an allowance, the exclusion lasts an unbonding period`() throws {
        let net = try Mainnet(.one, age: 1)
        try restart(net, without: Self.lost)
        #expect(try unjailLostValidators(net).allSatisfy { $0 == "staking.jailed" })
    }

    @Test(arguments: [Revision.four, .newest])
    func `retiring is permanent, takes no tokens and frees the fast track`(revision: Revision)
        throws
    {
        let net = try Mainnet(revision, age: 1)
        let (old, account) = (net.chain.state, Self.lost[0])
        let (balance, bond) = (net.tokens(of: account), Queries.bonded(of: account, over: old))
        let retired = Community.operators[1...].map(Amendment.retire)
        try net.chain.restart(without: [], Continuation.Terms(amendments: retired))
        let outlook = RestartOutlook(try #require(net.chain.genesis.continuation), over: old)
        #expect(outlook.blockedTracks.contains(.fast) && outlook.blockedTracksLater.isEmpty)
        #expect(outlook.canHaltAfter == 4 * Milliseconds.day, "their delegators can move")
        #expect(net.chain.genesis.continuation?.terms?.lostSeats.count == 5)
        #expect(try unjailLostValidators(net).allSatisfy { $0 == "staking.not_jailed" })
        try net.wait(days: 28)
        try net.send(.staking(.claim), from: account)
        #expect(lostPower(net) == 0)
        #expect(net.tokens(of: account) + 2 >= balance + bond.value / Community.token)
    }

    @Test(arguments: [Revision.four, .newest])
    func `operators replace all consensus keys, and keep their power`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 1)
        let amendments = try (0..<6).map { try replacement(net, of: $0, key: 500 + $0) }
        try net.chain.restart(without: [], Continuation.Terms(amendments: amendments))
        let genesis = net.chain.genesis
        #expect(try Genesis(decoding: genesis.encoded()) == genesis)
        for _ in 0..<3 {
            let keys = Set(net.chain.instance.validators.validators.map(\.key))
            #expect(keys == Set((500..<506).map { Community.signingKey($0).publicKey }))
            try net.wait(hours: 6)
        }
    }

    @Test func `a key replacement needs the operator, this chain, this block and a new key`() throws
    {
        let net = try Mainnet(age: 1)
        guard case .replaceKey(let valid) = try replacement(net) else { return }
        var stolen = valid.transaction
        stolen.actions.insert(.transfer(to: Mainnet.bob, asset: .native, amount: .whole(1)), at: 0)
        let signature = Community.signingKey(0).sign(
            stolen.signBytes(genesisHash: net.chain.genesis.hash))
        let mark = TransactionSignature(key: Community.keys[0], signature: signature)
        let forgeries = [
            try replacement(net, signer: 1), try replacement(net, block: .zero),
            try replacement(net, genesis: .zero), try replacement(net, key: 101),
            .replaceKey(SignedTransaction(transaction: valid.transaction, signatures: [])),
            .replaceKey(SignedTransaction(transaction: stolen, signatures: [mark])),
        ]
        for forgery in forgeries {
            #expect(throws: ContinuationProblem.self) { try restart(net, forgery) }
        }
        // Nor is the signed file a transaction that the old chain would execute.
        #expect(try net.attempt(valid) == "tx.expired")
    }

    @Test(arguments: Revision.newestTwo)
    func `a restart pauses a module until its time is over`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 1)
        try restart(net, .pause(ModulePause(module: .transfers, duration: Milliseconds.day)))
        let payment = Action.transfer(to: Mainnet.bob, asset: .native, amount: .whole(1))
        let signed = net.chain.signed(net.chain.transaction([payment], from: Mainnet.alice))
        #expect(try net.attempt(signed) == "gov.paused")
        try net.wait(hours: 25)
        try net.send(payment)
    }

    @Test(arguments: [Revision.one, .four, .newest])
    func `a proposal that is due is cancelled before it can execute`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let id = try net.approve(.payBob(10))
        try net.wait(for: id, toLeave: .voting)
        guard case .queued(let eta) = try net.proposal(id).phase else {
            Issue.record("the proposal did not pass")
            return
        }
        try net.chain.append(after: eta.value - net.now.value - 1)
        let balance = net.tokens(of: Mainnet.bob)
        try restart(net, .cancel(id))
        try net.wait(days: 1)
        #expect(try net.proposal(id).status == .cancelled)
        #expect(try net.proposal(id).deposit.refund == .all)
        #expect(net.tokens(of: Mainnet.bob) == balance)
        let problem = #expect(throws: ContinuationProblem.self) { try restart(net, .cancel(id)) }
        #expect(problem?.rejection != nil)
    }

    @Test(arguments: 1...6 as ClosedRange<UInt64>)
    func `any history survives a restart with every amendment`(seed: UInt64) throws {
        var history = RandomHistory(seed % 2 == 0 ? .four : .newest, kind: .main)
        try history.run(RandomHistory.program(seed: seed, steps: 150))
        let state = history.chain.state
        let next = Queries.seats(of: Queries.epoch(over: state).advanced(by: 1), over: state)
        let gone = Queries.validators(over: state, limit: .max).map(\.operatorAddress)
            .filter { $0 != next.first?.record.operatorAddress }
        let amendments =
            GovernanceQueries.unfinished(over: state).map { Amendment.cancel($0.id) }
            + gone.prefix(2).map(Amendment.retire)
            + [.pause(ModulePause(module: .contracts, duration: Milliseconds.hour))]
        var terms = Continuation.Terms(amendments: amendments)
        terms.deactivatesMovedStake = true
        try history.chain.restart(without: Array(gone.dropFirst(2).prefix(1)), terms)
        try history.chain.audit()
        #expect(GovernanceQueries.unfinished(over: history.chain.state).isEmpty)
        try history.run(RandomHistory.program(seed: 100 + seed, steps: 100))
    }

    @Test func `only an unused sequence rules out a transaction`() throws {
        let net = try Mainnet(age: 0)
        let payment = [Action.transfer(to: Mainnet.bob, asset: .native, amount: .whole(1))]
        func isRuledOut(_ transaction: Transaction) -> Bool {
            let state = net.chain.state
            return Lanes.ruleOut(
                transaction, through: net.chain.head.height,
                account: state.value(for: StateKey.account(Mainnet.alice).bytes),
                lanes: state.value(for: StateKey.lanes(Mainnet.alice).bytes))
        }
        let sent = [0, 7].map { net.chain.transaction(payment, from: Mainnet.alice, lane: $0) }
        #expect(sent.allSatisfy(isRuledOut))
        try net.append(sent.map { net.chain.signed($0) })
        var reusingTheLane = sent[1]
        reusingTheLane.validUntil = sent[1].validUntil.advanced(by: 1)
        #expect(isRuledOut(reusingTheLane))
        for _ in 0..<30 {
            // The lane is forgotten meanwhile.
            #expect(!sent.contains(where: isRuledOut))
            try net.append([])
        }
    }
}
