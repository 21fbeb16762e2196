import Chain
import Consensus
import Cryptography
import Host
import Replica

extension World {
    // MARK: The vote disk

    func enqueue(_ job: VoteJob, at node: SimulatedNode) {
        node.votes.waiting.append(job)
        if node.votes.current == nil { workOnVotes(of: node) }
    }

    /// Goes on until something takes time. Nothing is answered at once: the replica hears of it in
    /// an event of its own.
    private func workOnVotes(of node: SimulatedNode) {
        var outputs: [VoteKeeper<NodeDisk, NodeDisk>.Output] = []
        while node.isUp {
            let mustSync = node.voteKeeper?.work(into: &outputs) ?? false
            deliver(&outputs, of: node)
            if mustSync {
                beginSync(of: node)
                return
            }
            guard !node.votes.waiting.isEmpty else { return }
            node.voteKeeper?.take(node.votes.waiting)
            node.votes.waiting = []
        }
    }

    private func beginSync(of node: SimulatedNode) {
        guard let pending = node.voteKeeper?.pending else { return }
        node.votes.current = pending
        let step: Step =
            switch pending {
            case .vote: .signerAppended
            case .log: .logAppended
            }
        guard node.isUp, !reach(step, by: node) else { return }
        schedule(.votesDone, to: node, after: syncTime(at: node))
    }

    /// A sync came back.
    func finishVotes(of node: SimulatedNode) {
        guard !syncFails(at: node), let done = node.votes.current else { return }
        node.votes.current = nil
        var outputs: [VoteKeeper<NodeDisk, NodeDisk>.Output] = []
        node.voteKeeper?.sync(into: &outputs)
        switch done {
        case .vote(let vote):
            guard !reach(.signerSynced, by: node) else { return }
            noteSigning(vote.value, by: node)
        case .log(let sequence):
            if let instance = node.voteKeeper?.instance {
                node.promisedRecords = (instance, sequence)
            }
            node.certificates.logSynced(upTo: sequence, at: now)
            guard !reach(.logSynced, by: node) else { return }
        }
        deliver(&outputs, of: node)
        workOnVotes(of: node)
    }

    private func noteSigning(_ vote: Vote, by node: SimulatedNode) {
        checker.signed(
            vote.statement, view: vote.view, signer: vote.signer, instance: node.instance.id)
        guard timeline.isKept else { return }
        timeline.signings.append(
            Timeline.Signing(
                at: now, node: node.endpoint, epoch: vote.epoch.value, view: vote.view.value,
                isNullify: vote.kind == .nullify))
    }

    private func deliver(
        _ outputs: inout [VoteKeeper<NodeDisk, NodeDisk>.Output], of node: SimulatedNode
    ) {
        for output in outputs where node.isUp {
            switch output {
            case .failed(let error): checker.fail("log", "node \(node.member): \(error)")
            case .sign(let vote): signRemotely(vote, by: node)
            case .replica(.epochBegan(let start)): begin(start, by: node)
            case .replica(let input):
                // The word binds, whether or not a sync lies behind it: the replica acts on it.
                if case .durable(let instance, let sequence) = input {
                    node.promisedRecords = (instance, sequence)
                }
                schedule(.input(input), to: node, after: 0)
            }
        }
        outputs.removeAll()
    }

    /// The log of the next epoch is open: the replica goes on to it.
    private func begin(_ start: EpochStart, by node: SimulatedNode) {
        enter(start, by: node)
        trace.note("\(now / 1_000_000) \(node.endpoint) epoch \(start.instance.epoch)")
        schedule(.input(.epochBegan(start)), to: node, after: 0)
        note(.epoch, of: node)
        guard !leavesForGood(node) else { return }
        _ = reach(.instanceBegun, by: node)
    }

    /// A node knows where it is from here on, and what it has said there before.
    func enter(_ start: EpochStart, by node: SimulatedNode) {
        node.instance = start.instance
        node.ownIndex = start.ownIndex
        checker.begun(start.instance, by: node.member)
        let last = start.recovery.lastSequence
        if let promised = node.promisedRecords, promised.instance == start.instance.id,
            last < promised.sequence
        {
            checker.fail("durability", "node \(node.member) lost records after \(last)")
        }
        if let view = node.certificates.missing(in: start.recovery, of: start.instance.id) {
            checker.fail("durability", "node \(node.member) lost a certificate of view \(view)")
        }
        // A row that survived a crash may be of a vote that nobody has seen.
        for vote in start.recovery.signedVotes {
            checker.signed(
                vote.value.statement, view: vote.value.view, signer: vote.value.signer,
                instance: start.instance.id)
        }
    }

    // MARK: Time

    /// How long a sync takes now.
    func syncTime(at node: SimulatedNode) -> UInt64 {
        let most = max(plan.machines.syncMilliseconds, faults.slowSync)
        return chances.machines.within(most * 100_000...most * 1_000_000) * node.slowness
    }

    /// Whether a sync fails: then the process ends before anything rests on it.
    func syncFails(at node: SimulatedNode) -> Bool {
        if !script.syncFailures.isEmpty, scriptFailsSync(of: node) { return true }
        guard faults.syncErrors > 0, chances.machines.below(1_000_000) < faults.syncErrors else {
            return false
        }
        crash(node, downMilliseconds: chances.faults.within(10...5_000))
        return true
    }
}
