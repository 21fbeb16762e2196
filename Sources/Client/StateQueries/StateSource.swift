import API
import Chain
import Cryptography
import Ledger
import StateTree

/// What the state routes read: a state, and the few facts that only a running node can add.
package struct StateSource: Sendable {
    package let chain: ChainDescription
    package let status: @Sendable () async -> NodeStatus
    package let state: @Sendable () async -> any StateReader & Sendable

    // `NodeAccess` describes these. Without them, a response follows from the state alone.
    package var blockHead: @Sendable (Height) async -> BlockHead? = { _ in nil }
    package var nextSequence: @Sendable (Address, UInt16) async -> UInt64? = { _, _ in nil }
    package var laneSigner: @Sendable (Address) async -> PublicKey? = { _ in nil }
    package var archive = ArchiveAccess()
    package var software = SoftwareVersions()
    package var onViolation: BrokenInvariant.Handler = { _, _ in }
    /// Nil lets queries run contracts concurrently.
    package var contractTurns: ContractTurns?

    package init(
        chain: ChainDescription, status: @escaping @Sendable () async -> NodeStatus,
        state: @escaping @Sendable () async -> any StateReader & Sendable
    ) {
        self.chain = chain
        self.status = status
        self.state = state
    }

    /// One state and its block's header, from which a node and a client derive the same responses.
    package init(over state: any StateReader & Sendable, after header: Header) {
        self.init(
            chain: ChainDescription(over: state),
            status: { NodeStatus(after: header, over: state) }, state: { state })
        archive.needsProof = true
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

extension BlockContext {
    /// That of the block that would come next.
    ///
    /// - Parameter now: what its time would be.
    package init(after status: NodeStatus, at now: Timestamp, over reader: some StateReader) {
        self.init(
            height: status.height.advanced(by: 1), epoch: status.epoch, view: status.view,
            parentView: status.finalizedView, headerTime: max(now, status.timestamp),
            parentTimestamp: status.timestamp, proposer: 0,
            gasLimit: Queries.parameters(over: reader).blockGasLimit)
        self = placed(over: reader)
    }
}
