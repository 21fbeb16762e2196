import Chain
import Consensus
import Cryptography

// Fetching final blocks by ranges (<doc:LatePeers#Range-sync>).
extension Replica {
    /// Asks for the next range, unless one is awaited or checked, or the ledger has enough to do.
    mutating func askRange(at now: Moment, into effects: inout [ReplicaEffect]) {
        guard let peer = range.askedPeer, let target = range.target, range.request == nil,
            range.pipeline.executing.count < RangePipeline.executingMax
        else { return }
        let first = range.pipeline.end(above: committed).height.advanced(by: 1)
        // A finalization of the next epoch cannot be checked in this one.
        let last = min(target.header.height, instance.boundary)
        guard let (question, isNew) = range.pipeline.next(from: first, through: last, of: peer)
        else {
            if range.pipeline.executing.isEmpty { finishRange(at: now, into: &effects) }
            return
        }
        range.asked(question.request, at: now.monotonic)
        let more = range.pipeline.more(behind: question.request, through: last)
        for request in (isNew ? [question.request] : []) + more {
            effects.append(.send(.rangeRequest(request), to: .peer(peer)))
        }
        let deadline = now.monotonic.advanced(byMilliseconds: RangeSync.timeoutMilliseconds)
        effects.append(.setTimer(.range, deadline))
        if let response = question.response {
            receiveRange(response, from: Peer(key: peer), at: now, into: &effects)
        }
    }

    mutating func receiveRange(
        _ response: RangeResponse, from peer: Peer, at now: Moment,
        into effects: inout [ReplicaEffect]
    ) {
        guard !range.pipeline.keep(response, of: peer.key), range.askedPeer == peer.key,
            let request = range.request
        else { return }
        let parent = range.pipeline.end(above: committed)
        let first = parent.height.advanced(by: 1)
        let count = request.last.value - request.first.value + 1
        guard response.first == request.first, !response.blocks.isEmpty,
            response.finalization != nil, UInt64(response.blocks.count) <= count
        else {
            return rangeFailed(at: now, into: &effects)
        }
        guard request.first == first else {
            // This node has committed blocks since it asked, which is no fault of the peer.
            range.withdrawQuestion()
            effects.append(.cancelTimer(.range))
            return askRange(at: now, into: &effects)
        }
        range.beginWork(
            blocks: response.blocks.count,
            bytes: response.blocks.reduce(0) { $0 + $1.count }, at: now.monotonic)
        let deadline = now.monotonic.advanced(byMilliseconds: RangeSync.checkMilliseconds)
        effects.append(.setTimer(.range, deadline))
        effects.append(
            .verify(.range(response, first: first, parent: parent.hash), in: instance, from: peer))
    }

    /// The peer that serves ranges failed; the next one is asked, or nobody is left.
    mutating func rangeFailed(at now: Moment, into effects: inout [ReplicaEffect]) {
        guard range.isActive else { return }
        if range.failed(nextOf: peers.keys) {
            askRange(at: now, into: &effects)
        } else {
            effects.append(.cancelTimer(.range))
            step(.syncFailed, at: now, into: &effects)
        }
    }

    mutating func takeReplayed(
        _ blocks: [Block], at now: Moment, into effects: inout [ReplicaEffect]
    ) {
        // P22: a new epoch begins from its own base.
        guard let last = blocks.last, last.header.epoch == instance.epoch else { return }
        restraint.watch?.observeBlock(isEvidence: false)
        restraint.blockCame()
        for block in blocks {
            look(at: block.body, into: &effects)
            settle(block.body, of: block.header, isWritten: true)
        }
        if tip.replay(through: last.header) { isWorkStale = true }
        tree.prune(through: committed.height)
        range.pipeline.executed(through: last.header.height)
        followUp(at: now, into: &effects)
        askRange(at: now, into: &effects)
    }

    private mutating func finishRange(at now: Moment, into effects: inout [ReplicaEffect]) {
        guard let target = range.target else { return }
        range.finish()
        effects.append(.cancelTimer(.range))
        step(.synced(target), at: now, into: &effects)
    }
}
