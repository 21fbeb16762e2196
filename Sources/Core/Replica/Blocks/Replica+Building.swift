import Chain
import Consensus
import Cryptography

/// The block that this node builds as leader.
enum Builder: Sendable {
    /// Legal next: `waiting` (the engine asks for a block).
    case idle
    /// Until it is time, or there is something to include. Legal next: `building`, `idle`.
    case waiting(BuildRequest, followsTransfers: Bool)
    /// The executor fills and executes the block. Legal next: `storing`, `idle`.
    case building(View)
    /// The block's bytes are on their way to the disk. Legal next: `idle`.
    case storing(View, Digest)

    mutating func start(_ request: BuildRequest, on parent: BlockBody?) {
        self = .waiting(request, followsTransfers: parent?.hasTransfersOnly ?? false)
    }

    /// Ends the work on a view's block; that on another view's goes on.
    mutating func finish(_ view: View) {
        switch self {
        case .idle: break
        case .waiting(let request, _) where request.view == view: self = .idle
        case .building(view), .storing(view, _): self = .idle
        case .waiting, .building, .storing: break
        }
    }

    func isStoring(_ hash: Digest) -> Bool {
        switch self {
        case .storing(_, hash): true
        case .idle, .waiting, .building, .storing: false
        }
    }
}

extension Replica {
    /// Starts the build as soon as its time has come (<doc:BlockProposals#Pacing>), else sets the
    /// timer.
    mutating func continueBuild(at now: Moment, into effects: inout [ReplicaEffect]) {
        guard case .waiting(let request, let followsTransfers) = tenure.builder else { return }
        let advances = tree.advances(to: request.parent.hash, above: finalized.height)
        let height = request.parent.height.advanced(by: 1)
        let reported =
            request.mustBeEmpty ? [] : evidence(after: request.parent.hash, height: height)
        // The parent has mostly become final since the engine asked. An empty block would then help
        // no transfer, and the next one to come might wait a whole interval behind it.
        let isParentDone = followsTransfers && finalized.height >= request.parent.height
        let isAwaited = request.isNeverIdle && !isParentDone
        let hasTransactions =
            !request.mustBeEmpty
            && mempool.hasCandidates(after: advances, height: height, oldestView: .zero)
        func after(_ interval: UInt64, latest: Instant) -> Instant {
            deadline(request, interval: interval, latest: latest, now: now)
        }
        let isRegular = request.idleIntervalMilliseconds == 0 || !reported.isEmpty
        let due =
            if hasTransactions {
                after(gapMilliseconds(for: request), latest: request.notBefore)
            } else if isRegular || (isAwaited && !followsTransfers) {
                after(request.blockIntervalMilliseconds, latest: request.notBefore)
            } else if isAwaited {
                // The votes that finalize the parent left as this view began, so the leader gives
                // them all its time. An empty block would spend what the chain has saved.
                request.notBefore
            } else {
                after(request.idleIntervalMilliseconds, latest: request.notBeforeIdle)
            }
        guard due <= now.monotonic else {
            effects.append(.setTimer(.build, due))
            return
        }
        var candidates =
            request.mustBeEmpty ? [] : mempool.candidates(after: advances, height: height)
        let isFirstOverdue = mempool.promoteOverdue(in: &candidates)
        tenure.builder = .building(request.view)
        effects.append(.cancelTimer(.build))
        var draft = BlockDraft(
            instance: request.instance, epoch: instance.epoch,
            view: request.view, parentView: request.parentView, parent: request.parent,
            timestamp: max(now.wall, request.parent.timestamp.advanced(by: 1)),
            proposer: roster.own ?? 0, participation: participation(for: request),
            evidence: reported, candidates: candidates)
        draft.isFirstOverdue = isFirstOverdue
        draft.reservedBallots = mempool.reservedBallots
        effects.append(.build(draft))
    }

    /// The blocks besides its parent whose votes a block names.
    static var lateBlocksMax: Int { 16 }

    /// Every vote that is held for the parent and the blocks before it, across the epoch's first
    /// block; the ledger leaves out what was named before. It makes no block busy.
    private func participation(for request: BuildRequest) -> [Verified<Certificate>] {
        let limit = Replica.lateBlocksMax + 1
        let held = tenure.engine.participation(upTo: request.parentView, limit: limit)
        let above = request.parent.height.value - instance.base.height.value
        return held + tenure.previousVotes.prefix(limit - min(limit, Int(clamping: above)))
    }

    /// How long after its parent a block with transactions may come.
    private func gapMilliseconds(for request: BuildRequest) -> UInt64 {
        let interval = request.blockIntervalMilliseconds
        var pace = tip.pace
        for time in tree.times(to: request.parent.hash, above: finalized.height) {
            pace.note(blockAt: time, intervalMilliseconds: interval)
        }
        return pace.gapMilliseconds(intervalMilliseconds: interval)
    }

    /// The earlier of `parent's time + interval` by the wall clock and `latest` by the monotonic.
    private func deadline(
        _ request: BuildRequest, interval: UInt64, latest: Instant, now: Moment
    ) -> Instant {
        let target = request.parent.timestamp.advanced(by: interval)
        let wait = target.value > now.wall.value ? target.value - now.wall.value : 0
        return min(latest, now.monotonic.advanced(byMilliseconds: wait))
    }

    mutating func takeBuilt(
        _ block: Block, view: View, into effects: inout [ReplicaEffect]
    ) {
        guard case .building(view) = tenure.builder else { return }
        tree.insert(block, isExecuted: true)
        tenure.builder = .storing(view, block.hash)
        give(block, into: &effects)
    }
}

extension BlockBody {
    /// Other actions may have a sequel in the next block: a proposal's vote opens there.
    fileprivate var hasTransfersOnly: Bool {
        evidence.isEmpty
            && transactions.allSatisfy { signed in
                signed.transaction.actions.allSatisfy {
                    if case .transfer = $0 { true } else { false }
                }
            }
    }
}
