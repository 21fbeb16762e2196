import Chain
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Tries to take over an appointed board with a *spend-L* budget. It chooses seats, thresholds,
/// terms and timing at random, and keeps several proposals open at once. The honest voters back the
/// five original members in every election, and never vote No.
final class SeatAdversary {
    enum Move: CaseIterable {
        case callElection, appoint, vote, voteLate, reopen, resign, represent
    }

    private static let honest = Array(Community.operators[..<5])
    private static let puppets = Community.members + Community.newcomers

    private let board: ContestedBoard
    private let dice: Dice
    private(set) var succeeded: Set<Move> = []

    private var net: Mainnet { board.net }

    init(_ revision: Revision, stake: UInt64, seed: UInt64) throws {
        board = try ContestedBoard(stake: stake, funds: 90_000, revision: revision)
        dice = Dice(seed: seed)
        try board.appointMembers(term: dice.pick([0, 200, 730]) * Milliseconds.day)
        for puppet in Community.newcomers { try net.send(.give(50_000, to: puppet)) }
    }

    var hasCaptured: Bool {
        board.members.count(where: Self.puppets.contains) >= board.committee?.threshold ?? .max
    }

    func search(days: UInt64) throws {
        let end = net.now.advanced(by: days * Milliseconds.day)
        while net.now < end, !hasCaptured {
            for view in proposals(.voting) where view.proposal.isElection {
                try voteHonestly(in: view.proposal)
            }
            for _ in 0..<3 {
                let move = dice.pick(Move.allCases)
                if try play(move) { succeeded.insert(move) }
            }
            try net.chain.append(after: dice.pick([1, 1, 3]) * Milliseconds.day)
        }
        try net.chain.audit()
    }

    private func proposals(_ status: ProposalStatus) -> [ProposalView] {
        GovernanceQueries.proposals(status: status, limit: 20, over: net.chain.state)
    }

    private func voteHonestly(in election: Proposal) throws {
        guard let seats = election.vote?.election?.seats else { return }
        for voter in ContestedBoard.voters
        where GovernanceQueries.ballot(of: voter, on: election.id, over: net.chain.state) == nil {
            try net.send(
                board.ballot(in: election.id, for: Self.honest.prefix(Int(seats))), from: voter)
        }
    }

    private func play(_ move: Move) throws -> Bool {
        let isBusy = GovernanceQueries.unfinished(over: net.chain.state).count >= 3
        switch move {
        case .callElection: return try !isBusy && callElection()
        case .appoint:
            let members = Array(
                board.members.dropLast(dice.below(3)).filter { !Self.puppets.contains($0) }
                    + Self.puppets.prefix(1 + dice.below(3)))
            let threshold = dice.pick([board.committee?.threshold ?? 1, 1])
            guard !isBusy, dice.oneIn(4) else { return false }
            return try propose(.appointing(Roster(members, threshold: threshold)), discussion: 0)
        case .vote, .voteLate:
            guard let proposal = dice.usually(proposals(.voting))?.proposal,
                let vote = proposal.vote
            else { return false }
            if move == .voteLate {
                guard vote.end < net.now.advanced(by: 3 * Milliseconds.day),
                    net.now.advanced(by: Milliseconds.hour) < vote.end
                else { return false }
                try net.sendNext(at: vote.end.lowered(by: Milliseconds.minute))
            }
            return try net.attempt(ballot(on: proposal)) == "ok"
        case .reopen:
            guard let id = dice.usually(proposals(.queued))?.proposal.id, dice.oneIn(4) else {
                return false
            }
            return try net.petition(.reopen, id, signers: 1) == "ok"
        case .resign:
            guard let member = board.members.first(where: Self.puppets.contains), dice.oneIn(8)
            else { return false }
            let resign = Action.committee(.resign(committee: ContestedBoard.address))
            return try net.attempt(resign, from: member) == "ok"
        case .represent:
            // Its own ballot must replace its representative's, and not add to it.
            let list = [Representative(account: Mainnet.bob, weight: 10_000)]
            try net.send(
                .representation(RepresentationAction(group: .people, representatives: list)))
            guard let proposal = dice.usually(proposals(.voting))?.proposal else { return false }
            return try net.attempt(ballot(on: proposal), from: Mainnet.bob) == "ok"
        }
    }

    private func callElection() throws -> Bool {
        let present = CommitteeQueries.committee(ContestedBoard.address, over: net.chain.state)
        let seats = dice.oneIn(2) ? present?.tenure?.seats ?? 5 : UInt8(1 + dice.below(16))
        let threshold = min(seats, seats / 2 + dice.pick([1, 1, 1, 2]))
        let term = dice.pick([0, 30, 365]) * Milliseconds.day
        let plan = Decision.electing(seats: seats, threshold: threshold, term: term)
        guard try propose(plan, discussion: dice.pick([1, 3, 14]) * Milliseconds.day) else {
            return false
        }
        let id = GovernanceQueries.lastProposal(over: net.chain.state)
        let stand = Action.committee(.stand(id, deposit: .whole(100)))
        try net.append(
            (Self.puppets + Self.honest).map {
                net.chain.signed(net.chain.transaction([stand], from: $0))
            })
        return true
    }

    private func propose(_ decision: Decision, discussion: UInt64) throws -> Bool {
        try net.attempt(.community(.propose(.of([[decision]]), discussion: discussion))) == "ok"
    }

    /// Backs just enough puppets to act, or helps an election that it cannot win to pass.
    private func ballot(on proposal: Proposal) throws -> Action {
        guard let tally = proposal.vote?.election else { return try net.ballot(on: proposal.id) }
        let (seats, threshold) = (Int(tally.seats), Int(tally.threshold))
        let own = Array(Self.puppets.prefix(dice.oneIn(4) ? 1 + dice.below(seats) : threshold))
        let mixed = Self.puppets.prefix(dice.below(3)) + Self.honest
        return try board.ballot(
            in: proposal.id, for: dice.oneIn(3) ? Array(mixed.prefix(seats)) : own)
    }
}
