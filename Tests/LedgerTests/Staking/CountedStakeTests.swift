import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger

/// New stake that counts little by little in elections.
@Suite struct CountedStakeTests {
    private static let day = Milliseconds.day

    private func raised(
        _ weights: [UInt64], before: [UInt64], power: UInt64, hours: UInt64
    ) -> [UInt64] {
        CountedStake.raised(
            weights, before: before, power: UInt128(power), elapsed: hours * Milliseconds.hour)
    }

    // MARK: The rule

    @Test func `a tenth of the power a day is shared in proportion to what waits`() {
        // Six hours of a day: <doc:WeightedSimplex#Parent-rule> % of 8,000 are 200, for 1,000 and
        // 3,000 that wait.
        #expect(
            raised([5_000, 4_000, 3_000], before: [4_000, 4_000, 0], power: 8_000, hours: 6)
                == [4_050, 4_000, 150])
    }

    @Test func `what is within the tenth counts at once, and so does a loss`() {
        #expect(
            raised([4_100, 90, 10], before: [4_000, 100, 0], power: 8_000, hours: 6)
                == [4_100, 90, 10])
    }

    @Test func `the smallest joiner counts with a unit, and everybody where nobody has a seat`() {
        #expect(raised([10, 1_000_000], before: [10, 0], power: 10, hours: 1) == [10, 1])
        #expect(raised([0, 1_000_000], before: [10, 0], power: 0, hours: 1) == [0, 1_000_000])
    }

    @Test func `an epoch that seems to last for months counts for six hours`() {
        #expect(
            raised([100_000, 100_000], before: [100_000, 0], power: 100_000, hours: 5_000)
                == raised([100_000, 100_000], before: [100_000, 0], power: 100_000, hours: 6))
    }

    @Test func `random joiners and members together never gain more, and lose nothing but stake`() {
        var random = SeededGenerator(seed: 12)
        for _ in 0..<3_000 {
            let count = Int.random(in: 1...40, using: &random)
            func amounts() -> [UInt64] {
                (0..<count).map { _ in
                    UInt64.random(
                        in: 0...1 << UInt64.random(in: 0...57, using: &random), using: &random)
                }
            }
            let (weights, before) = (amounts(), amounts())
            let power = zip(weights, before).reduce(UInt64(0)) { $0 + min($1.0, $1.1) }
            let hours = UInt64.random(in: 0...6, using: &random)
            let after = raised(weights, before: before, power: power, hours: hours)
            var gained: UInt128 = 0
            for (weight, (before, after)) in zip(weights, zip(before, after)) {
                #expect(after <= weight && after >= min(weight, before))
                gained += UInt128(after - min(weight, before))
            }
            let allowed = UInt128(power) * UInt128(hours) / 240
            #expect(power == 0 || gained <= allowed + UInt128(count))
        }
    }

    // MARK: On a chain

    private func world(_ revision: Revision, _ kind: ChainKind) throws -> EpochWorld {
        try EpochWorld(
            epochLength: 16, election: .byStake, revision: revision, kind: kind
        ) { parameters in
            try parameters.set("staking.minSelfBond", to: .integer(1_000))
        }
    }

    /// A member's stake becomes fifty times what it was. How many ten-thousandths of the power
    /// has it, epoch for epoch, each of two hours?
    private func shares(_ revision: Revision, _ kind: ChainKind) throws -> [UInt64] {
        var world = try world(revision, kind)
        let owner = world.genesis.validators[0].operatorAddress
        let person = EpochWorld.people[0]
        var transaction = Transaction(
            chainID: world.genesis.chainID, sender: person.address, sequence: 0, lane: 0,
            validUntil: Height(1_000), maxFee: Amount(2_000_000), gasLimit: 2_000_000,
            actions: [
                .staking(.delegate(validator: owner, amount: Amount(19_000_000_000)))
            ])
        transaction.memo = []
        let signed = SignedTransaction(transaction: transaction, signatures: [person.mark])
        let block = try world.append([signed], after: 1)
        #expect(block.execution.receipts.map(\.status.code) == ["ok"])
        var shares: [UInt64] = []
        for epoch in 2...5 as ClosedRange<UInt64> {
            while world.epoch < Epoch(epoch) { try world.append(after: 450_000) }
            let set = world.instance.validators
            let seat = try #require(set.validators.first { $0.key == EpochWorld.key(0) })
            shares.append(seat.power * 10_000 / set.totalPower)
        }
        #expect(Invariants.violations(over: world.state).isEmpty)
        return shares
    }

    @Test(arguments: [Revision.three, .newest])
    func `stake that comes at once takes a chain over in weeks, not in an hour`(revision: Revision)
        throws
    {
        // Twenty times the bond of one of four is 87 % of everything.
        #expect(try shares(.one, .test)[0] > 3_000)
        let shares = try shares(revision, .test)
        // The clock of the chain adds at most two minutes for each block: sixteen are 32 minutes.
        #expect((2_500..<2_525).contains(shares[0]), "\(shares)")
        #expect((shares[0] + 1..<2_600).contains(shares[3]), "\(shares)")
    }

    /// A world whose validators have bonds of 1,000 of which all count.
    private func counting(_ revision: Revision) throws -> StakeWorld {
        var world = try StakeWorld(
            validators: 3, accounts: 1, selfBond: 1_000, revision: revision, kind: .test)
        for validator in world.validators {
            CountedStake.startIndex(of: validator, world.clock, in: &world.state)
        }
        let records = world.validators.compactMap {
            world.state.read(.validator($0), as: ValidatorRecord.self)
        }
        let set = try ValidatorSet(records.map { Validator(key: $0.consensusKey, power: 1) })
        CountedStake.keep(
            Staking.contenders(records, after: set, in: world.state), in: &world.state)
        return world
    }

    private func counted(_ world: StakeWorld) -> [UInt64] {
        world.validators.map { CountedStake.counted(of: $0, in: world.state) }
    }

    @Test(arguments: [Revision.three, .newest])
    func `waiting stake moves first and takes no counted stake along`(revision: Revision) throws {
        var world = try counting(revision)
        try world.delegate(3_000, to: 0, by: 3)
        // A quarter of what is there counts.
        #expect(counted(world) == [1_000, 1_000, 1_000])
        try world.redelegate(2_000, from: .pool(world.validators[0]), to: 1, by: 3)
        #expect(counted(world) == [1_000, 1_000, 1_000])
    }

    @Test(arguments: [Revision.three, .newest])
    func `who is in jail gains nothing and takes nothing from the others`(revision: Revision) throws
    {
        var world = try counting(revision)
        try world.delegate(9_000, to: 0, by: 3)
        try world.delegate(3_000, to: 1, by: 3)
        let key = StateKey.validator(world.validators[0])
        var record: ValidatorRecord = try #require(world.state.read(key))
        record.status = .jailed
        record.jail = Jail(reason: .downtime, until: Timestamp(0))
        world.state.write(key, record)
        let records = world.validators.compactMap {
            world.state.read(.validator($0), as: ValidatorRecord.self)
        }
        let set = try ValidatorSet(records.map { Validator(key: $0.consensusKey, power: 1) })
        let raised = CountedStake.raise(
            Staking.contenders(records, after: set, in: world.state),
            elapsed: 6 * Milliseconds.hour, in: world.state)
        // <doc:WeightedSimplex#Parent-rule> % of 3,000.
        #expect(raised.map(\.power) == [1_000, 1_075, 1_000])
    }

    @Test func `a chain of development counts all stake at the next election`() throws {
        #expect(try shares(.newest, .development)[0] > 8_600)
    }
}
