import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger

/// Random histories of stake, in the ledger and counted by hand (<doc:Staking#Invariants>). A
/// failure prints its seed.
@Suite struct StakeHistoryTests {
    /// Amounts from one unit to 2^62, of any size with the same chance.
    private static func amount(
        below bits: UInt64, _ random: inout SeededGenerator
    ) -> UInt64 {
        let bits = UInt64.random(in: 0...bits, using: &random)
        return UInt64.random(in: (1 << bits) / 2...(1 << bits), using: &random) | 1
    }

    private static func step(
        _ world: inout StakeWorld, _ random: inout SeededGenerator
    ) throws(Rejection) {
        let account = Int.random(in: 0..<world.accounts.count, using: &random)
        let validator = Int.random(in: 0..<world.validators.count, using: &random)
        world.settle(account)
        let holdings = world.oracle.holdings(of: account)
        let holding = holdings.randomElement(using: &random)
        let isAll = Bool.random(using: &random)
        let part: UInt64? =
            isAll || holding == nil
            ? nil
            : holding.map {
                max(1, world.worth(of: account, in: $0) / UInt64.random(in: 1...5, using: &random))
            }
        let choice = Int.random(in: 0..<10, using: &random)
        try world.act { world throws(Rejection) in
            switch (choice, holding) {
            case (0...2, _), (_, nil):
                try world.delegate(
                    amount(below: 58, &random), to: validator, by: account)
            case (3...4, .place(let place)?):
                try world.undelegate(part, from: place, by: account)
            case (_, .bucket(let bucket)?):
                try world.cancel(part, of: bucket, by: account)
            case (5...7, .place(let place)?):
                try world.redelegate(part, from: place, to: validator, by: account)
            case (8, .place(.pool(let pool))?):
                let mode: StakeMode = isAll ? .paying : .compounding
                try Staking.setMode(mode, with: pool, world.context(account), in: &world.state)
                world.oracle.setPaying(isAll, account, .place(.pool(pool)))
            case (_, .place?):
                try Staking.claim(world.context(account), in: &world.state)
                for holding in holdings { _ = world.oracle.claim(account, holding) }
            }
        }
    }

    /// One history.
    ///
    /// - Returns: what went wrong first.
    static func history(
        _ seed: UInt64, steps: Int = 60, selfBond: UInt64? = nil, revision: Revision
    ) throws -> String? {
        var random = SeededGenerator(seed: seed)
        var world = try world(&random, selfBond, revision)
        // Nobody is cut in the block of the first deposits.
        world.advance()
        return try run(&world, steps, &random)
            ?? withdrawAll(&world) ?? world.emptyEscrows() ?? problem(in: world)
    }

    private static func world(
        _ random: inout SeededGenerator, _ selfBond: UInt64?, _ revision: Revision
    ) throws -> StakeWorld {
        try StakeWorld(
            validators: 4, accounts: 4, exitPeriod: UInt64.random(in: 1...3, using: &random),
            selfBond: selfBond ?? amount(below: 50, &random), revision: revision)
    }

    /// The history itself, after whose steps stake is where it may be.
    private static func run(
        _ world: inout StakeWorld, _ steps: Int, _ random: inout SeededGenerator
    ) throws -> String? {
        for _ in 0..<steps {
            world.releaseEscrows()
            switch Int.random(in: 0..<14, using: &random) {
            case 0:
                if let problem = elect(&world, &random) { return problem }
            case 1:
                if let problem = try close(&world, &random) { return problem }
            case 2:
                let validator = Int.random(in: 0..<4, using: &random)
                let total = world.oracle.total(with: world.validators[validator]).units
                if total > 100 {
                    world.reward(
                        UInt64.random(in: 1...total / 10, using: &random), to: validator)
                }
            case 3:
                // Often several in one block, as when an incident comes out.
                for _ in 0..<Int.random(in: 1...3, using: &random) {
                    if let problem = slash(&world, &random) { return problem }
                }
            case 4, 5:
                if let problem = giveBack(&world, &random) { return problem }
            default:
                do throws(Rejection) {
                    try step(&world, &random)
                } catch {
                    switch error {
                    case .staking, .insufficientFunds: break
                    default: return "refused: \(error.code)"
                    }
                }
            }
            if let problem = problem(in: world) { return problem }
            world.advance()
        }
        return nil
    }

