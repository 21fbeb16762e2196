import API
import APIServer
import Chain
import Consensus
import Cryptography
import Host
import Ledger
import Networking
import Replica
import Storage

/// The thread that writes blocks and states (`BlockKeeper`), and tells everybody what is committed.
/// Nothing stands before its jobs but one another: what peers ask for is read elsewhere
/// (`PeerServer`).
actor BlockDisk {
    private let thread = DedicatedThread(name: "althing.blocks")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }

    private let jobs: Mailbox<BlockJob>
    private let loop: Mailbox<LoopInput>
    private let executor: Mailbox<Executor.Job>
    private let votes: Mailbox<VoteJob>
    private let epochs: EpochSource<NodeTables>
    private let anchor: Anchor
    private var keeper: BlockKeeper<NodeTables>
    private let view: StateView
    private let network: Network
    private let feed: FinalityFeed
    private let metrics: NodeMetrics
    private let clock: WallClock
    /// Also while the node cannot vote, since the chain counts those votes as missed.
    private var assignedSeat: (epoch: Epoch, index: UInt16?)?
    private var outputs: [BlockKeeper<NodeTables>.Output] = []

    init(
        jobs: Mailbox<BlockJob>, loop: Mailbox<LoopInput>, executor: Mailbox<Executor.Job>,
        votes: Mailbox<VoteJob>, epochs: EpochSource<NodeTables>, _ anchor: Anchor, view: StateView,
        network: Network, feed: FinalityFeed, metrics: NodeMetrics, clock: WallClock
    ) {
        self.jobs = jobs
        self.loop = loop
        self.executor = executor
        self.votes = votes
        self.epochs = epochs
        self.anchor = anchor
        let current = view.current
        keeper = BlockKeeper(
            epochs: epochs, head: current.head, state: current.snapshot,
            instance: current.instance, at: MonotonicClock.now())
        self.view = view
        self.network = network
        self.feed = feed
        self.metrics = metrics
        self.clock = clock
    }

    /// Works until the mailbox is closed and empty.
    func run() {
        while let batch = jobs.receive(until: keeper.syncDeadline) {
            if batch.isEmpty { sync() }
            for job in batch {
                let mustSync = keeper.perform(job, at: MonotonicClock.now(), into: &outputs)
                deliver()
                if mustSync { sync() }
            }
        }
    }

    private func sync() {
        keeper.sync(at: MonotonicClock.now(), into: &outputs)
        deliver()
    }

    private func deliver() {
        for output in outputs {
            switch output {
            case .replica(let input): loop.send(.replica(input))
            case .committed(let blocks, let state): publish(blocks, state)
            case .begins(let epoch): begin(epoch)
            case .outdated(let version, let instance):
                guard holdsAnchor(at: instance) else { break }
                view.begin(instance)
                loop.send(.outdated(version))
            }
        }
        outputs.removeAll(keepingCapacity: true)
    }

    private func publish(_ blocks: [FinalBlock], _ state: Snapshot) {
        guard let header = blocks.last?.block.header else { return }
        view.publish(
            StateView.Published(
                head: header.summary, snapshot: state, rules: Rules(over: state),
                instance: view.current.instance))
        network.setHead(height: header.height.value, epoch: header.epoch.value)
        if blocks.contains(where: { $0.execution.receipts.contains(where: \.editsValidator) }) {
            noteEdits()
        }
        for final in blocks {
            noteVotes(before: final.block, over: state)
            feed.publish(
                FinalizedBlock(
                    block: final.block, receipts: final.execution.receipts,
                    events: final.execution.blockEvents, finalization: final.certificate))
        }
        // This comes last, since the executor may take this core while clients wait.
        executor.send(.committed(header.summary, state))
    }

    /// After so many more blocks nobody names votes that came late.
    private static let lateVotesBlocks: UInt64 = 4

    private func noteVotes(before block: Block, over state: Snapshot) {
        let instance = view.current.instance
        let height = block.header.height.lowered(by: BlockDisk.lateVotesBlocks)
        let seats = Queries.missingVotes(
            at: height, in: instance.epoch, of: instance.validators, over: state)
        if assignedSeat?.epoch != instance.epoch {
            assignedSeat = (instance.epoch, epochs.assignedSeat(in: instance, over: state))
        }
        metrics.committed(
            block, seats.map { MissingVotes(height: height, seats: $0) },
            seat: assignedSeat?.index, at: clock.now())
    }

    /// A validator may have another network key or endpoint now.
    private func noteEdits() {
        let current = view.current
        let neighbours = epochs.neighbours(in: current.instance, over: current.snapshot)
        network.setValidators(neighbours.ids, at: neighbours.addresses)
        loop.send(.newKeys(epochs.newKeys(in: current.instance, over: current.snapshot)))
    }

    /// Whether the blocks fit the operator's checkpoint so far; the node stops if they do not.
    private func holdsAnchor(at instance: Instance) -> Bool {
        let other = anchor.otherHistory(at: instance, epochs.blocks, over: view.current.snapshot)
        if let other { loop.send(.fatal(.otherHistory(other))) }
        return other == nil
    }

    /// Everybody prepares for the next epoch; its log is opened before the loop hears of it.
    private func begin(_ epoch: BlockKeeper<NodeTables>.NextEpoch) {
        let instance = epoch.start.instance
        guard holdsAnchor(at: instance) else { return }
        let previous = view.current.instance.validators
        metrics.update { $0.attendance.moveStreaks(from: previous, to: instance.validators) }
        view.begin(instance)
        let state = view.current.snapshot
        if let key = epochs.recordedNetworkKey(over: state) { loop.send(.misnamed(key)) }
        loop.send(.newKeys([:]))
        let neighbours = epochs.neighbours(in: instance, over: state)
        network.setValidators(neighbours.ids, at: neighbours.addresses)
        executor.send(.begin(instance))
        votes.send(.open(epoch.start, ended: epoch.ended))
    }
}

extension Receipt {
    fileprivate var editsValidator: Bool {
        events.contains { event in
            if case .staking(.validatorEdited) = event { true } else { false }
        }
    }
}
