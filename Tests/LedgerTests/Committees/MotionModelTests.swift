import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct MotionModelTests {
    @Test func `motions execute once, with a threshold of current members, as in the model`() throws
    {
        var reached: Set<String> = []
        for seed in 1...scaled(8, full: 100) as ClosedRange<UInt64> {
            var run = try MotionRun(seed: seed)
            for _ in 0..<250 { try run.step() }
            reached.formUnion(run.reached)
        }
        let refusals = [
            "executed", "rejected", "withdrawn", "expired", "voided", "not a member", "term ended",
            "below threshold", "failing action", "elected", "waiting",
        ]
        let wanted =
            refusals.map { "executeMotion: \($0)" } + [
                "openMotion: too many", "openMotion: frozen", "withdrawMotion: not the author",
                "changed vote", "execution after a failure", "execution with a new key",
                "rotation voids a quorum", "recovery voids a quorum", "seating voids a quorum",
                "resignation voids a quorum", "seating after the term", "refund of a voided motion",
            ]
        #expect(Set(wanted).subtracting(reached) == [])
    }

    @Test(arguments: Revision.allCases.filter { $0 >= .four && !$0.isDraft })
    func `motions keep the state roots of each released version`(revision: Revision) throws {
        let roots = try (1...2).map { (seed: UInt64) in
            var run = try MotionRun(seed: seed, revision: revision)
            for _ in 0..<250 { try run.step() }
            return run.net.chain.state.root.hex
        }
        #expect(roots == Self.recordedRoots[revision])
    }

    private static let recordedRoots: [Revision: [String]] = [
        .four: [
            "05c0401f112ec6bfa788ca1c9519f9278953bc3d81f48e5251050a9c9c272630",
            "09d332301936d00169845a0afc903713e431fca8020ab2cf3adce5977544d3fb",
        ],
        .five: [
            "176d0ac4d80e6c0f31e931f419383a5378f7c3d5b0ee23b6c0faefb7e4ebba4c",
            "b81dcbb7ccc01a1ec1b47ab54afd20e9a0f8b1d5ba43284c2e996b7c468ee7bb",
        ],
        .six: [
            "3702cd7199d2f06e8ce4cb70cfde57332f4216da2c6717eb48ab44442bb11c18",
            "2d078a644d9bef1038b3bba028dd35dba7186687e18d706501079216ace58e0b",
        ],
    ]
}

/// Applies the same random steps to a chain and to the model, and compares them after each.
private struct MotionRun {
    /// These recover their accounts, and the other members rotate their keys.
    private static let guarded = [0, 2, 4].map { Community.members[$0] }
    private static let guardians = Guardians(
        accounts: Community.operators.prefix(2).sorted(), needed: 2, delay: Milliseconds.day)
    private static let term = 18 * Milliseconds.day

    private let seed: Comment
    private let dice: Dice
    private let world: CommitteeWorld
    private var model: MotionModel
    private var appointment: (id: ProposalID, roster: Roster)?
    private var failed: Set<Int> = []
    private var executed: Set<MotionID> = []
    private var rekeyed: Set<Address> = []
    private(set) var reached: Set<String> = []

    var net: Mainnet { world.net }

    init(seed: UInt64, revision: Revision = .newest) throws {
        (self.seed, dice) = ("seed \(seed)", Dice(seed: seed))
        let (roster, isElected) = (
            Roster(Community.members.dropLast(), threshold: 2), seed % 2 == 0
        )
        world =
            try isElected
            ? CommitteeWorld(term: Self.term, roster, revision: revision)
            : CommitteeWorld(roster, tokens: 0, revision: revision)
        model = MotionModel(
            isElected: isElected, members: roster.members, threshold: 2,
            active: isElected ? Set(roster.members) : [Mainnet.alice])
        if isElected { model.termEnd = net.chain.genesis.time.value + Self.term }
        if isElected, revision.requiresCommitteeDelay {
            model.wait = (3 * Milliseconds.day, 14 * Milliseconds.day)
        }
        let custody = Custody(SignerSet(Community.keys[0]), guardians: Self.guardians)
        for member in Self.guarded { try net.send(.account(.setAuthority(custody)), from: member) }
    }

    mutating func step() throws {
        let sender = dice.usually(model.members) ?? dice.pick(Community.members)
        let recent = Array(model.motions.indices.suffix(6))
        let id = dice.usually(dice.oneIn(5) ? recent : model.open.suffix(3))
        switch (dice.below(100), id) {
        case (0..<30, let id?): try perform(.vote(id, approves: dice.oneIn(2)), by: sender)
        case (30..<55, let id?):
            if model.motions[id].waitEnd ?? 0 > model.now, dice.oneIn(2) {
                try net.skip(days: 3)
                try catchUp()
            }
            try perform(.execute(id), by: sender)
            guard failed.contains(id), dice.oneIn(2) else { break }
            try net.send(.give(9, to: world.address))
            model.balance += 9
            try catchUp()
            try perform(.execute(id), by: sender)
        case (55..<60, _?):
            let id = dice.pick(recent)
            try perform(.withdraw(id), by: dice.pick([sender, model.motions[id].author]))
        case (60..<68, _): try changeKeys(of: sender)
        case (68..<78, _): try net.skip(hours: dice.pick([5, 30, 100]))
        case (78..<84, _) where model.isElected && appointment == nil:
            let roster = roster()
            appointment = (try net.approve(.appointing(roster, term: Self.term)), roster)
        // A frozen self-governed committee would waste the rest of the run.
        case (84..<86, _) where model.isElected || model.members.count > model.threshold:
            try perform(.resign, by: sender)
        case (86, _) where dice.oneIn(5): for _ in 0...16 { try open(by: sender) }
        case (87..<90, let id?):
            for member in model.members { try perform(.vote(id, approves: false), by: member) }
        default: try open(by: sender)
        }
        try catchUp()
        try compare()
    }

