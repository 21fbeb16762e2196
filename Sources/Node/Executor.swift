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
    }

    /// Works until the mailbox is closed.
    func run() {
        while let batch = jobs.receive(until: nil) {
            for job in batch {
                if let job = job.limited(to: haltHeight ?? Height(.max)) { perform(job) }
            }
        }
    }

    /// How long a leader fills its block at most.
    private static let buildMilliseconds: UInt64 = 200

    private func perform(_ job: Job) {
        let deadline = MonotonicClock.now().advanced(byMilliseconds: Executor.buildMilliseconds)
        if case .replay = job { verifier.isLedgerReplaying.store(true, ordering: .relaxed) }
        defer { verifier.isLedgerReplaying.store(false, ordering: .relaxed) }
        blocks.perform(
            job, execute: { $0.execute($1, verified: verifier.verifiedTransaction) },
            shouldStop: { MonotonicClock.now() > deadline }, send: send)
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
