import Codec
import Cryptography

extension Proposal {
    /// No other proposal about people has a spend track.
    public var isSuspension: Bool { group == .people && track == .spendSmall }

    /// - Parameter role: decides this for a vote that opened under version 6.
    public func countsVetoAsNo(role: @autoclosure () -> OversightRole?) -> Bool {
        // A ranked vote derives its No total from the rankings, so it cannot record a plain No.
        guard let vote, vote.ranked == nil else { return false }
        guard !vote.countsVetoAsNo else { return true }
        return switch role() {
        case .suspension, .recall: true
        case .ratification: vote.row.quorum.numerator == 0
        case .appointment, .election, nil: false
        }
    }
}

extension ElectionPlan {
    /// How long before a term ends its successors can be elected, and the shortest regular term.
    public static let handoverPeriod = 90 * Milliseconds.day

    /// Whether the winners need a ratification only on demand (<doc:Committees#Ratification>).
    ///
    /// - Parameters:
    ///   - sitting: nil if the election creates the committee.
    ///   - seats: nil without a `Tenure`.
    ///   - checksTerms: false under development rules.
    public func isRegular(
        replacing sitting: Committee?, seats: UInt8?, at now: Timestamp, checksTerms: Bool
    ) -> Bool {
        guard !checksTerms || term == 0 || term > Self.handoverPeriod else { return false }
        guard let sitting else { return true }
        // Without a record, resignations may have hidden how many seats there were.
        let keepsSeats = seats.map { $0 == self.seats } ?? (self.seats >= sitting.members.count)
        let isDue = sitting.termEnd.map { $0 <= now.advanced(by: Self.handoverPeriod) } ?? false
        return keepsSeats && threshold == sitting.threshold && (isDue || !checksTerms)
    }
}
