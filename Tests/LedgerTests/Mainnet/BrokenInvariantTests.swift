import Chain
import Codec
import Cryptography
import StateTree
import Synchronization
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Each test damages the state as a ledger bug would, and follows one path to the damage.
@Suite final class BrokenInvariantTests: Sendable {
    private let reports = Mutex<[(violation: BrokenInvariant, stage: BrokenInvariant.Stage)]>([])
    private var stages: [BrokenInvariant.Stage] { reports.withLock { $0.map(\.stage) } }

    private static let validator = Community.operators[0]
    private static let unbond = Action.staking(.undelegate(from: .pool(validator), amount: .all))
    private static let transfer = Action.transfer(
        to: Mainnet.bob, asset: .native, amount: .whole(1))

    /// Appends an empty block that also makes these changes.
    private static func damage(_ net: Mainnet, _ body: (inout State) throws -> Void) throws {
        let before = net.chain.state
        let writes = try net.chain.append().execution.changes.writes
        var (state, overlay) = (State(over: net.chain.state), Overlay(base: before))
        try body(&state)
        for write in writes + state.takeWrites() {
            if let value = write.value {
                overlay.set(write.key, to: value)
            } else {
                overlay.remove(write.key)
            }
        }
        net.chain.state = before
        net.chain.state.apply(
            StateTree.apply(
                overlay.takeWriteList().all, version: net.chain.head.height.value, over: before))
    }

    /// Gives Alice more shares than her validator's pool has.
    private static func inflateShares(
        _ net: Mainnet, in holding: StakeHolding = .place(.pool(validator))
    ) throws {
        try damage(net) { state in
            let key = StateKey.staking(.position(Mainnet.alice, holding))
            var position = try #require(state.read(key, as: StakePosition.self))
            position.shares *= 10
            state.write(key, position)
        }
    }

    private func executor(_ net: Mainnet) -> BlockExecutor<MemoryState> {
        var executor = net.chain.executor
        executor.onViolation = { [self] violation, stage in
            reports.withLock { $0.append((violation, stage)) }
        }
        return executor
    }

    private func build(_ transactions: [SignedTransaction], on net: Mainnet) -> BuiltBlock? {
        var executor = executor(net)
        return executor.build(net.chain.draft(transactions), shouldStop: { false })
    }

    @Test(arguments: Revision.newestTwo)
    func `a leader drops the transaction, which leaves no trace`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        try Self.inflateShares(net)
        let bad = net.chain.signed(
            net.chain.transaction([Self.transfer, Self.unbond], from: Mainnet.alice))
        let good = [Community.members[2], Mainnet.alice].map {
            net.chain.signed(net.chain.transaction([Self.transfer], from: $0))
        }
        let built = try #require(build([good[0], bad, good[1]], on: net))
        #expect(built.dropped == [bad.id])
        #expect(built.block.body.transactions == good)
        #expect(built.block.hash == build(good, on: net)?.block.hash)
        #expect(stages == [.building])
        #expect(reports.withLock { $0.first?.violation.transaction } == bad.id)
    }

    @Test func `a validator finds the block invalid`() throws {
        let (leader, net) = (try Mainnet(age: 0), try Mainnet(age: 0))
        try leader.chain.append()
        try Self.inflateShares(net)
        let bad = net.chain.signed(net.chain.transaction([Self.unbond], from: Mainnet.alice))
        let block = try leader.chain.append([bad]).block
        var executor = executor(net)
        #expect(executor.execute(block, verified: { .restored($0) }) == .invalid)
        #expect(stages == [.verification])
    }

    @Test func `a simulation returns an error, not a failed receipt`() throws {
        let net = try Mainnet(age: 0)
        try Self.inflateShares(net)
        #expect(throws: BrokenInvariant.self) {
            try net.chain.simulate(net.chain.transaction([Self.unbond], from: Mainnet.alice))
        }
    }

    @Test func `admission returns an error`() throws {
        let net = try Mainnet(age: 0)
        try net.send(Self.unbond)
        try net.wait(days: net.chain.parameters.unbonding / Milliseconds.day + 10)
        let holdings = StakeQueries.holdings(
            of: Mainnet.alice, limit: 1, at: net.chain.point, over: net.chain.state)
        try Self.inflateShares(net, in: try #require(holdings.first).holding)
        var transaction = net.chain.transaction([Self.transfer], from: Mainnet.alice)
        // More than her balance, so that admission values her matured stake.
        transaction.maxFee = .whole(1_050_000)
        #expect(throws: BrokenInvariant.self) {
            try Ledger.admit(
                net.chain.signed(transaction), at: net.chain.head.height, time: net.now,
                over: net.chain.state, rules: Rules(over: net.chain.state))
        }
    }

    @Test func `after a violation in a block step, no block is built and queries work`() throws {
        let net = try Mainnet()
        let id = try net.approve(.payBob(10))
        try net.wait(for: id, toLeave: .voting)
        try Self.damage(net) { $0.remove(.proposalContent(id)) }
        var executor = executor(net)
        let draft = net.chain.draft([], after: 10 * Milliseconds.day)
        #expect(executor.build(draft, shouldStop: { false }) == nil)
        #expect(Set(stages) == [.building])
        #expect(try net.proposal(id).status == .queued)
    }

    @Test func `evidence that breaks an invariant keeps no transaction out`() throws {
        let net = try Mainnet(age: 0)
        try Self.damage(net) { $0.remove(.balance(ModuleAccounts.bondedPool, .native)) }
        let good = net.chain.signed(net.chain.transaction([Self.transfer], from: Mainnet.alice))
        var executor = executor(net)
        let built = executor.build(
            net.chain.draft([good], evidence: net.chain.doubleSigning(by: 0)), shouldStop: { false }
        )
        #expect(built?.block.body.transactions == [good])
        #expect(stages == [.building])
    }

    @Test func `a violation survives a revert and a discarded copy`() {
        let state = State(over: MemoryState())
        var copy = state
        copy.checkpoint()
        copy.violate("planted")
        copy.revert()
        #expect(throws: BrokenInvariant(invariant: "planted", transaction: nil)) {
            try state.checkInvariants()
        }
    }

    @Test func `without a handler, a violation fails the test`() async {
        await #expect(processExitsWith: .failure) {
            guard let net = try? Mainnet(age: 0),
                (try? BrokenInvariantTests.inflateShares(net)) != nil
            else { return }
            let transaction = net.chain.transaction(
                [BrokenInvariantTests.unbond], from: Mainnet.alice)
            try? net.append([net.chain.signed(transaction)])
        }
    }
}