    /// Holders decide to return a cut, accounts claim it, or so much time passes that something of
    /// it is over.
    private static func giveBack(
        _ world: inout StakeWorld, _ random: inout SeededGenerator
    ) -> String? {
        guard !world.losses.isEmpty else { return nil }
        let number = Int.random(in: 1...world.losses.count, using: &random)
        switch Int.random(in: 0..<16, using: &random) {
        case 0..<6:
            guard case .held = world.escrow(number)?.phase else { return nil }
            return world.returnStake(number)
        case 15:
            let most = Staking.claimPeriod(.development)
            world.advance(by: UInt64.random(in: 1...most, using: &random))
            return nil
        default:
            let account = Int.random(in: 0..<world.accounts.count, using: &random)
            return world.claimReturn(number, by: account)
        }
    }

    /// The end of an epoch with an election over all validators.
    private static func elect(
        _ world: inout StakeWorld, _ random: inout SeededGenerator
    ) -> String? {
        world.endEpoch()
        return world.elect(maximum: Int.random(in: 1...4, using: &random))
    }

    /// What an epoch pays at most.
    private static let rewardMax: UInt64 = 1 << 26

    /// The end of an epoch with rewards, inflation and downtime; who was jailed comes back.
    private static func close(
        _ world: inout StakeWorld, _ random: inout SeededGenerator
    ) throws -> String? {
        for validator in world.validators {
            guard var record: ValidatorRecord = world.state.read(.validator(validator)) else {
                return "a validator is gone"
            }
            record.commission = [0, 1, 500, 10_000][Int.random(in: 0..<4, using: &random)]
            if record.jail?.reason == .downtime {
                record.jail = nil
                record.status = .candidate
            }
            world.state.write(.validator(validator), record)
        }
        let done = world.validators.map { _ in
            [0, 9, 10, 18, 19, 20, 20][Int.random(in: 0..<7, using: &random)] as UInt64
        }
        // A reward far above what a pool had would turn the roundings of before into more than the
        // slack: such epochs end without one.
        let isSmall = world.validators.contains { validator in
            let tokens = Staking.pool(of: validator, in: world.state)?.tokens ?? 0
            return tokens > 0 && tokens < 20 * rewardMax
        }
        guard !isSmall else {
            world.endEpoch()
            return nil
        }
        let hasFees = Bool.random(using: &random)
        return try world.closeEpoch(
            done: done, fees: hasFees ? amount(below: 24, &random) : 0, elapsed: 1)
    }

    private static func slash(
        _ world: inout StakeWorld, _ random: inout SeededGenerator
    ) -> String? {
        let fractions: [UInt64] = [1, 100_000, 50_000_000, 333_333_333, 500_000_000, 1_000_000_000]
        let epoch = Epoch(
            world.epoch.value - min(world.epoch.value, UInt64.random(in: 0...5, using: &random)))
        // Evidence that is not in time is not in a block.
        if let end = world.oracle.ends[epoch.value],
            world.now > end + world.oracle.unbonding
        {
            return nil
        }
        let part =
            Int.random(in: 0..<8, using: &random) == 0
            ? 1_000_000_000 : fractions[Int.random(in: 0..<5, using: &random)]
        let (cut, expected) = world.slash(
            Int.random(in: 0..<4, using: &random), for: epoch, billionths: part)
        let slack = Exact(world.oracle.slack * UInt64(world.oracle.parts.count + 4))
        return Exact(cut).distance(to: expected) > slack
            ? "cut \(cut) instead of \(expected.units)" : nil
    }

    private static func problem(in world: StakeWorld) -> String? {
        if let difference = world.difference() { return difference }
        if let violation = Staking.violations(in: world.state).first {
            return violation.description
        }
        if let problem = world.powerProblem() { return problem }
        return world.isSupplyKept ? nil : "the supply is not the sum of the balances"
    }

    /// Everything can be taken out at the end, and nothing is left behind.
    private static func withdrawAll(_ world: inout StakeWorld) -> String? {
        for validator in world.validators {
            guard var record: ValidatorRecord = world.state.read(.validator(validator)) else {
                return "a validator is gone"
            }
            record.status = .leaving
            world.state.write(.validator(validator), record)
        }
        for round in 0..<4 {
            for account in world.accounts.indices {
                world.settle(account)
                for holding in world.holdings(of: account) {
                    guard case .place(let place) = holding else { continue }
                    do throws(Rejection) {
                        try world.act { world throws(Rejection) in
                            try world.undelegate(nil, from: place, by: account)
                        }
                    } catch .staking(.noPosition) {
                        world.oracle.drop(account, holding)
                    } catch {
                        return "cannot leave: \(error.code)"
                    }
                }
            }
            for _ in 0..<(round == 0 ? 12 : 3) { world.endEpoch() }
        }
        let left = world.state.balance(of: ModuleAccounts.bondedPool).value
        if left != 0 { return "\(left) are left in the bonded pool" }
        return Staking.violations(in: world.state).first?.description
    }

