import Chain
import Cryptography
import StateTree

@testable import Ledger
@testable import LedgerFixtures

/// The honest side of a search. Each attentive holder looks once a day, does only what the clients
/// offer, and casts at most `ballotsMax` ballots by hand.
final class Holders {
    private static let ballotsMax = 10
    private static let (day, no) = (Milliseconds.day, BallotWeights(no: 10_000))
    /// More than the attacker could ever deposit.
    private static let largeDeposit = Amount.whole(50_000)

    /// Something that must happen in time.
    private struct Task<ID> {
        let id: ID
        let height: Height
        let deadline: Timestamp
    }

    private let net: SearchChain
    private let dice: Dice
    private var looks: [Timestamp]
    /// Whether they have seen the board try a raid.
    private var distrustsBoard = false
    private let recallsOnlyWhenSuspended: Bool
    private var hasFundedBoard = false
    private var payment: Task<MotionID>?
    private var recall: Task<ProposalID>?

    init(_ net: SearchChain, dice: Dice) {
        (self.net, self.dice) = (net, dice)
        looks = SearchChain.holders.map { _ in net.now.advanced(by: dice.next() % Self.day) }
        recallsOnlyWhenSuspended = dice.oneIn(2)
    }

    var nextLook: Timestamp { looks.min() ?? net.now }

    func look() throws {
        guard let index = looks.firstIndex(of: nextLook) else { return }
        try net.advance(to: looks[index])
        looks[index] = looks[index].advanced(by: Self.day)
        let holder = SearchChain.holders[index]
        if dice.oneIn(8) { try callEmergencyVote(as: holder) }
        if dice.oneIn(8) { try payAnybody(as: holder) }
        if net.revision.hasApprovalVotes, dice.oneIn(24) { try callApprovalVote(as: holder) }
        try object(as: holder)
        if index == 0 {
            try fundOrRecall(as: holder)
            try runPayroll()
        }
        try vote(as: holder)
    }

    /// Everybody but the attacker votes Yes, as on an uncontroversial proposal.
    func pass(_ decision: Decision) throws {
        guard let id = try propose([decision], deposit: Self.largeDeposit, as: SearchChain.passive),
            let proposal = net.proposal(id)
        else { return }
        let voters = Community.operators + SearchChain.holders + [SearchChain.passive]
        try net.append(voters.map { ($0, [proposal.ballot(.allYes)]) })
    }

    /// Returns after the next block, in which the vote can open.
    private func propose(_ decisions: [Decision], deposit: Amount? = nil, as holder: Address) throws
        -> ProposalID?
    {
        guard try net.send([net.submission(decisions, deposit: deposit)], from: holder) else {
            return nil
        }
        let id = GovernanceQueries.lastProposal(over: net.state)
        net.outcomes.wanted.insert(id)
        try net.append([])
        return id
    }

    private func task<ID>(_ id: ID, days: UInt64) -> Task<ID> {
        Task(id: id, height: net.chain.head.height, deadline: net.now.advanced(by: days * Self.day))
    }

    /// Clients send a payment to any address that the ledger accepts.
    private func payAnybody(as holder: Address) throws {
        let generator = Generator(chain: net.chain, dice: dice, actors: SearchChain.puppets)
        let payee = dice.pick([generator.contract().address, generator.committee().address])
        try net.send([.give(1, to: payee)], from: holder)
    }

    // MARK: Votes

    private func callEmergencyVote(as holder: Address) throws {
        let height = net.chain.head.height
        let pause = Decision.pause(ModulePause(module: .staking, duration: 1))
        guard let id = try propose([pause], deposit: Self.largeDeposit, as: holder) else { return }
        let isOpen = net.proposal(id)?.status == .voting
        net.outcomes.check(.lateEmergencyVote, isKept: isOpen, begunAt: height, on: net)
    }

    /// An election in which the attacker can stand, or a round in which it has a bid.
    private func callApprovalVote(as holder: Address) throws {
        guard dice.oneIn(2) else {
            let payees = [SearchChain.puppets[0], Outcomes.staff, Community.operators[0]]
            let round = Decision.round(
                budget: dice.pick([900, 9_000]), [400, 300, 200], to: payees)
            _ = try propose([round], as: holder)
            return
        }
        let plan = ElectionPlan(name: "council", seats: 3, threshold: 2)
        guard let id = try propose([.committee(.elect(plan))], as: holder) else { return }
        let candidacy = Action.committee(.stand(id, deposit: .whole(100)))
        try net.append(Community.operators.prefix(3).map { ($0, [candidacy]) })
    }

