import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// Since revision two deposits outbid each other: a line is for those who put up most, not for
/// those who came first.
@Suite struct GovernanceOutbidTests {
    /// What a text proposal needs on a development chain.
    private static let required: UInt64 = 10_000_000

    /// Votes on texts take a day, and two of them may be open.
    private func world(
        places: UInt64 = 2, powers: [UInt64] = [40, 30, 20, 10], revision: Revision = .newest
    ) throws -> GovernanceWorld {
        var parameters = Parameters.development
        try parameters.set("gov.textPlaces", to: .integer(places))
        try parameters.set("gov.textPeriod", to: .integer(Milliseconds.day))
        return GovernanceWorld(powers: powers, parameters: parameters, revision: revision)
    }

    private func entries(_ world: GovernanceWorld, _ range: StateKeyRange) -> [ProposalID] {
        world.state.entries(in: range, limit: 100).map { State.decode($0.value) }
    }

    private func line(_ world: GovernanceWorld) -> [ProposalID] {
        entries(
            world,
            StateKeyRange(
                from: .waiting(.text, deposit: Amount(.max), ProposalID(0)),
                to: .waiting(.text, deposit: .zero, ProposalID(.max))))
    }

    // MARK: Deposits

    @Test func `a first deposit and an added one may be above what is required`() throws {
        var world = try world()
        let first = try world.submit(deposit: Amount(3 * Self.required))
        #expect(world.proposal(first).deposit.required == Amount(Self.required))
        #expect(world.proposal(first).deposit.missing == .zero)
        let second = try world.submit(deposit: Amount(2_000_000))
        try world.deposit(5 * Self.required, to: second, by: world.outsider)
        #expect(world.escrow == 8 * Self.required + 2_000_000)
        world.advance()
        #expect([first, second].map { world.status($0) } == [.voting, .voting])
        #expect(throws: Rejection.governance(.notInDeposit(second, .voting))) {
            try world.deposit(Self.required, to: second, by: world.outsider)
        }
        // Without a quorum a fifth of all that was deposited is lost, not of what was required.
        let treasury = world.treasury
        world.advance(by: Milliseconds.day)
        #expect(world.treasury == treasury + (8 * Self.required + 2_000_000) / 5)
        try world.claim(second, by: world.outsider)
        #expect(world.balance(world.outsider) == GovernanceWorld.wealth - Self.required)
        try world.claim(first, by: world.voters[0])
        try world.claim(second, by: world.voters[0])
        #expect(world.escrow == 0)
        #expect(world.isSound)
    }

    @Test func `nobody deposits more than there is`() throws {
        var world = try world()
        #expect(throws: Rejection.self) { try world.submit(deposit: Amount(.max)) }
        let id = try world.submit()
        #expect(throws: Rejection.self) { try world.deposit(.max, to: id, by: world.outsider) }
        #expect(world.isSound)
    }

    @Test func `under revision one a complete deposit takes nothing more`() throws {
        var world = try world(revision: .one)
        let id = try world.submit()
        #expect(throws: Rejection.governance(.depositComplete(id))) {
            try world.deposit(Self.required, to: id, by: world.outsider)
        }
    }

    @Test func `who waits moves up with its deposit, and gets no more time by it`() throws {
        var world = try world()
        for _ in 0..<2 { try world.submit() }
        world.advance()
        let waiting = try (0..<3).map { _ in try world.submit() }
        #expect(line(world) == waiting)
        let phase = world.proposal(waiting[2]).phase
        world.advance(by: Milliseconds.hour)
        try world.deposit(Self.required / 2, to: waiting[2], by: world.outsider)
        #expect(line(world) == [waiting[2], waiting[0], waiting[1]])
        #expect(world.proposal(waiting[2]).phase == phase)
        try world.deposit(Self.required / 2 + 1, to: waiting[1], by: world.voters[3])
        #expect(line(world) == [waiting[1], waiting[2], waiting[0]])
        // Both places become free, and go to those who put up most.
        world.advance(by: Milliseconds.day)
        #expect(waiting.map { world.status($0) } == [.deposit, .voting, .voting])
        #expect(line(world) == [waiting[0]])
        #expect(world.isSound)
    }

    @Test func `nobody fills the list of a proposal that waits without outbidding for it`() throws {
        var world = try world(powers: [UInt64](repeating: 1, count: 65))
        for _ in 0..<2 { try world.submit() }
        world.advance()
        let id = try world.submit()
        // Its part if all of the deposit came from the 63 places that are left.
        let least = Self.required.dividedUp(by: 63)
        #expect(
            throws: Rejection.governance(
                .depositTooLow(deposit: Amount(least - 1), minimum: Amount(least)))
        ) { try world.deposit(least - 1, to: id, by: world.outsider) }
        for voter in 1..<40 {
            let sum = world.proposal(id).deposit.sum.value
            let places = UInt64(64 - world.proposal(id).deposit.depositors)
            try world.deposit(sum.dividedUp(by: places), to: id, by: world.voters[voter])
        }
        // The rest costs more and more: the last place as much as all before it.
        #expect(world.proposal(id).deposit.sum.value > 2 * Self.required)
        try world.deposit(Self.required / 64, to: id, by: world.voters[0])
        #expect(world.isSound)
    }

    @Test func `whoever waits is paid back whole, whatever it deposited`() throws {
        var world = try world()
        for _ in 0..<2 { try world.submit() }
        world.advance()
        let id = try world.submit(by: world.voters[1])
        try world.deposit(Self.required - 1, to: id, by: world.outsider)
        world.advance()
        #expect(world.status(id) == .deposit)
        try world.cancel(id, by: world.voters[1])
        try world.claim(id, by: world.voters[1])
        try world.claim(id, by: world.outsider)
        #expect(world.balance(world.voters[1]) == GovernanceWorld.wealth)
        #expect(world.balance(world.outsider) == GovernanceWorld.wealth)
        #expect(world.isSound)
    }

    // MARK: Places

    @Test func `twice the least open deposit opens a place more, four times a second one`() throws {
        var world = try world()
        for deposit in [Self.required + 7, 3 * Self.required] {
            try world.submit(deposit: Amount(deposit))
        }
        world.advance()
        for factor in [2, 4, 8] as [UInt64] {
            let price = factor * (Self.required + 7)
            let id = try world.submit(deposit: Amount(price - 1))
            world.advance()
            #expect(world.status(id) == .deposit, "\(factor)")
            // One unit alone is dust.
            try world.deposit(price.dividedUp(by: 63), to: id, by: world.outsider)
            world.advance()
            #expect(world.status(id) == .voting, "\(factor)")
        }
        #expect(Governance.openCount(of: .text, in: world.state) == 5)
        #expect(world.isSound)
    }

    @Test func `all the money there is opens few places more`() throws {
        var world = try world(places: 1)
        var deposit = Self.required
        var count = 0
        while deposit <= GovernanceWorld.wealth / 4 {
            let id = try world.submit(by: world.voters[count % 4], deposit: Amount(deposit))
            world.advance()
            #expect(world.status(id) == .voting)
            deposit *= 2
            count += 1
        }
        #expect(count == 15)
        let last = try world.submit(deposit: Amount(Self.required * 2))
        world.advance()
        #expect(world.status(last) == .deposit)
    }

    @Test func `when the cheapest votes end, the least deposit is another one`() throws {
        var world = try world()
        try world.submit()
        world.advance()
        world.advance(by: Milliseconds.hour)
        try world.submit(deposit: Amount(4 * Self.required))
        try world.submit(deposit: Amount(5 * Self.required))
        world.advance()
        #expect(Governance.openCount(of: .text, in: world.state) == 3)
        world.advance(by: 23 * Milliseconds.hour)
        #expect(Governance.openCount(of: .text, in: world.state) == 2)
        let id = try world.submit(deposit: Amount(8 * Self.required - 1))
        world.advance()
        #expect(world.status(id) == .deposit)
        try world.deposit(Self.required, to: id, by: world.outsider)
        world.advance()
        #expect(world.status(id) == .voting)
        world.advance(by: 2 * Milliseconds.day)
        #expect(entries(world, .openDeposits(of: .text)).isEmpty)
        #expect(Governance.openCount(of: .text, in: world.state) == 0)
    }

    @Test func `a vote that a petition opens again holds its place again`() throws {
        var world = try world()
        let id = try world.openProposal()
        try world.vote(0, .allYes, on: id)
        #expect(entries(world, .openDeposits(of: .text)) == [id])
        var proposal = world.proposal(id)
        let old = proposal
        proposal.phase = .queued(eta: world.block.now.advanced(by: 1_000))
        Governance.store(proposal, replacing: old, in: &world.state)
        #expect(entries(world, .openDeposits(of: .text)).isEmpty)
        try world.petition(0, .reopen, id)
        #expect(world.status(id) == .voting)
        #expect(entries(world, .openDeposits(of: .text)) == [id])
    }

    // MARK: The change of the rules

    @Test func `votes of revision one are not in the index, and count as what their row asks`()
        throws
    {
        var world = try world(revision: .one)
        let old = try (0..<2).map { _ in try world.submit() }
        world.advance()
        #expect(entries(world, .openDeposits(of: .text)).isEmpty)
        world.upgrade(to: .two)
        world.advance()
        // A ballot stores the proposal anew, and adds no entry.
        try world.vote(0, .allYes, on: old[0])
        #expect(entries(world, .openDeposits(of: .text)).isEmpty)
        let new = try world.submit(deposit: Amount(2 * Self.required - 1))
        world.advance()
        #expect(world.status(new) == .deposit)
        try world.deposit((2 * Self.required).dividedUp(by: 63), to: new, by: world.outsider)
        world.advance()
        #expect(world.status(new) == .voting)
        // Now there is one in the index: the next place costs four times as much as that one.
        let sum = world.proposal(new).deposit.sum.value
        let next = try world.submit(deposit: Amount(4 * sum - 1))
        world.advance()
        #expect(world.status(next) == .deposit)
        try world.deposit(Self.required, to: next, by: world.outsider)
        world.advance()
        #expect(world.status(next) == .voting)
        world.advance(by: 2 * Milliseconds.day)
        world.advance()
        #expect((old + [new, next]).allSatisfy { world.status($0).isFinal })
        #expect(entries(world, .openDeposits(of: .text)).isEmpty)
        #expect(Governance.openCount(of: .text, in: world.state) == 0)
        #expect(world.isSound)
    }

    @Test func `who waited since revision one can be outbid and outbid others`() throws {
        var world = try world(revision: .one)
        let ids = try (0..<4).map { _ in try world.submit() }
        world.advance()
        #expect(ids.map { world.status($0) } == [.voting, .voting, .deposit, .deposit])
        world.upgrade(to: .two)
        world.advance()
        try world.deposit(Self.required, to: ids[3], by: world.outsider)
        #expect(line(world) == [ids[3], ids[2]])
        world.advance()
        #expect(ids.map { world.status($0) } == [.voting, .voting, .deposit, .voting])
    }
}
