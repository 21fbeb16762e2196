import API
import Chain
import Ledger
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

extension NodeAccess {
    /// A node that knows nothing but one state and the header of its block: what it answers can be
    /// proven, and a client that has both answers the same.
    init(over state: any StateReader & Sendable, after header: Header) {
        let status = { @Sendable in NodeStatus(after: header, over: state) }
        self.init(
            chain: ChainDescription(over: state), status: { status() }, state: { state },
            submit: { _ in [] },
            simulate: { SimulationAnswer($0, after: status(), at: header.timestamp, over: state) })
        oldestHeight = { header.height }
    }
}

extension NodeStatus {
    /// What a state and the header of its block say.
    fileprivate init(after header: Header, over state: some StateReader) {
        self.init(
            version: "", nodeID: "", isStarted: true, isSyncing: false,
            networkHeight: header.height, height: header.height, hash: header.hash,
            timestamp: header.timestamp, view: header.view, epoch: Queries.epoch(over: state),
            finalizedView: header.view, peerCount: 0, mempoolCount: 0, mempoolByteCount: 0,
            stood: ChainTime.stood(over: state))
    }
}
