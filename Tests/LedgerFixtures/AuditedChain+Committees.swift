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

    func auditCounters(of vote: ProposalVote, _ ballots: [Ballot]) throws(AuditFailure) {
        guard let tally = vote.election else { return }
        var recount = ElectionTally(
            seats: tally.seats, threshold: tally.threshold, votes: tally.votes.map { _ in 0 })
        for ballot in ballots { recount.add(ballot.power, by: ballot.allocation ?? Allocation([])) }
        try require(
            recount == tally && tally.total == vote.tally.yes, "an election does not add up")
    }
}
