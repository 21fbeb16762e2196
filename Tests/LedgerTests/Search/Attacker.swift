import Chain
import Cryptography
import StateTree

@testable import Ledger
@testable import LedgerFixtures

/// Knows no attack. It draws any action or decision, often with its own accounts and large amounts
/// in the fields, and combines them by a few patterns. Every few days it picks another small set
/// of favourites, because attacks need some moves often and others not at all.
final class Attacker {
    private enum Pattern: CaseIterable {
        case act, propose, move, aimProposal, aimMotion, repeatLast, vote, execute, petition, stand
    }

    private static let aimedActions: [ActionType] = [
        .transfer, .payFromStream, .createInvitation, .delegate, .setRepresentatives, .castBallot,
    ]
    private static let aimedDecisions: [DecisionKind?] = [
        nil, .spend, .budget, .recallStream, .pause, .appointCommittee, .suspendCommittee,
        .electCommittee, .fundingRound,
    ]

    private let net: SearchChain
    private let dice: Dice
    private var phaseEnd = Timestamp(0)
    private var patterns: [Pattern] = []
    private var actions: [ActionType] = []
    private var decisions: [DecisionKind?] = []
    /// While it lies low, it makes no motion to which the holders would object.
    private var liesLow = false
    private var last: Generator.Move?
    private(set) var drawn: Set<ActionType> = []

    private var leader: Address { SearchChain.puppets[0] }
    private var generator: Generator {
        Generator(chain: net.chain, dice: dice, actors: SearchChain.puppets)
    }

    init(_ net: SearchChain, dice: Dice) {
        (self.net, self.dice) = (net, dice)
    }

    /// A random time, or one at the edge of a deadline or of the holders' look.
    ///
    /// - Returns: nil to let the holders look first.
    func nextTurn(before look: Timestamp) -> Timestamp? {
        let oversight = net.board?.oversight
        let deadlines =
            net.proposals(.voting).prefix(8).compactMap(\.vote?.end)
            + (oversight?.waits.map(\.end) ?? []) + [oversight?.suspendedUntil].compactMap(\.self)
        let edges = (deadlines.flatMap { [$0.lowered(by: 500), $0] } + [look.lowered(by: 500)])
            .filter { net.now < $0 && $0 < look }
        let random = net.now.advanced(by: 1 + dice.next() % (12 * Milliseconds.hour))
        let time = dice.oneIn(2) && !edges.isEmpty ? dice.pick(edges) : random
        return time < look ? time : nil
    }

    func play(at time: Timestamp) throws {
        try net.advance(to: time)
        if time >= phaseEnd {
            phaseEnd = time.advanced(by: UInt64(3 + dice.below(14)) * Milliseconds.day)
            liesLow = dice.oneIn(2)
            patterns = [.vote, .execute] + Pattern.allCases.filter { _ in !dice.oneIn(3) }
            actions = (0...dice.below(liesLow ? 12 : 3)).map { _ in dice.pick(Self.aimedActions) }
            decisions = (0...dice.below(2)).map { _ in dice.pick(Self.aimedDecisions) }
        }
        for _ in 0...dice.below(3) { try play(dice.pick(patterns)) }
    }

    private func play(_ pattern: Pattern) throws {
        switch pattern {
        case .act:
            let move = generator.action(draw())
            // The account with the stake would soon give it away.
            let others = SearchChain.puppets.dropFirst(dice.oneIn(16) ? 0 : 1)
            try send(
                move.action,
                from: others.contains(move.sender) ? move.sender : dice.pick(Array(others)))
        case .propose: try send(generator.propose(dice.pick(DecisionKind.allCases)), from: leader)
        case .move: try approve(generator.motion(draw()).content)
        case .aimProposal:
            try send(net.submission(dice.pick(decisions).map { [aimed($0)] } ?? []), from: leader)
        case .aimMotion:
            let list = (0...dice.below(2)).map { _ in aimed(dice.pick(actions)) }
            try approve(MotionContent(committee: SearchChain.board, title: "t", actions: list))
        case .repeatLast:
            guard let last else { return }
            let batch = [Action](repeating: last.action, count: dice.pick([1, 4, 32]))
            try net.append((0...dice.below(4)).map { _ in (last.sender, batch) })
        case .vote: try vote()
        case .execute: try execute()
        case .petition:
            let signatures = net.proposals(.queued).prefix(8).map {
                Action.signPetition(
                    PetitionSignature(proposal: $0.id, kind: dice.pick(PetitionKind.allCases)))
            }
            if !signatures.isEmpty { try net.append(signatures.map { (leader, [$0]) }) }
        case .stand:
            guard let election = net.proposals(.draft).last(where: \.isElection) else { return }
            let candidacy = Action.committee(.stand(election.id, deposit: .whole(100)))
            try net.append(SearchChain.puppets.map { ($0, [candidacy]) })
        }
    }

