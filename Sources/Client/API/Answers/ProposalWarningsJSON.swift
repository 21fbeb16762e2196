/// What a voter should know about other proposals and about the accounts that a proposal pays.
public struct ProposalWarningsJSON: Codable, Sendable {
    /// Sentences without users' text; empty once the proposal has ended.
    public let warnings: [String]

    package init(_ warnings: [String]) {
        self.warnings = warnings
    }
}
