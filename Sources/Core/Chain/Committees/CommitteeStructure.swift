import Cryptography

/// The facts about an elected committee that decide what a membership vote would change under
/// protocol version 5 (<doc:Committees#Version-5>).
public struct CommitteeStructure: Hashable, Sendable {
    /// An election can succeed appointed members this long before their term ends.
    public static let handoverPeriod = ElectionPlan.handoverPeriod

    private let roster: Roster
    private let termEnd: Timestamp?
    private let seats: UInt8?
    private let isAppointed: Bool

    /// - Parameter seats: nil without a `Tenure`.
    public init(_ roster: Roster, termEnd: Timestamp?, seats: UInt8?, isAppointed: Bool) {
        (self.roster, self.termEnd) = (roster, termEnd)
        (self.seats, self.isAppointed) = (seats, isAppointed)
    }

    public func isRestructured(by plan: ElectionPlan, at now: Timestamp) -> Bool {
        let handover = now.advanced(by: Self.handoverPeriod)
        let isMidTerm = termEnd.map { $0 > handover } ?? true
        // A term that ends at once would freeze the committee, regardless of the winners.
        let cutsTerm =
            plan.term != 0 && now.advanced(by: plan.term) < min(termEnd ?? handover, handover)
        // Without a record, resignations may have hidden how many seats there were.
        let keepsSeats = seats.map { $0 == plan.seats } ?? (plan.seats >= roster.members.count)
        return !keepsSeats || plan.threshold != roster.threshold || cutsTerm
            || isAppointed && isMidTerm
    }

    public func hasVacancyFilled(by new: Roster) -> Bool {
        let (before, after) = (roster.members.count, new.members.count)
        let newcomers = new.members.count { !roster.members.contains($0) }
        // Without a record, allow as many seats as an election with this threshold could have.
        let most = seats.map(Int.init) ?? max(before, 2 * Int(roster.threshold) - 1)
        return !isAppointed && new.threshold == roster.threshold && before <= after && after <= most
            && newcomers > 0 && 2 * newcomers < after
    }
}
