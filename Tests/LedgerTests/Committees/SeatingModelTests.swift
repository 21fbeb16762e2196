import Chain
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

@Suite struct SeatingModelTests {
    @Test func `overlapping membership votes of version 5 end as in the model`() throws {
        var reached: Set<String> = []
        for seed in 1...scaled(12, full: 200) as ClosedRange<UInt64> {
            var run = try SeatingRun(seed: seed)
            if seed == 1 { try run.fillVacancyDuringElection() }
            for _ in 0..<120 { try run.step() }
            try run.net.chain.auditRecords()
            reached.formUnion(run.reached)
        }
        let wanted: Set = [
            "restructuring", "ordinary election", "election after an appointment", "empty seats",
            "vacancy", "appointment", "election after a newer vacancy", "reopened", "stale vacancy",
            "older election", "older appointment", "became a restructuring",
            "awaited an appointment",
        ]
        #expect(wanted.subtracting(reached) == [])
    }
}

/// Submits the same random membership votes to a chain and to the model. All of them pass.
private struct SeatingRun {
    private let seed: Comment
    private let dice: Dice
    private let world: CommitteeWorld
    private var model: SeatingModel
    private var candidates: [UInt64: [Address]] = [:]
    private(set) var reached: Set<String> = []

    var net: Mainnet { world.net }

    init(seed: UInt64) throws {
        (self.seed, dice) = ("seed \(seed)", Dice(seed: seed))
        let members = Array(Community.accounts[..<5])
        world = try CommitteeWorld(term: 0, Roster(members, threshold: 3), revision: .five)
        model = SeatingModel(members: members, threshold: 3)
    }

    /// Random steps rarely reach this: the newer vote must end before the older one.
    mutating func fillVacancyDuringElection() throws {
        try callElection(seats: 7)
        for day in 0..<50 {
            if day == 3 { try appoint(leaving: 1, joining: 1, threshold: 3) }
            try append([], after: Milliseconds.day)
            try voteAndCompare()
        }
    }

    mutating func step() throws {
        switch dice.below(20) {
        case 0...2:
            try callElection(seats: dice.oneIn(5) ? dice.pick([3, 4, 5, 7]) : model.seats ?? 5)
        case 3...5:
            let change = dice.pick([(1, 1), (1, 1), (0, 1), (2, 2), (1, 0), (3, 3), (0, 0)])
            try appoint(
                leaving: change.0, joining: change.1,
                threshold: dice.oneIn(8) ? 2 : model.threshold)
        case 6 where model.members.count > 1:
            let member = dice.pick(model.members)
            try append([(member, .committee(.resign(committee: world.address)))])
            model.members.removeAll { $0 == member }
        case 7...9:
            for view in unfinished(.queued) where view.isReopenable {
                let signature = PetitionSignature(proposal: view.proposal.id, kind: .reopen)
                try append(Community.operators.map { ($0, .signPetition(signature)) })
                reached.insert("reopened")
            }
        default: try append([], after: dice.pick([1, 2, 3, 7]) * Milliseconds.day)
        }
        try voteAndCompare()
    }

    private mutating func voteAndCompare() throws {
        for view in unfinished(.voting) where view.proposal.vote?.ballots == 0 {
            try append(Community.accounts.map { ($0, view.approval) })
        }
        let view = try #require(CommitteeQueries.committee(world.address, over: net.chain.state))
        let roster = Roster(model.members, threshold: UInt8(model.threshold))
        try #require(view.committee.roster == roster, seed)
        try #require(view.tenure.map { Int($0.seats) } == model.seats, seed)
        try #require(view.tenure?.isAppointed ?? false == model.isAppointed, seed)
    }

    private func unfinished(_ status: ProposalStatus) -> [ProposalView] {
        GovernanceQueries.proposals(status: status, limit: 20, over: net.chain.state)
    }

    private var term: UInt64 { dice.pick([0, 60, 100]) * Milliseconds.day }

