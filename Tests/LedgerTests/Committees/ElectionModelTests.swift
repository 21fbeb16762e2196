import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Cumulative elections. `ApprovalModelTests` covers those of version 7.
@Suite struct ElectionModelTests {
    @Test(arguments: [Revision.five, .six])
    func `counters equal a recount, and the winners are those of the model`(revision: Revision)
        throws
    {
        var reached: Set<String> = []
        for seed in 1...scaled(80, full: 600) as ClosedRange<UInt64> {
            var run = try ElectionRun(seed: seed, revision)
            try run.nominate(isCrowded: seed % 10 == 0)
            try run.vote()
            try run.close()
            reached.formUnion(run.reached)
        }
        let wanted: Set = [
            "displacement", "changed ballot", "override", "representative after an override",
            "remainder", "tie for the last seat", "extension for new winners", "extensions used up",
            "quorum", "veto", "approval", "too few leaders", "mandate", "seated", "empty seat",
            "quota", "forfeit", "forfeit of a full list", "dropped leader",
        ]
        #expect(wanted.subtracting(reached) == [])
    }

    @Test(arguments: Revision.allCases.filter { $0 >= .four && !$0.isDraft })
    func `elections keep the state roots of each released version`(revision: Revision) throws {
        let roots = try (1...4).map { (seed: UInt64) in
            var run = try ElectionRun(seed: seed, revision)
            try run.nominate(isCrowded: seed == 2)
            try run.vote()
            try run.close()
            return run.net.chain.state.root.hex
        }
        #expect(roots == Self.recordedRoots[revision])
    }

    private static let recordedRoots: [Revision: [String]] = [
        .four: [
            "dd178cfca898152bfb0d89d507f15c453a801aa973988e44aa97e654a52749aa",
            "62a229ac16f1a1ac5a3570dd1b15241134dc1e8cfa3ff7be903e35ac2265394a",
            "633929d9c6ae997a9f90e85bce3182fb89851f0ac5fd663286d7ce4326a50757",
            "ca8b1e70165c4a29aa16887e4dce353dc37b60394753816ed60038b3e2fcbda1",
        ],
        .five: [
            "0c9bee7c3da28ff6b1d24cb3d8e1f867b83517fcb6893f8aa7b0d4842b92a8a1",
            "11a65d428498325f9685a641718470ffa31cd85adcf354fb3cc56a4b518f46fb",
            "e3a3353e3f38ec15557a6d3305f45135de8f04fe81e22e50597716136173e383",
            "7d7fa4d2ad66a1f59e5bb12e18e56197784bb641d27ecbe8942f620802876936",
        ],
        .six: [
            "57c3b3afc0e2f7fe7d2a315f03c6a0975d9eb9c7a98ffeba4e9b24a7fec984a2",
            "299af7fb76d7eda11e9c64f950cd373e78eea063123a24e55324b5f6f0eb55f1",
            "4f2db8453532ec18678d45aa6b19d89785ee07898ac67ff1786c07c2a47fa364",
            "ee4dede8144402f733d76abd307dcd623c06fe6c3547852ad138ababe6787b53",
        ],
    ]
}

/// Holds the same random election on a chain and in the model, and compares them after each step.
private struct ElectionRun {
    private let seed: Comment
    private let dice: Dice
    private let world: ElectionWorld
    private var model: ElectionModel
    private(set) var reached: Set<String> = []

    var net: Mainnet { world.net }

    init(seed: UInt64, _ revision: Revision) throws {
        let dice = Dice(seed: seed)
        let seats = dice.pick([1, 2, 3, 3, 5, 5, 7])
        var model = ElectionModel(
            seats: seats, threshold: dice.usually([seats / 2 + 1]) ?? seats,
            version: revision == .four ? 4 : revision == .five ? 5 : 6)
        let setup = Community.accounts.map { account -> [Action] in
            model.stake[account] = 100_000 * Community.token
            if dice.oneIn(3) {
                let list = Community.accounts[..<3].filter { $0 != account && !dice.oneIn(3) }
                    .sorted().map {
                        Representative(account: $0, weight: dice.pick([2_500, 3_333]))
                    }
                for entry in list {
                    model.delegations[account, default: [:]][entry.account] = UInt64(entry.weight)
                }
                return [
                    .representation(RepresentationAction(group: .people, representatives: list))
                ]
            }
            // Equal stakes produce ties, and odd ones remainders.
            guard seed % 2 == 0 else { return [] }
            let more = Community.token + dice.next() % (200_000 * Community.token)
            model.stake[account]? += more
            return [.staking(.delegate(validator: Community.operators[0], amount: Amount(more)))]
        }
        let plan = Decision.electing(seats: UInt8(seats), threshold: UInt8(model.threshold))
        world = try ElectionWorld(plan, revision: revision) { net in
            for (account, actions) in zip(Community.accounts, setup) {
                for action in actions { try net.send(action, from: account) }
            }
        }
        (self.seed, self.dice, self.model) = ("seed \(seed)", dice, model)
    }

    mutating func nominate(isCrowded: Bool) throws {
        let (count, steps) = isCrowded ? (40, 140) : (model.seats + 3, 2 * model.seats + 8)
        for step in 0..<steps {
            if step == steps * 4 / 5 { try net.sendNext(at: world.lock) }
            let (nominee, isLate) = (step < count ? step : dice.below(count), step >= steps * 4 / 5)
            let (account, before) = (ElectionWorld.nominees[nominee], world.list)
            if step >= count, model.candidates.count > model.threshold, dice.oneIn(8) {
                let isAccepted = model.withdraw(account, isLate: isLate)
                try #require(try (world.withdraw(nominee) == "ok") == isAccepted, seed)
            } else {
                let deposit = dice.pick(
                    [100_000_000, 199_999_999, 200_000_000, 400_000_000] as [UInt64])
                let isAccepted = model.stand(account, deposit: deposit, isLate: isLate)
                let code = try world.stand(nominee, deposit: Amount(deposit))
                try #require((code == "ok") == isAccepted, seed)
                note(
                    "displacement",
                    if: before.candidates.count == 32 && before.hash != world.list.hash)
            }
            let expected = model.candidates.map { Nominee($0.account, deposit: Amount($0.deposit)) }
            try #require(world.list.candidates == expected, seed)
        }
        try world.openVote()
    }

