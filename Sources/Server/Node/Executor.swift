import Chain
import Codec
import Consensus
import Cryptography
import Host
import Ledger
import Replica
import StateTree
import Storage
import Synchronization

/// Runs the ledger beside the loop, on a thread of its own, and keeps what blocks do to the state
/// until they are final.
actor Executor {
    typealias Job = LedgerJob<Snapshot>

    private let thread = DedicatedThread(name: "althing.ledger")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }

    private let jobs: Mailbox<Job>
    private let loop: Mailbox<LoopInput>
    private let disk: Mailbox<BlockJob>
    private let verifier: Verifier
    private let haltHeight: Height?
    private var blocks: BlockExecutor<Snapshot>
    private var budget = BuildBudget()

    init(
        jobs: Mailbox<Job>, loop: Mailbox<LoopInput>, disk: Mailbox<BlockJob>,
        verifier: Verifier, genesisHash: Digest, at current: StateView.Published, past: [Digest],
        software: SoftwareVersions, haltHeight: Height?
    ) {
        self.haltHeight = haltHeight
        self.jobs = jobs
        self.loop = loop
        self.disk = disk
        self.verifier = verifier
        blocks = BlockExecutor(
            genesisHash: genesisHash, instance: current.instance, committed: current.head,
            base: current.snapshot, past: past, signatures: verifier.signatures, election: .byStake,
            software: software)
        blocks.onViolation = verifier.violations.record
    }

    /// Works until the mailbox is closed.
    func run() {
        while let batch = jobs.receive(until: nil) {
            for job in batch {
                if let job = job.limited(to: haltHeight ?? Height(.max)) { perform(job) }
            }
        }
    }

    private func perform(_ job: Job) {
        let start = MonotonicClock.now()
        var milliseconds: UInt64 { MonotonicClock.now().milliseconds - start.milliseconds }
        var attempts: UInt64 = 0
        if case .replay = job { verifier.isLedgerReplaying.store(true, ordering: .relaxed) }
        defer { verifier.isLedgerReplaying.store(false, ordering: .relaxed) }
        blocks.perform(
            job, execute: { $0.execute($1, verified: verifier.verifiedTransaction) },
            shouldStop: { [budget] in
                if budget.isSpent(attempts: attempts, milliseconds: milliseconds) { return true }
                attempts += 1
                return false
            }, send: send)
        budget.record(attempts: attempts, milliseconds: milliseconds)
    }

    private func send(_ output: LedgerOutput) {
        switch output {
        case .replica(let input): loop.send(.replica(input))
        case .disk(let job): disk.send(job)
        case .substituted(let view): loop.send(.substituted(view))
        case .divergent(let header):
            let divergence = Divergence(epoch: header.epoch, view: header.view, block: header.hash)
            loop.send(.fatal(.divergence(divergence)))
        }
    }
}
