import Codec

extension ElectionPlan {
    /// Only a majority of the seats may act.
    public var hasValidSeats: Bool {
        seats <= Roster.membersMax && threshold <= seats && threshold > seats / 2
    }
}

extension [Decision] {
    /// Nil unless these decisions are an election.
    public var election: ElectionPlan? {
        for case .committee(.elect(let plan)) in self { return plan }
        return nil
    }
}