    private func roster() -> Roster {
        let members = Community.members.filter { $0 == Mainnet.bob || !dice.oneIn(3) }
        return Roster(members, threshold: UInt8(1 + dice.below(min(3, members.count))))
    }

    private mutating func open(by author: Address) throws {
        let effects = (0...dice.below(2)).map { _ -> MotionModel.Effect in
            guard dice.oneIn(8) else { return .pay(dice.pick([1, 4, 9])) }
            let roster = roster()
            return .setMembers(roster.members, threshold: Int(roster.threshold))
        }
        let lifetime = dice.pick([
            4 * Milliseconds.second, 2 * Milliseconds.day, Motion.lifetimeMax,
        ])
        try perform(.open(effects, lifetime: lifetime), by: author)
    }

    private mutating func changeKeys(of member: Address) throws {
        let signers = SignerSet(dice.pick(Community.newcomerKeys))
        let isRecovery = Self.guarded.contains(member)
        if isRecovery {
            for guardian in Self.guardians.accounts {
                try net.send(.account(.recover(member, signers)), from: guardian)
                try catchUp()
            }
            try net.skip(days: 1)
        } else {
            try net.send(.account(.setAuthority(Custody(signers))), from: member)
        }
        try catchUp()
        let before = executable
        model.changeKeys(of: member)
        note("\(isRecovery ? "recovery" : "rotation") voids a quorum", if: executable < before)
        rekeyed.insert(member)
    }

    private mutating func perform(_ step: MotionModel.Step, by sender: Address) throws {
        let (action, start) = (action(step), net.events.count)
        let code = try net.attempt(action, from: sender)
        try catchUp()
        let (before, hadQuorum) = (model, executable > 0)
        let failure = model.apply(step, by: sender)
        try #require((code == "ok") == (failure == nil), "\(seed): \(step)")
        for case .committee(.motionEnded(let id, _, .executed)) in net.events[start...] {
            try #require(executed.insert(id).inserted, seed)
        }
        if let failure {
            if failure == "failing action", case .execute(let id) = step { failed.insert(id) }
            return note("\(action.name): \(failure)")
        }
        switch step {
        case .open: break
        case .vote(let id, let approves):
            note("changed vote", if: before.motions[id].votes[sender] == !approves)
        case .execute(let id):
            note("execution after a failure", if: failed.contains(id))
            note("execution with a new key", if: rekeyed.contains(sender))
        case .withdraw(let id): note("refund of a \(model.motions[id].status) motion")
        case .resign: note("resignation voids a quorum", if: hadQuorum)
        }
    }

    private func action(_ step: MotionModel.Step) -> Action {
        switch step {
        case .open(let effects, let lifetime):
            world.opening(effects.map(action), lifetime: lifetime)
        case .vote(let index, let approves): world.vote(id(index), approves: approves)
        case .execute(let index): world.execution(id(index))
        case .withdraw(let index): .committee(.withdraw(id(index)))
        case .resign: .committee(.resign(committee: world.address))
        }
    }

    private func action(_ effect: MotionModel.Effect) -> Action {
        switch effect {
        case .pay(let tokens): .give(tokens)
        case .setMembers(let members, let threshold):
            .committee(.setMembers(Roster(members, threshold: UInt8(threshold))))
        }
    }

    /// Gives the model the time, and the appointment if it has executed.
    private mutating func catchUp() throws {
        if let (id, roster) = appointment, let last = try net.proposal(id).steps.last,
            last.status == .executed
        {
            note("seating voids a quorum", if: executable > 0)
            note("seating after the term", if: model.now >= model.termEnd)
            model.seat(roster.members, threshold: Int(roster.threshold))
            (model.termEnd, appointment) = (last.timestamp.value + Self.term, nil)
        }
        model.advance(to: net.now.value)
    }

    private func compare() throws {
        let committee = try #require(world.committee)
        try #require(committee.roster.members == model.members, seed)
        try #require(committee.threshold == model.threshold, seed)
        try #require(committee.termEnd?.value ?? .max == model.termEnd, seed)
        try #require(Set(committee.members.filter(\.isActive).map(\.account)) == model.active, seed)
        try #require(net.tokens(of: world.address) == model.balance, seed)
        for (index, entry) in model.motions.enumerated() {
            let view = world.motion(id(index))
            try #require(view.map { $0.motion.end == nil } ?? false == entry.holdsDeposit, seed)
            guard let view else { continue }
            try #require(view.status.name == entry.status, seed)
            guard view.status == .open else { continue }
            let votes = Dictionary(grouping: view.motion.votes, by: \.member)
            try #require(
                votes.mapValues { $0.map(\.approves) } == entry.votes.mapValues { [$0] }, seed)
        }
        try net.chain.audit()
        try net.chain.auditCommittees()
    }

    private var executable: Int {
        model.open.count { model.voters(on: $0, approving: true).count >= model.threshold }
    }

    private func id(_ index: Int) -> MotionID { MotionID(UInt64(index + 1)) }

    private mutating func note(_ situation: String, if occurred: Bool = true) {
        if occurred { reached.insert(situation) }
    }
}