    private mutating func callElection(seats: Int) throws {
        let fits = model.threshold <= seats && model.threshold > seats / 2
        let threshold = fits ? model.threshold : seats / 2 + 1
        let vote = SeatingModel.Vote(
            appointees: nil, seats: seats, threshold: threshold, term: term)
        let id = try submit(
            .electing(seats: UInt8(seats), threshold: UInt8(threshold), term: vote.term), vote,
            discussion: Milliseconds.day)
        let count = dice.oneIn(3) ? threshold : seats
        let standing = Array(Community.accounts.dropFirst(dice.below(5)).prefix(count))
        try append(standing.map { ($0, .committee(.stand(id, deposit: .whole(100)))) })
        candidates[id.value] = CommitteeQueries.candidates(of: id, over: net.chain.state).candidates
            .map(\.account)
    }

    private mutating func appoint(leaving: Int, joining: Int, threshold: Int) throws {
        let outsiders = Community.accounts.filter { !model.members.contains($0) }
        let members = Array(model.members.dropFirst(leaving) + outsiders.prefix(joining))
        guard (1...7).contains(members.count) else { return }
        let threshold = min(members.count, threshold)
        let vote = SeatingModel.Vote(
            appointees: members, seats: members.count, threshold: threshold, term: term)
        try submit(.appointing(Roster(members, threshold: UInt8(threshold)), term: vote.term), vote)
    }

    @discardableResult
    private mutating func submit(
        _ decision: Decision, _ vote: SeatingModel.Vote, discussion: UInt64 = 0
    )
        throws -> ProposalID
    {
        let id = GovernanceQueries.lastProposal(over: net.chain.state).advanced(by: 1)
        let action = CommunityAction.propose(.of([[decision]]), discussion: discussion)
        try append([(Mainnet.alice, .community(action))])
        try #require(GovernanceQueries.lastProposal(over: net.chain.state) == id, seed)
        model.submit(id.value, vote)
        return id
    }

    private mutating func append(_ moves: [(Address, Action)], after time: UInt64 = 1_000) throws {
        let transactions = moves.map { net.chain.signed(net.chain.transaction([$1], from: $0)) }
        let events = try net.chain.append(transactions, after: time).events
        for case .governance(.statusChanged(let id, let status)) in events {
            let proposal = try net.proposal(id)
            if status == .voting { try open(proposal) }
            if status.isFinal { model.ended.insert(id.value) }
            if proposal.steps.last?.reason?.code == "election.awaits_appointment" {
                try #require(model.mustWait(id.value), seed)
                reached.insert("awaited an appointment")
            }
            guard status.isFinal, proposal.vote?.isPassing == true else { continue }
            let (vote, wasAppointed) = (try #require(model.votes[id.value]), model.isAppointed)
            try #require(!model.mustWait(id.value), seed)
            let winners = candidates[id.value] ?? []
            let failure = model.execute(id.value, winners: winners, now: net.now.value)
            try #require(status == (failure == nil ? .executed : .expired), seed)
            reached.insert(failure ?? kind(of: vote))
            guard failure == nil, vote.appointees == nil else { continue }
            if model.hasNewerVacancy(than: id.value) {
                reached.insert("election after a newer vacancy")
            }
            if wasAppointed, !vote.restructures { reached.insert("election after an appointment") }
            if vote.restructures, winners.count < vote.seats { reached.insert("empty seats") }
        }
    }

    private mutating func open(_ proposal: Proposal) throws {
        model.open(proposal.id.value, height: net.chain.head.height.value, now: net.now.value)
        let track: Track =
            model.votes[proposal.id.value]?.restructures == true ? .constitution : .people
        try #require(proposal.vote?.row == net.chain.parameters.row(track), seed)
    }

    private func kind(of vote: SeatingModel.Vote) -> String {
        guard vote.appointees == nil else { return vote.fillsVacancy ? "vacancy" : "appointment" }
        return vote.restructures ? "restructuring" : "ordinary election"
    }
}