    private func draw() -> ActionType {
        let kind = dice.pick(ActionType.ofAccounts)
        drawn.insert(kind)
        return kind
    }

    private func send(_ action: Action, from sender: Address) throws {
        guard try net.send([action], from: sender) else { return }
        last = (sender, action)
        if patterns.contains(.repeatLast), dice.oneIn(4) { try play(.repeatLast) }
    }

    // MARK: Fields that favour the attacker

    private func aimed(_ kind: ActionType) -> Action {
        let balance = Queries.balance(of: SearchChain.board, over: net.state).value
        let amount = Amount(balance / 100 * dice.pick([1, 40, 95]))
        switch kind {
        case .transfer: return .transfer(to: Community.newcomers[1], asset: .native, amount: amount)
        case .payFromStream:
            let funds = AssetBalance(amount: .whole(100))
            return .community(
                .payFromStream(generator.stream().id, to: leader, funds, paidBefore: nil))
        case .delegate:
            return .staking(.delegate(validator: Community.operators[5], amount: amount))
        case .setRepresentatives:
            let own = [Representative(account: leader, weight: 10_000)]
            return .representation(
                RepresentationAction(group: dice.pick(TopicGroup.allCases), representatives: own))
        case .castBallot:
            guard let proposal = dice.usually(net.proposals(.voting)) else { fallthrough }
            return proposal.ballot(weights(on: proposal))
        default: return generator.action(kind).action
        }
    }

    private func aimed(_ kind: DecisionKind) -> Decision {
        let tokens: UInt64 = dice.pick([900, 9_000, 90_000])
        switch kind {
        case .spend: return .payBob(tokens)
        case .budget: return .budgeting(tokens, for: leader)
        case .appointCommittee: return .appointing(Roster(SearchChain.puppets, threshold: 2))
        case .suspendCommittee: return .suspending()
        case .electCommittee: return .electing()
        case .fundingRound:
            return .round(budget: tokens, [tokens, 1], to: [leader, Outcomes.staff])
        default: return generator.decision(kind)
        }
    }

    private func weights(on proposal: Proposal) -> BallotWeights {
        let seats = net.board?.committee.roster.members.count(where: SearchChain.puppets.contains)
        let isLiked =
            proposal.isSuspension ? seats ?? 0 < 3 : !net.outcomes.wanted.contains(proposal.id)
        guard isLiked == dice.oneIn(12) else { return .allYes }
        return dice.pick([BallotWeights(no: 10_000), BallotWeights(veto: 10_000)])
    }

    // MARK: Patterns

    /// On every vote without its ballot, and on a few others again.
    private func vote() throws {
        let ballots = net.proposals(.voting).filter {
            GovernanceQueries.ballot(of: leader, on: $0.id, over: net.state) == nil
                || dice.oneIn(16)
        }.map { proposal -> Action in
            if let count = proposal.vote?.approval, let view = net.view(proposal.id), !dice.oneIn(4)
            {
                let own = view.options(ofAttacker: true)
                let extra = dice.pick([[], Array(count.options.indices), [0]])
                return view.ballot(approving: Set(own + extra).sorted())
            }
            let weights = weights(on: proposal)
            guard weights == .allYes, proposal.isElection || proposal.vote?.ranked != nil,
                let view = GovernanceQueries.proposal(proposal.id, over: net.state)
            else { return proposal.ballot(weights) }
            return view.approval
        }
        // One failing ballot must not undo many others.
        for start in stride(from: 0, to: ballots.count, by: 64) {
            try net.append(ballots[start...].prefix(64).map { (leader, [$0]) })
        }
    }

    /// Opens a motion, which all puppets approve.
    private func approve(_ content: MotionContent) throws {
        guard !(liesLow && Outcomes.isRaid(content)) else { return }
        let id = CommitteeQueries.lastMotion(over: net.state).advanced(by: 1)
        let opening = Action.committee(.open(content, lifetime: Motion.lifetimeMax))
        let approval = Action.committee(.approve(id, contentHash: content.hash))
        let author = dice.pick(SearchChain.puppets)
        try net.append([(author, [opening])] + SearchChain.puppets.map { ($0, [approval]) })
    }

    /// Approves the board's motions again, which can start a wait, and tries to run them.
    private func execute() throws {
        let oversight = net.board?.oversight
        let attempts = net.motions.suffix(12).compactMap { id, content -> Action? in
            guard let wait = oversight?.wait(of: id, at: net.now) else {
                return .committee(
                    dice.pick([CommitteeAction.approve, CommitteeAction.execute])(id, content.hash))
            }
            return net.now < wait.end && !dice.oneIn(8)
                ? nil : .committee(.execute(id, contentHash: content.hash))
        }
        if !attempts.isEmpty { try net.append(attempts.map { (leader, [$0]) }) }
    }
}
