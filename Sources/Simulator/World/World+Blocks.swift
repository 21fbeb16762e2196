import Chain
import Consensus
import Cryptography
import Host
import Ledger
import Replica
import StateTree

extension World {
    // MARK: The block disk

    func enqueue(_ job: BlockJob, at node: SimulatedNode) {
        node.blocks.waiting.append(job)
        if node.blocks.current == nil { workOnBlocks(of: node) }
    }

    private func workOnBlocks(of node: SimulatedNode) {
        while node.isUp, node.blocks.current == nil, !node.blocks.waiting.isEmpty {
            let job = node.blocks.waiting.removeFirst()
            if case .endEpoch = job, reach(.boundarySynced, by: node) { return }
            var outputs: [BlockKeeper<NodeDisk>.Output] = []
            let mustSync = node.blockKeeper.perform(
                job, at: node.moment(now).monotonic, into: &outputs)
            deliver(outputs, of: node)
            occupyDisk(of: node, with: job)
            if mustSync { node.blocks.current = job }
            guard node.isUp, !dies(node, with: job, .blockWritten, .stateWritten), mustSync else {
                continue
            }
            let busy = max(now, node.commitsEnd) - now
            schedule(.blocksDone, to: node, after: busy + syncTime(at: node))
        }
    }

    /// A commit takes its time from the next sync.
    private func occupyDisk(of node: SimulatedNode, with job: BlockJob) {
        guard plan.machines.areCoresShared, case .commit(let blocks, _) = job else { return }
        let count = blocks.reduce(0) { $0 + UInt64($1.block.body.transactions.count) }
        let work = count * plan.machines.commitMicroseconds * 1_000
        node.commitsEnd = max(node.commitsEnd + work, now + wait(for: work, at: node))
    }

    /// Whether a node dies at a step of what it does with a block, or of what it does with a state.
    private func dies(
        _ node: SimulatedNode, with job: BlockJob, _ block: Step, _ state: Step
    ) -> Bool {
        switch job {
        case .store(let stored), .storeAhead(let stored):
            reach(block, by: node, with: stored.header.height)
        case .commit: reach(state, by: node)
        case .expect, .replayed, .endEpoch: false
        }
    }

    /// The sync of what is at hand came back.
    func finishBlocks(of node: SimulatedNode) {
        guard !syncFails(at: node), let job = node.blocks.current else { return }
        node.blocks.current = nil
        var outputs: [BlockKeeper<NodeDisk>.Output] = []
        node.blockKeeper.sync(at: node.moment(now).monotonic, into: &outputs)
        node.certificates.databaseSynced(at: now)
        guard !dies(node, with: job, .blockSynced, .stateSynced) else { return }
        deliver(outputs, of: node)
        workOnBlocks(of: node)
    }

    private func deliver(_ outputs: [BlockKeeper<NodeDisk>.Output], of node: SimulatedNode) {
        for output in outputs where node.isUp {
            switch output {
            case .replica(let input):
                if case .committed(let height) = input { checker.promised(height, by: node.member) }
                schedule(.input(input), to: node, after: 0)
            case .committed(let blocks, let state): publish(blocks, state, by: node)
            case .begins(let next):
                if node.disk.durableHeight < next.start.instance.base.height {
                    checker.fail(
                        "durability",
                        "node \(node.member) begins epoch \(next.start.instance.epoch) on a state "
                            + "that a crash would take")
                }
                node.chores?.boundary = node.published
                // The next epoch knows each seat by the key that it has now.
                schedule(.newKeys([:]), to: node, after: 0)
                var start = next.start
                start.excluded = excluded(in: start.instance, byState: start.excluded)
                enqueue(.begin(start.instance), at: node)
                enqueue(.open(start, ended: next.ended), at: node)
            // A node whose program does not know the rules from here on takes part in nothing more;
            // nobody starts it again.
            case .outdated:
                timeline.happened += 1
                crash(node, downMilliseconds: nil)
            }
        }
    }

    /// The seats that the state keeps from leading, and those that the plan does.
    func excluded(in instance: Instance, byState known: [UInt16]) -> [UInt16] {
        instance.validators.validators.enumerated().compactMap { index, seat in
            let isInPlan =
                !plan.excluded.isEmpty
                && cast.node(ofConsensusKey: seat.key).map { plan.excluded.contains($0) } ?? false
            return isInPlan || known.contains(UInt16(index)) ? UInt16(index) : nil
        }
    }

    private func publish(_ blocks: [FinalBlock], _ state: DiskState, by node: SimulatedNode) {
        guard let header = blocks.last?.block.header else { return }
        let before = node.head.height
        node.head = header.summary
        node.published = state
        node.rules = Rules(over: state)
        for final in blocks {
            let isLast = final.block.header.height == header.height
            note(final, root: isLast ? state.root : final.execution.changes.root, by: node)
        }
        checkSupply(of: node, since: before)
        if faults.renewsKeys { learnKeys(of: node) }
        enqueue(.committed(header.summary, state), at: node)
    }

    private func note(_ final: FinalBlock, root: Digest, by node: SimulatedNode) {
        let block = final.block
        let header = block.header
        if header.height == node.instance.boundary, final.certificate == nil {
            checker.fail("2.13", "node \(node.member) commits a boundary without its certificate")
        }
        checker.finalized(header, block.body.transactions, by: node.member)
        checker.committed(header.height, root: root, by: node.member)
        measurements.committed(block)
        endHail(header.height)
        if timeline.isKept {
            timeline.commits.append(
                Timeline.Commit(
                    at: now, node: node.endpoint, height: header.height.value,
                    epoch: header.epoch.value, view: header.view.value,
                    transactions: block.body.transactions.count, hash: header.hash))
            noteConvictions(of: block)
        }
    }

    /// Whom a block convicts, if nobody committed it before.
    private func noteConvictions(of block: Block) {
        let header = block.header
        for entry in block.body.evidence {
            let evidence = entry.evidence
            guard let offender = checker.node(of: evidence.signer, in: evidence.epoch),
                !timeline.convictions.contains(where: {
                    $0.height == header.height.value && $0.node == offender
                })
            else { continue }
            timeline.convictions.append(
                Timeline.Conviction(
                    at: now, node: offender, epoch: header.epoch.value,
                    view: header.view.value, height: header.height.value))
        }
    }

    /// Now and then: the sum of everything that anybody has.
    private func checkSupply(of node: SimulatedNode, since before: Height) {
        let heights = stride(from: node.head.height.value, to: before.value, by: -1)
        guard heights.contains(where: { $0 % 64 == UInt64(node.endpoint % 64) }) else { return }
        checker.checked(
            Invariants.violations(over: node.published), at: node.head.height, of: node.member)
    }

    // MARK: Reading

    func serve(_ request: ServeRequest, to key: PublicKey, by node: SimulatedNode) {
        node.disk.isBlind = faults.readErrors > 0 && chances.machines.chance(faults.readErrors)
        let answer = PeerAnswers(BlockStore(node.disk)).answer(request, over: node.published)
        node.disk.isBlind = false
        if let answer { send(answer, to: .peer(key), by: node) }
    }
}
