import Chain

// Any stake can use up a vote's extensions with a tie, and a vote is reopened only once. Stake that
// was hidden until then must not choose a winner that holders cannot answer
// (<doc:Governance#Finalists>).
extension ProposalVote {
    /// Once fixed, the indexes of the only options that can win.
    public var finalists: [UInt8]? { (approval?.finalists ?? ranked?.finalists)?.options }

    /// - Precondition: there is at least one, as in any vote that is passing.
    mutating func fixFinalists(_ options: [Int], _ revision: Revision) {
        guard revision.hasFinalists else { return }
        let finalists = Finalists(options.map { UInt8($0) })
        approval?.finalists = finalists
        ranked?.finalists = finalists
    }

    func canWin(_ option: Int) -> Bool { finalists?.contains { $0 == option } ?? true }
}
