import API
import Chain
import Ledger
import StateQueries
import StateTree

/// The state after one block, with what shows that the block is final.
public struct FinalState: Sendable {
    public let reader: any StateReader & Sendable
    public let block: BlockProof

    public init(_ reader: any StateReader & Sendable, after block: BlockProof) {
        self.reader = reader
        self.block = block
    }
}

/// Why there is no such state.
public enum StateAbsence: Error, Equatable, Sendable {
    /// Older than what the node keeps.
    case pruned(oldest: Height)
    /// Newer than what is final here; nothing is, before the first block.
    case notFinal(newest: Height)
}

extension Problem {
    init(_ absence: StateAbsence) {
        switch absence {
        case .pruned(let oldest):
            self.init(
                .statePruned, "The state at this height has been pruned.",
                hint: "Use a more recent height, or another node.",
                details: ["oldestHeight": oldest.description])
        case .notFinal(let newest):
            self.init(
                .blockNotFound, "This node has not finalized that block; its latest is \(newest).",
                details: ["newestHeight": newest.description])
        }
    }
}