    private static let partCount: UInt64 = 8

    private static let count = scaled(96, all: 96, full: 200, variable: "ALTHING_STAKE_HISTORIES")

    /// Every fourth history is longer and has bonds that are large beside what an epoch pays, so
    /// that every epoch pays. The revisions take turns.
    @Test(arguments: 0..<partCount)
    func `random histories keep what is counted by hand`(_ part: UInt64) throws {
        for seed in stride(from: part + 1, through: max(Self.count, part + 1), by: 8) {
            let revision = Revision.allCases[Int(seed / 8) % Revision.allCases.count]
            let problem =
                seed % 4 == 0
                ? try Self.history(seed, steps: 90, selfBond: 1 << 40, revision: revision)
                : try Self.history(seed, revision: revision)
            #expect(problem == nil, "seed \(seed)")
            if problem != nil { return }
        }
    }

    /// Who takes a unit less than it has of a paying position keeps its mode with what is left.
    @Test func `a history in which dust stays in its mode is counted by hand`() throws {
        #expect(
            try Self.history(66_284, steps: 90, selfBond: 1 << 40, revision: .one) == nil)
    }

    @Test(arguments: [Revision.one, .four, .five, .six])
    func `the same random history has the same root in every process`(revision: Revision) throws {
        // Swift seeds its hashes anew in each process, so that each run is another one.
        var roots: [String] = []
        for seed in 1...4 as ClosedRange<UInt64> {
            var random = SeededGenerator(seed: seed)
            var world = try Self.world(&random, 1 << 40, revision)
            world.advance()
            #expect(try Self.run(&world, 120, &random) == nil)
            let base = MemoryState()
            let changes = StateTree.apply(world.state.takeWrites(), version: 1, over: base)
            roots.append(changes.root.hex)
        }
        #expect(roots == Self.recordedRoots[revision])
    }

    private static let recordedRoots: [Revision: [String]] = [
        .one: [
            "b92fcecd9d047aba341cb15715047a93b157d52550dffb39108ba40148450056",
            "7437238d535699f384d151d92d4f339bf84795ddff794f402caa73e7a9da890f",
            "ec7c7fd279954e99beabb136b8490595ccdb72ff3d400ab7375b2a562ff932b0",
            "8452281926e1dcb2e66804e0d6f147b76794564b13dbf3ecef662f8264c3b541",
        ],
        .four: [
            "ef002a2b5a3e348c55e5ed2c96fa0f3612f75a1cc9b4a816d061efd42e42b9c3",
            "c59662d5f3bebae913dbaac4725f59432900cb976b28df6f3d74ae6f5156d285",
            "b0d0633223742429e33c8a97ede438816d6d1f4d87969a4b83df8bad3d57815d",
            "718630aa11f406cb167674d33b7e4474328f3c9379c225ad2f18e07938ab12ee",
        ],
        .five: [
            "ef002a2b5a3e348c55e5ed2c96fa0f3612f75a1cc9b4a816d061efd42e42b9c3",
            "c59662d5f3bebae913dbaac4725f59432900cb976b28df6f3d74ae6f5156d285",
            "b0d0633223742429e33c8a97ede438816d6d1f4d87969a4b83df8bad3d57815d",
            "718630aa11f406cb167674d33b7e4474328f3c9379c225ad2f18e07938ab12ee",
        ],
        .six: [
            "ef002a2b5a3e348c55e5ed2c96fa0f3612f75a1cc9b4a816d061efd42e42b9c3",
            "c59662d5f3bebae913dbaac4725f59432900cb976b28df6f3d74ae6f5156d285",
            "b0d0633223742429e33c8a97ede438816d6d1f4d87969a4b83df8bad3d57815d",
            "718630aa11f406cb167674d33b7e4474328f3c9379c225ad2f18e07938ab12ee",
        ],
    ]
}
