import Chain

// Any stake can use up a vote's extensions with a tie, and a vote is reopened only once. Stake that
// was hidden until then must not choose a winner that holders cannot answer
// (<doc:Governance#Finalists>).
extension ProposalVote {
    /// Once fixed, the indexes of the only options that can win.
    public var finalists: [UInt8]? { (approval?.finalists ?? ranked?.finalists)?.options }

    /// Lets the vote only confirm or drop what would win now.
    ///
    /// - Precondition: the vote is passing, so that it has a finalist.
    mutating func fixFinalists(_ revision: Revision) {
        guard revision.hasFinalists else { return }
        let leaders = Finalists(ranked?.leader.map { [$0] } ?? winners.map { UInt8($0) })
        approval?.finalists = leaders
        ranked?.finalists = leaders
    }

    func canWin(_ option: Int) -> Bool { finalists?.contains { $0 == option } ?? true }
}
