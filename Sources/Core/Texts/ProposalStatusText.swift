import Chain

extension ProposalStatus {
    /// How a proposal stands, as part of a sentence: the name of its state is no word for one.
    public var standing: String {
        switch self {
        case .draft: "it is still open for discussion or nominations"
        case .deposit: "its vote has not opened yet"
        case .voting: "its vote is open"
        case .queued: "it has passed and awaits execution"
        case .executed: "it was executed"
        case .expired: "it has expired"
        case .rejected: "it was rejected"
        case .vetoed: "it was vetoed"
        case .failed: "its execution failed permanently"
        case .cancelled: "it was cancelled"
        }
    }
}
