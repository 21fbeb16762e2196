import Chain
import Consensus
import Cryptography
import Host
import Ledger
import Replica

extension World {
    // MARK: The executor

    func enqueue(_ job: LedgerJob<DiskState>, at node: SimulatedNode) {
        node.ledger.waiting.append(job)
        if node.ledger.current == nil { workOnLedger(of: node) }
    }

    private func workOnLedger(of node: SimulatedNode) {
        guard !node.ledger.waiting.isEmpty else { return }
        let job = node.ledger.waiting.removeFirst()
        node.ledger.current = job
        let transactions: Int
        switch job {
        case .execute(_, let block): transactions = block.body.transactions.count
        case .build(let job):
            // A leader executes what it takes twice, and takes no more than a block holds.
            let size = job.candidates.first?.value.encodedByteCount ?? 1
            let taken = min(job.candidates.count, Limits.bodyBytesMax / size)
            transactions = plan.machines.areCoresShared ? 2 * taken : taken
        case .replay(let blocks, _):
            transactions = blocks.reduce(0) { $0 + $1.body.transactions.count }
        case .commit, .committed, .begin:
            schedule(.executorDone, to: node, after: 0)
            return
        }
        let machines = plan.machines
        let base = chances.machines.below(machines.executionMilliseconds * 1_000_000 + 1)
        let work = UInt64(transactions) * machines.transactionMicroseconds * 1_000
        let time = (base + work) * node.slowness + extraWork(on: job)
        schedule(.executorDone, to: node, after: wait(for: time, at: node))
    }

    func finishExecution(of node: SimulatedNode) {
        guard let job = node.ledger.current else { return }
        node.ledger.current = nil
        let incarnation = node.incarnation
        var outputs: [LedgerOutput] = []
        node.executor.perform(
            job, execute: { verdict(on: $1, by: node, with: &$0) }, shouldStop: { false },
            send: { outputs.append($0) })
        if case .execute(_, let block) = job,
            reach(.blockExecuted, by: node, with: block.header.height)
        {
            outputs = []
        }
        for output in outputs where node.isUp { take(output, at: node) }
        guard node.incarnation == incarnation, node.ledger.current == nil else { return }
        workOnLedger(of: node)
    }

    private func verdict(
        on block: Block, by node: SimulatedNode, with executor: inout BlockExecutor<DiskState>
    ) -> Verdict {
        let verdict = executor.execute(block) { verifiedTransaction($0, by: node) }
        return verdict == .valid && isDivergent(node, at: block.header.height) ? .invalid : verdict
    }

    private func take(_ output: LedgerOutput, at node: SimulatedNode) {
        switch output {
        case .replica(.built(let instance, let view, let own, let dropped)):
            guard !reach(.blockBuilt, by: node, with: own.header.height) else { return }
            let block = isDivergent(node, at: own.header.height) ? diverted(own) : own
            measurements.built(block, at: now)
            noteBuilt(block)
            give(.built(instance: instance, view: view, block, dropped: dropped), to: node)
        case .replica(let input): give(input, to: node)
        case .disk(let job): enqueue(job, at: node)
        // A real node only logs it.
        case .substituted: break
        case .divergent(let header):
            if !node.isByzantine, !isDivergent(node, at: header.height) {
                checker.fail(
                    "divergence", "node \(node.member): block \(header.height) is final")
            }
            diverge(node)
        }
    }
}
