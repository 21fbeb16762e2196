import Chain
import Cryptography
import Ledger
import StateTree

extension AuditedChain {
    /// Checks that queues, histories and indexes agree with the records, and that none is orphaned.
    func auditCommittees() throws(AuditFailure) {
        let records = State(over: state)
        func count(from first: CommitteeKey, to end: CommitteeKey) -> Int {
            let range = StateKeyRange(from: .committees(first), to: .committees(end))
            return records.entries(in: range, limit: .max).count
        }
        let motions = records.entries(in: .motions, limit: .max).map {
            State.decode($0.value, as: Motion.self)
        }
        let pending = motions.filter { $0.end == nil }
        try require(
            pending.allSatisfy { Set($0.votes.map(\.member)).count == $0.votes.count },
            "a member has two votes on an open motion")
        var (memberships, remembered) = (0, [MotionID]())
        for entry in records.entries(in: .committees, limit: .max) {
            let address = Address(Array(entry.key.suffix(32)))
            let committee = State.decode(entry.value, as: Committee.self)
            let members = committee.roster.members
            for member in committee.members {
                try require(
                    records.contains(.committees(.membership(member, committee: address))),
                    "a member of \(address) is not indexed")
            }
            let tenure: Tenure? = records.read(.committees(.tenure(address)))
            try require(
                tenure.map { members.count <= $0.seats } ?? true, "\(address) has too many members")
            for queued in committee.queue {
                let motion = pending.first { $0.id == queued.motion && $0.committee == address }
                try require(
                    motion?.author == members[Int(queued.author)]
                        && motion?.votes.allSatisfy { members.contains($0.member) } == true,
                    "motion \(queued.motion) is queued without belonging to the current members")
            }
            memberships += members.count
            remembered += committee.executed + committee.discarded
        }
        try require(
            remembered.sorted() == motions.filter { $0.end != nil }.map(\.id),
            "the histories differ from the ended motions")
        try require(
            count(from: .motionContent(MotionID(0)), to: .candidates(ProposalID(0))) == 2
                * pending.count,
            "each pending motion needs one content and one expiry entry")
        let zero = Address(words: Digest.zero.words)
        let first = CommitteeKey.membership(.init(zero, isActive: false), committee: zero)
        try require(
            count(from: first, to: .lastMotion) == memberships, "a former member is still indexed")
    }

    /// Checks that no wait, hold or half of a ratified election outlives what it belongs to.
    func auditOversight() throws(AuditFailure) {
        let records = State(over: state)
        func isUnfinished(_ id: ProposalID) -> Bool {
            records.read(.proposal(id), as: Proposal.self)?.status.isFinal == false
        }
        for view in CommitteeQueries.overseen(over: state) {
            let waits = view.oversight?.waits.map(\.motion) ?? []
            try require(
                waits.allSatisfy(view.committee.isQueued) && Set(waits).count == waits.count,
                "a wait outlives its motion")
            let votes = ([view.oversight?.hold] + (view.oversight?.rallies ?? [])).compactMap(
                \.?.proposal)
            try require(votes.allSatisfy(isUnfinished), "a committee names an ended suspension")
        }
        for entry in records.entries(in: StateKeyRange(StateKeyKind(.governance, 143)), limit: .max)
        {
            try require(isUnfinished(ProposalID(endOf: entry.key)), "a hold outlives its vote")
        }
        for entry in records.entries(in: StateKeyRange(StateKeyKind(.governance, 141)), limit: .max)
        {
            guard
                case .ratification(let election) = State.decode(entry.value, as: OversightRole.self)
            else { continue }
            try require(
                isUnfinished(election) == isUnfinished(ProposalID(endOf: entry.key)),
                "election \(election) and its ratification did not end together")
        }
    }

    /// Checks the motions that a block ends against its events and payments. Call this before the
    /// block is applied.
    func auditMotions(in executed: ExecutedBlock) throws(AuditFailure) {
        var ended = executed.execution.endedMotions[...]
        var refunds = executed.execution.movements.filter { $0.from == ModuleAccounts.deposits }
        var rosters: [Address: Roster] = [:]
        for case .committee(let event) in executed.events {
            if case .membersChanged(let change) = event {
                rosters[change.committee] = change.roster
            }
            guard case .motionEnded(let id, let address, let status) = event else { continue }
            guard let record = ended.popFirst(), record.motion.id == id,
                record.motion.end?.status == status, record.content(of: record.motion) != nil
            else { return try require(false, "motion \(id) ended without its archive record") }
            let motion = record.motion
            let refund = refunds.firstIndex {
                $0.to == motion.author && $0.amount == motion.deposit
            }
            try require(
                refund != nil || motion.deposit == .zero, "motion \(id) kept its author's deposit")
            if let refund { refunds.remove(at: refund) }
            try require(
                Set(motion.votes.map(\.member)).count == motion.votes.count,
                "a member has two votes on motion \(id)")
            guard status == .executed else { continue }
            let roster =
                rosters[address]
                ?? CommitteeQueries.committee(address, over: state)?.committee.roster
            let approvers = Set(motion.votes.filter(\.approves).map(\.member))
            try require(
                approvers.intersection(roster?.members ?? []).count >= roster?.threshold ?? .max,
                "motion \(id) executed below its threshold")
        }
        try require(ended.isEmpty, "the archive has a motion that did not end")
    }

    func auditCounters(of vote: ProposalVote, _ ballots: [Ballot]) throws(AuditFailure) {
        guard let tally = vote.election else { return }
        var recount = ElectionTally(
            seats: tally.seats, threshold: tally.threshold, votes: tally.votes.map { _ in 0 })
        for ballot in ballots { recount.add(ballot.power, by: ballot.allocation ?? Allocation([])) }
        try require(
            recount.votes == tally.votes && tally.total == vote.tally.yes,
            "an election does not add up")
    }
}
