import Consensus
import Host
import Storage

/// The thread that makes votes durable (`VoteKeeper`).
actor VoteDisk {
    private let thread = DedicatedThread(name: "althing.votes")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }

    private let jobs: Mailbox<VoteJob>
    private let loop: Mailbox<LoopInput>
    private let metrics: NodeMetrics
    private let remote: Mailbox<RemoteVote>?
    private var keeper: VoteKeeper<SystemFiles, NodeTables>
    private var outputs: [VoteKeeper<SystemFiles, NodeTables>.Output] = []

    init(
        jobs: Mailbox<VoteJob>, loop: Mailbox<LoopInput>, metrics: NodeMetrics,
        remote: Mailbox<RemoteVote>?, keeper: consuming VoteKeeper<SystemFiles, NodeTables>
    ) {
        self.jobs = jobs
        self.loop = loop
        self.metrics = metrics
        self.remote = remote
        self.keeper = keeper
    }

    /// Works until the mailbox is closed and empty.
    func run() {
        while let batch = jobs.receive(until: nil) {
            keeper.take(batch + company(for: batch))
            while keeper.work(into: &outputs) {
                deliver()
                let start = MonotonicClock.now()
                keeper.sync(into: &outputs)
                let time = MonotonicClock.now().nanoseconds - start.nanoseconds
                metrics.update { $0.voteSyncs.add(microseconds: Int64(time / 1_000)) }
                deliver()
            }
            deliver()
        }
    }

    /// One sync of the database lets the floor rise and the next block be voted for. So a floor
    /// waits a moment for that vote's record, which would else wait for the floor's sync.
    private func company(for batch: [VoteJob]) -> [VoteJob] {
        guard batch.count == 1, case .append(let records, _, _) = batch[0], records.count == 1,
            case .floor = records[0]
        else { return [] }
        return jobs.receive(until: MonotonicClock.now().advanced(byMilliseconds: 2)) ?? []
    }

    private func deliver() {
        for output in outputs {
            switch output {
            case .replica(let input): loop.send(.replica(input))
            case .sign(let vote): remote?.send(vote)
            case .failed(let error): loop.send(.fatal(.storage(error)))
            }
        }
        outputs.removeAll(keepingCapacity: true)
    }
}
