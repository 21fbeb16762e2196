import Chain
import Ledger

/// What executing a transaction now would yield.
public enum SimulationAnswer: Sendable, Equatable {
    /// It could not be in a block at all, or the node takes no transactions.
    case refused(Refusal)
    case executed(Simulation)

    /// nil if it was not executed.
    public var simulation: Simulation? {
        switch self {
        case .refused: nil
        case .executed(let done): done
        }
    }

    /// Why it was refused or would fail; nil if it would succeed.
    public var failure: Reason? {
        switch self {
        case .refused(let refusal): refusal.reason
        case .executed(let done): done.failure?.reason
        }
    }
}
