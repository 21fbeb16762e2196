/// A range of keys whose number the state records from protocol version 7, so that a client can
/// prove that it sees all that holders must watch (<doc:StateAndEncoding#Counts>).
public struct CountedRange: Sendable {
    public static let voting = CountedRange(.proposals(ofStatus: .voting), .proposals(.votingCount))
    public static let queued = CountedRange(.proposals(ofStatus: .queued), .proposals(.queuedCount))
    public static let elected = CountedRange(.electedCommittees, .committees(.electedCount))
    public static let all = [voting, queued, elected]

    public let keys: StateKeyRange
    public let count: StateKey

    private init(_ keys: StateKeyRange, _ count: StateKey) {
        (self.keys, self.count) = (keys, count)
    }

    /// Nil for a status in which anyone can park thousands of proposals.
    public init?(_ status: ProposalStatus) {
        guard status == .voting || status == .queued else { return nil }
        self = status == .voting ? .voting : .queued
    }

    /// The range in which a search for `lower <= key < upper` takes place, if any.
    public init?(from lower: [UInt8], to upper: [UInt8]) {
        let found = Self.all.first {
            !lower.lexicographicallyPrecedes($0.keys.lower)
                && !$0.keys.upper.lexicographicallyPrecedes(upper)
        }
        guard let found else { return nil }
        self = found
    }
}

extension StateKeyRange {
    /// Newest first.
    public static func proposals(ofStatus status: ProposalStatus) -> StateKeyRange {
        StateKeyRange(
            from: .proposalOfStatus(status, ProposalID(.max)),
            to: .proposalOfStatus(status, ProposalID(0)))
    }
}