    mutating func vote() throws {
        let confirm = model.rules.confirmDays * Milliseconds.day
        var end = try world.vote().openedAt.advanced(by: model.rules.days * Milliseconds.day)
        let (latest, dissent) = (end.advanced(by: 5 * confirm), dice.pick([2, 8, 30]))
        // With a quorum of abstentions and few Yes votes, the mandate decides.
        let isApathetic = dice.oneIn(3)
        if isApathetic { for _ in 0..<3 { try cast(.abstain) } }
        for _ in 0..<dice.pick(isApathetic ? [1, 2, 2] : [2, 4, 5, 12, 40]) {
            if dice.oneIn(2), net.now < end.lowered(by: 2 * Milliseconds.hour) {
                try net.sendNext(at: end.lowered(by: Milliseconds.hour))
            }
            let before = model.winners
            try cast(dice.oneIn(dissent) ? dice.pick([.no, .abstain, .veto]) : split())
            let (vote, winners) = (try world.vote(), model.winners)
            if winners != before, net.now.advanced(by: confirm) > end {
                note("extension for new winners", if: !before.isEmpty && !winners.isEmpty)
                note("extensions used up", if: end == latest)
                end = min(latest, net.now.advanced(by: confirm))
            }
            try #require(vote.election?.votes == model.votes, seed)
            try #require(vote.tally.yes == model.yes, seed)
            try #require(vote.winners.map { model.candidates[$0].account } == winners, seed)
            try #require(vote.end == end, seed)
        }
    }

    mutating func close() throws {
        if model.version >= 6 { try ratify() }
        let (status, winners, votes) = (try net.skipToEnd(of: world.id), model.winners, model.votes)
        let roster = try #require(world.board).roster
        note(model.obstacle ?? "seated")
        try #require((status == .executed) == !winners.isEmpty, seed)
        if winners.isEmpty {
            try #require(roster == CommitteeWorld.trio, seed)
        } else {
            try #require(
                roster.members == winners && roster.threshold == model.threshold, seed)
            note("dropped leader", if: winners.count < model.leaders.count)
            note("empty seat", if: winners.count < model.seats)
            let (yes, lowest) = (model.yes, model.survivors.map { votes[$0] }.min())
            for (candidate, count) in zip(model.candidates.map(\.account), votes) {
                note("tie for the last seat", if: count == lowest && !winners.contains(candidate))
                guard count * UInt64(model.seats + 1) > yes else { continue }
                // From version 5, the mandate can need that seat to stay empty.
                let mayBeDropped = model.version > 4 && winners.count < model.leaders.count
                try #require(roster.members.contains(candidate) || mayBeDropped, seed)
                note("quota")
            }
        }
        for (nominee, account) in ElectionWorld.nominees.enumerated() {
            var loss: UInt64 = 0
            if let index = model.candidates.firstIndex(where: { $0.account == account }) {
                try #require(try world.attempt(.claimDeposit(world.id), by: nominee) == "ok", seed)
                loss = model.candidates[index].deposit - model.refund(of: index)
                note(winners.isEmpty ? "forfeit of a full list" : "forfeit", if: loss > 0)
            }
            try #require(net.units(of: account) + loss == 10_000 * Community.token, seed)
        }
        try net.chain.audit()
    }

    private func ratify() throws {
        for _ in 0..<30
        where try net.ratification(of: world.id) == nil && !net.proposal(world.id).status.isFinal {
            try net.skip(days: 1)
        }
        let ratification = net.ratification(of: world.id)
        try #require((ratification != nil) == model.needsRatification, seed)
        if let ratification { try net.vote(.allYes, on: ratification, by: Community.accounts) }
    }

    private func split() -> ElectionModel.Choice {
        let patterns: [[UInt64]] = [
            [10_000], [5_000, 5_000], [7_001, 2_999], [6_000, 2_000, 2_000], [3_333, 3_333, 3_334],
            [2_000, 2_000, 2_000, 2_000, 2_000],
        ]
        var weights = model.candidates.map { _ in UInt64(0) }
        for weight in dice.pick(patterns.filter { $0.count <= model.seats }) {
            weights[dice.below(weights.count)] += weight
        }
        return .split(weights)
    }

    private mutating func cast(_ choice: ElectionModel.Choice) throws {
        let voter = dice.pick(Community.accounts)
        let action =
            switch choice {
            case .split(let weights): try world.ballot(weights: weights)
            case .no: try net.ballot(on: world.id, .allNo)
            case .abstain: try net.ballot(on: world.id, .allAbstain)
            case .veto: try net.ballot(on: world.id, .allVeto)
            }
        try net.send(action, from: voter)
        if let old = model.ballots.updateValue(choice, forKey: voter) {
            return note("changed ballot", if: old != choice)
        }
        for case (let other, .split(let weights)) in model.ballots {
            note("override", if: model.delegations[voter]?[other] != nil)
            note("representative after an override", if: model.delegations[other]?[voter] != nil)
            note("remainder", if: weights[0] * model.power(of: other) % 10_000 > 0)
        }
    }

    private mutating func note(_ situation: String, if occurred: Bool = true) {
        if occurred { reached.insert(situation) }
    }
}
