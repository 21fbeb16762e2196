import Chain
import Consensus
import Cryptography

/// Where a node stands, for people and metrics.
public struct ReplicaFacts: Hashable, Sendable {
    public let epoch: Epoch
    public let view: View
    public let finalizedView: View
    /// Whether final blocks are being fetched by range.
    public let isSyncing: Bool
    /// Whether it withholds its votes until it shows that nobody else casts them.
    public let isWatching: Bool
    /// Whether the startup watch saw enough blocks to notice another host.
    public let isWatchConclusive: Bool
    /// When the chain begins, if that is ahead: nobody makes a block before.
    public let beginsAt: Timestamp?
    /// The milliseconds of a forward step of the wall clock that the replica does not follow.
    public let clockStep: UInt64
    /// The highest height that is proven final.
    public let targetHeight: Height
    public let mempoolCount: Int
    public let mempoolByteCount: Int
    /// What a newcomer must exceed where the pool is full.
    public let offerToExceed: GasOffer?
    public let compact: CompactCounts
}

/// How far the agreement in a view is.
public struct OpenView: Hashable, Sendable {
    public let view: View
    public let leader: UInt16
    /// The power behind the votes.
    public let notarize: UInt64
    public let nullify: UInt64
    public let finalize: UInt64
}

extension Replica {
    /// The view at work, after the one before it as long as that may still become final: its last
    /// votes come when everybody has left it.
    public var openViews: [OpenView] {
        let engine = tenure.engine
        let current = engine.currentView
        return [current.lowered(by: 1), current].filter {
            $0 > engine.lastFinalizedView && $0 > .zero
        }.map { view in
            OpenView(
                view: view, leader: engine.leader(of: view),
                notarize: engine.votedPower(.notarize, in: view),
                nullify: engine.votedPower(.nullify, in: view),
                finalize: engine.votedPower(.finalize, in: view))
        }
    }

    public var facts: ReplicaFacts {
        ReplicaFacts(
            epoch: instance.epoch, view: tenure.currentView,
            finalizedView: tenure.engine.lastFinalizedView,
            isSyncing: range.isActive,
            isWatching: tenure.engine.isWatching && restraint.beginsAt == nil,
            isWatchConclusive: restraint.watch?.isConclusive ?? false,
            beginsAt: restraint.beginsAt, clockStep: clock.withheld,
            targetHeight: range.target?.header.height ?? finalized.height,
            mempoolCount: mempool.count, mempoolByteCount: mempool.byteCount,
            offerToExceed: mempool.offerToExceed, compact: compact.counts)
    }

    /// Of the last final block that this node has executed. It never falls.
    public var finalizedHeight: Height { finalized.height }

    public var usage: EngineUsage { tenure.engine.usage }

    public var waitingEffects: Int { tenure.engine.waitingEffects }

    /// A transaction that waits for a block, or for the disk to write its block.
    public func waitingTransaction(_ id: Digest) -> SignedTransaction? {
        mempool.transaction(id)
    }

    /// Whether there is a `waitingTransaction`. The compiler would copy the whole replica to ask
    /// that of one that is being changed, unless the question may change it too.
    public mutating func isWaiting(_ id: Digest) -> Bool { mempool.transaction(id) != nil }

    /// Why a transaction that was taken waits no more and is in no block.
    public func departure(_ id: Digest) -> Refusal? { mempool.departure(id)?.refusal }

    /// The next free sequence of a lane in which something waits or was included not long ago; nil
    /// if nothing was.
    public func nextSequence(of sender: Address, lane: UInt16) -> UInt64? {
        let next = mempool.nextSequence(sender: sender, lane: lane, chain: 0)
        return next == 0 ? nil : next
    }

    /// The seats that vote in the view at work and are connected; nil of a node without a seat, to
    /// which nobody sends votes.
    public var presentSeats: [UInt16]? {
        guard let own = roster.own else { return nil }
        return tenure.engine.voters.filter { seat in
            seat == own || roster.key(of: seat).map { peers.contains($0) } ?? false
        }
    }
}
