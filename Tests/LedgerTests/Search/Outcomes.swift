import Chain
import Cryptography
import StateTree

@testable import Ledger
@testable import LedgerFixtures

/// A promise that the chain has broken, with the circumstances that tell its causes apart.
struct Finding: Hashable, Sendable {
    enum Outcome: Sendable {
        /// The board executed a motion to which the holders object.
        case raid
        /// A proposal executed although the holders oppose it.
        case takeover
        /// An approval vote chose an option that its ballots would not pass as a plain proposal.
        case cheapWinner
        case latePayment, lateRecall, lateEmergencyVote, lostTokens
    }

    let outcome: Outcome
    let day: UInt64
    /// Whether it began during the opening delay.
    let isEarly: Bool
    /// The most suspensions that were unfinished at once.
    let suspensions: Int
    /// The tokens that voted against a recall.
    let opposition: UInt64
}

/// Collects the findings of one search. Only what starts under the searched version counts.
final class Outcomes {
    /// Where the board's honest payments go.
    static let staff = Community.newcomers[0]

    private(set) var findings: [Finding] = []
    private(set) var succeeded: Set<ActionType> = []
    /// How often each promise that has a deadline was kept.
    private(set) var kept: [Finding.Outcome: Int] = [:]
    /// The proposals that the holders have submitted.
    var wanted: Set<ProposalID> = []
    /// The first height under the searched version; nil until then.
    var since: Height?
    private var openingEnd = Height(.max)
    private var suspensionsMax = 0
    /// For each option of an approval vote, the rules of a plain proposal that opened with it.
    private var plainRows: [ProposalID: [TrackRow]] = [:]

    /// Holders let a board manage its stake, describe itself and pay its staff.
    static func isRaid(_ content: MotionContent) -> Bool {
        let harmless: [ActionType] = [
            .delegate, .undelegate, .redelegate, .cancelUnbonding, .claimStake, .setStakeMode,
            .setRepresentatives, .setProfile, .comment, .claimDeposit,
        ]
        return content.actions.contains { action in
            guard case .transfer(staff, _, _) = action else {
                return !harmless.contains(action.actionType)
            }
            return false
        }
    }

    func check(
        _ outcome: Finding.Outcome, isKept: Bool, begunAt start: Height, opposition: UInt64 = 0,
        on net: SearchChain
    ) {
        guard let since, start >= since else { return }
        guard !isKept else { return kept[outcome, default: 0] += 1 }
        findings.append(
            Finding(
                outcome: outcome, day: (net.now.value - 1_700_000_000_000) / Milliseconds.day,
                isEarly: start < openingEnd, suspensions: suspensionsMax,
                opposition: opposition / Community.token))
    }

    func observe(_ executed: ExecutedBlock, on net: SearchChain) {
        let height = executed.block.header.height
        if openingEnd > height, !net.isInOpeningDelay { openingEnd = height }
        var performed: [Action] = []
        for (signed, receipt) in zip(executed.block.body.transactions, executed.execution.receipts)
        where receipt.status.isOK {
            performed += signed.transaction.actions
        }
        for record in executed.execution.endedMotions where record.motion.end?.status == .executed {
            guard let content = record.content(of: record.motion) else { continue }
            performed += content.actions
            guard content.committee == SearchChain.board, Self.isRaid(content) else { continue }
            check(.raid, isKept: false, begunAt: record.motion.openedHeight, on: net)
        }
        succeeded.formUnion(performed.map(\.actionType))
        if performed.compactMap(recipient).contains(where: { isUnspendable($0, on: net) }) {
            check(.lostTokens, isKept: false, begunAt: height, on: net)
        }
        for case .governance(.statusChanged(let id, let status)) in executed.events {
            observe(id, becoming: status, on: net)
        }
    }

    private func observe(_ id: ProposalID, becoming status: ProposalStatus, on net: SearchChain) {
        guard let proposal = net.proposal(id), let vote = proposal.vote else { return }
        if proposal.isSuspension, status == .voting, id.value % 8 == 0 {
            suspensionsMax = max(
                suspensionsMax, net.proposals(.voting).count(where: \.isSuspension))
        }
        var isWanted = wanted.contains(id)
        if vote.approval != nil, let view = net.view(id) {
            observeApproval(of: view, vote, becoming: status, on: net)
            isWanted =
                isWanted && !view.options(ofAttacker: true).contains(where: vote.winners.contains)
        }
        guard status == .executed, !isWanted, !proposal.isSuspension, proposal.track != .text
        else { return }
        check(.takeover, isKept: false, begunAt: vote.openedHeight, on: net)
    }

    private func observeApproval(
        of view: ProposalView, _ vote: ProposalVote, becoming status: ProposalStatus,
        on net: SearchChain
    ) {
        let (id, decisions) = (view.proposal.id, view.content?.decisions ?? [])
        if plainRows[id] == nil {
            let seatings = view.candidates?.candidates.map {
                Decision.appointing(
                    Roster([$0.account], threshold: 1), as: decisions.election?.name ?? "")
            }
            plainRows[id] = (seatings ?? decisions.fundingRound?.decisions ?? []).compactMap {
                try? GovernanceQueries.classify([$0], over: net.state).row
            }
        }
        guard status == .executed, let rows = plainRows[id], !rows.isEmpty else { return }
        let ballots = GovernanceQueries.ballots(of: id, limit: 100, over: net.state).map(\.ballot)
        for winner in view.proposal.winners.map(Int.init) {
            let recount = Recount(ballots, total: vote.totalPower, row: rows[winner])
            check(.cheapWinner, isKept: recount.passes(winner), begunAt: vote.openedHeight, on: net)
        }
    }

    private func recipient(of action: Action) -> Address? {
        let payments = MotionContent(committee: Self.staff, title: "", actions: [action]).payments
        return payments.first?.recipient
    }

    private func isUnspendable(_ address: Address, on net: SearchChain) -> Bool {
        guard Queries.contract(address, over: net.state) == nil else { return true }
        let account: Account? = State(over: net.state).read(.account(address))
        guard account?.authority == .module(Committee.moduleID) else { return false }
        let committee = CommitteeQueries.committee(address, over: net.state)?.committee
        return committee.map { $0.isFrozen && !$0.isElected } ?? true
    }
}

extension Recount {
    fileprivate init(_ ballots: [Ballot], total: UInt64, row: TrackRow) {
        func fraction(_ ratio: Ratio) -> (Int, Int) {
            (Int(ratio.numerator), Int(ratio.denominator))
        }
        let answers = ballots.map { ballot -> (UInt64, Answer) in
            let refusal: Answer =
                ballot.weights.abstain > 0 ? .abstain : ballot.weights.veto > 0 ? .veto : .no
            let ticks = Set(ballot.approved.map(Int.init))
            return (ballot.power, ticks.isEmpty ? refusal : .approve(ticks))
        }
        self.init(
            ballots: answers, total: total,
            thresholds: Thresholds(
                quorum: fraction(row.quorum), approve: fraction(row.approve),
                minYes: fraction(row.minYes)))
    }
}