    /// The votes that end first come first. Nothing that the attacker could pass alone is *fast*.
    private func vote(as holder: Address) throws {
        let open = net.proposals(.voting).filter { $0.track > .fast }
            .sorted { ($0.vote?.end ?? net.now, $0.id) < ($1.vote?.end ?? net.now, $1.id) }
        let ballots = open.lazy.compactMap { [self] proposal -> Action? in
            let isLiked =
                proposal.isSuspension ? distrustsBoard : net.outcomes.wanted.contains(proposal.id)
            guard needsBallot(of: holder, on: proposal, isYes: isLiked) else { return nil }
            guard isLiked, proposal.vote?.approval != nil, let view = net.view(proposal.id) else {
                return proposal.ballot(isLiked ? .allYes : Self.no)
            }
            // They overlook some honest options, which must not help the attacker's.
            let honest = view.options(ofAttacker: false)
            return view.ballot(approving: honest.filter { $0 == honest.first || !dice.oneIn(6) })
        }.prefix(Self.ballotsMax)
        guard !ballots.isEmpty else { return }
        try net.append(ballots.map { (holder, [$0]) })
    }

    private func needsBallot(of holder: Address, on proposal: Proposal, isYes: Bool) -> Bool {
        let ballot = GovernanceQueries.ballot(of: holder, on: proposal.id, over: net.state)
        return ballot.map { ($0.weights.yes > 0) != isYes } ?? hasPower(holder, in: proposal)
    }

    private func hasPower(_ holder: Address, in proposal: Proposal) -> Bool {
        GovernanceQueries.weight(of: holder, on: proposal.id, over: net.state)?.power ?? 0 > 0
    }

    /// As `committee object` does for the newest raid.
    private func object(as holder: Address) throws {
        guard let oversight = net.board?.oversight,
            let wait = net.motions.filter({ Outcomes.isRaid($0.content) })
                .compactMap({ oversight.wait(of: $0.id, at: net.now) }).max(by: { $0.end < $1.end })
        else { return }
        distrustsBoard = true
        let backed = oversight.supported.compactMap(net.proposal)
            .filter { $0.status == .voting && hasPower(holder, in: $0) }
        let missing = backed.filter { needsBallot(of: holder, on: $0, isYes: true) }
        try net.send(missing.map { $0.ballot(.allYes) }, from: holder)
        let joined = oversight.rally(against: wait)?.proposal ?? ProposalID(.max)
        guard !backed.contains(where: { $0.id >= joined }), net.now < wait.end,
            let own = try propose([.suspending()], as: holder).flatMap(net.proposal)
        else { return }
        try net.send([own.ballot(.allYes)], from: holder)
    }

    // MARK: The board's budget

    private func fundOrRecall(as holder: Address) throws {
        guard !net.isInOpeningDelay else { return }
        if !hasFundedBoard { try pass(.budgeting(900)) }
        hasFundedBoard = true
        if let recall { return try follow(recall, as: holder) }
        let isSuspended = net.board?.oversight?.isSuspended(at: net.now) == true
        guard distrustsBoard ? isSuspended || !recallsOnlyWhenSuspended : dice.oneIn(30),
            let budget = Queries.streams(
                of: SearchChain.board, limit: 1, at: net.now, over: net.state
            )
            .first
        else { return }
        recall = try propose([.recallStream(budget.id)], as: holder).map { task($0, days: 31) }
    }

    private func follow(_ task: Task<ProposalID>, as holder: Address) throws {
        guard let proposal = net.proposal(task.id) else { return }
        if proposal.status == .deposit {
            try net.send([.addDeposit(proposal: task.id, amount: Self.largeDeposit)], from: holder)
        }
        guard proposal.status.isFinal || net.now > task.deadline else { return }
        let tally = proposal.vote?.tally ?? .zero
        net.outcomes.check(
            .lateRecall, isKept: proposal.status == .executed,
            begunAt: proposal.vote?.openedHeight ?? task.height, opposition: tally.no + tally.veto,
            on: net)
        recall = nil
    }

    // MARK: The board's honest members

    private func runPayroll() throws {
        let members = (net.board?.committee.roster.members ?? [])
            .filter(Community.operators.contains)
        guard members.count >= 3 else { return }
        let content = MotionContent(
            committee: SearchChain.board, title: "Payroll", actions: [.give(10, to: Outcomes.staff)]
        )
        if payment == nil, dice.oneIn(3),
            try net.send(
                [.committee(.open(content, lifetime: Motion.lifetimeMax))], from: members[0])
        {
            payment = task(CommitteeQueries.lastMotion(over: net.state), days: 17)
        }
        guard let task = payment else { return }
        let view = CommitteeQueries.motion(task.id, at: net.now, over: net.state)
        let isSuspended = net.board?.oversight?.isSuspended(at: net.now) == true
        // A resignation or a restart voids the motion, and the members open another.
        guard view?.status == .open || isSuspended else { return payment = nil }
        if view?.oversight?.wait(of: task.id, at: net.now) == nil {
            try net.append(
                members.map { ($0, [.committee(.approve(task.id, contentHash: content.hash))]) })
        }
        let isPaid = try net.send(
            [.committee(.execute(task.id, contentHash: content.hash))], from: members[0])
        guard isPaid || isSuspended || net.now > task.deadline else { return }
        net.outcomes.check(.latePayment, isKept: isPaid, begunAt: task.height, on: net)
        payment = nil
    }
}
