import Chain
import Ledger
import StateTree

/// Shows times of the chain's own clock as dates.
///
/// That clock stands still with the chain (`ChainTime`), and people plan with a calendar. So a
/// deadline is shown as the date on which it comes if the chain does not stand still again. While
/// it does, the date moves on with the calendar.
public struct DeadlineDates: Equatable, Sendable {
    /// How far the chain's clock is behind the calendar, in milliseconds.
    private let stood: UInt64
    /// By the calendar; nil where the dates are those of a moment that is over.
    private let now: Timestamp?

    package init(stood: UInt64, now: Timestamp? = nil) {
        self.stood = stood
        self.now = now
    }

    /// For deadlines that are to come.
    public init(after status: NodeStatus) {
        self.init(
            stood: status.stood + status.standstill,
            now: status.timestamp.advanced(by: status.finalityAge))
    }

    /// For what the blocks of an epoch told of deadlines: as its end knew them, and so the same for
    /// ever, whatever happens later.
    ///
    /// - Parameter state: the present one.
    public init(toldIn epoch: Epoch, over state: some StateReader) {
        self.init(
            stood: ChainTime.stood(atEndOf: epoch, over: state) ?? ChainTime.stood(over: state))
    }

    public func date(of deadline: Timestamp) -> Timestamp { deadline.advanced(by: stood) }

    /// Hands over the date of a deadline for people and for programs.
    func tell<Told>(_ deadline: Timestamp, _ make: (TimeJSON, Timestamp) -> Told) -> Told {
        let date = date(of: deadline)
        return make(TimeJSON(date), date)
    }

    func isPast(_ deadline: Timestamp) -> Bool { now.map { date(of: deadline) <= $0 } ?? false }

    /// The dates of a proposal's vote; nil before it has opened.
    func dates(of proposal: Proposal) -> VoteDates? {
        proposal.vote.map { VoteDates($0, steps: proposal.steps, stood: stood) }
    }
}

/// When a vote opened, ends and must end. A standstill after the vote moves its end to the time of
/// the block that closed it, at most.
struct VoteDates {
    let openedAt: Timestamp
    let end: Timestamp
    let hardEnd: Timestamp

    fileprivate init(_ vote: ProposalVote, steps: [ProposalStep], stood: UInt64) {
        let first = steps.firstIndex { $0.status == .voting }
        openedAt = first.map { steps[$0].timestamp } ?? vote.openedAt.advanced(by: stood)
        var shift = stood
        // A petition may have opened it again.
        if let last = steps.lastIndex(where: { $0.status == .voting }), last + 1 < steps.count {
            let closedAt = steps[last + 1].timestamp
            let before = openedAt.lowered(by: vote.openedAt.value).value
            // The clock's lag when the vote opened, and at most what makes it end as it was closed.
            shift = min(stood, max(before, closedAt.lowered(by: vote.end.value).value))
        }
        end = vote.end.advanced(by: shift)
        hardEnd = vote.hardEnd.advanced(by: shift)
    }
}
