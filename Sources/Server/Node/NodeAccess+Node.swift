import API
import APIServer
import Chain
import Codec
import Consensus
import Cryptography
import Host
import Ledger
import Metering
import Networking
import Replica
import StateTree
import Storage

/// What the API's view of a node is made of.
struct AccessParts: Sendable {
    let genesis: Genesis
    let epochs: EpochSource<NodeTables>
    let view: StateView
    let blocks: BlockStore<NodeTables>
    let machinery: ReplicaLoop.Machinery
    let inputs: Mailbox<LoopInput>
    let home: HomeFolder
    /// What keeps the node from going on since an earlier run.
    let halt: EarlierHalt?
    let anchor: Anchor
    let signing: OpenedSigning
    let documents: NodeDocuments
    let fetching = FetchProgress()

    var dataPath: String { home.data }
    var network: Network { machinery.network }
    var clock: WallClock { machinery.clock }
    var metrics: NodeMetrics { machinery.metrics }
    var violations: ViolationLog { machinery.verifier.violations }

    /// How many transactions may be at the door at once.
    static let submissionsMax = 20_000
    /// A node with less room than this on its disk says so.
    static let diskBytesMin: UInt64 = 256 * 1024 * 1024

    func status() -> NodeStatus {
        let current = view.current
        let head = current.head
        let values = metrics.current
        let stood = ChainTime.stood(over: current.snapshot)
        let stoodByNow = ChainTime.stood(
            at: now, after: ChainPoint(height: head.height, time: head.timestamp),
            over: current.snapshot)
        let isOutdated = epochs.unknownVersion(over: current.snapshot) != nil
        let claimed = AccessParts.claimedHeight(network.peers.map(\.headHeight))
        // The chain may go on without a node that is behind.
        let isBehind =
            isOutdated || values.isSyncing || values.networkHeight > head.height
            || claimed > head.height.advanced(by: Limits.rangeBlocksMax)
        let age = finalityAge
        let notice = halt?.notice(at: current)
        var status = NodeStatus(
            version: Node.version, nodeID: network.localID.description, isStarted: values.isStarted,
            isSyncing: values.isSyncing,
            networkHeight: max(values.networkHeight, claimed, head.height),
            height: head.height, hash: head.hash, timestamp: head.timestamp, view: values.view,
            epoch: current.instance.epoch, finalizedView: values.finalizedView,
            peerCount: network.connectedPeers.count, mempoolCount: values.mempoolCount,
            mempoolByteCount: values.mempoolByteCount,
            offerToExceed: values.offerToExceed.map {
                FeeEstimate.capped($0, floor: current.rules.parameters.priceFloor)
            },
            isDiskLow: isDiskLow,
            validatorIndex: epochs.seat(in: current.instance),
            validatorKey: epochs.consensusKey(in: current.instance, over: current.snapshot),
            finalityAge: age,
            stood: stood, standstill: isBehind ? 0 : stoodByNow - min(stood, stoodByNow),
            standsStill: isBehind || values.beginsAt != nil || reachedHaltHeight != nil
                ? nil
                : AccessParts.standstill(
                    // Who is here says nothing where the node itself cannot go on.
                    age: age, present: notice == nil && !isHeadInFuture ? values.presentSeats : nil,
                    at: current),
            isWatching: values.isWatching, beginsAt: values.beginsAt,
            isOutdated: isOutdated,
            halt: notice)
        status.finalityTime = values.finalityTime
        // The epoch that a genesis ends has no last block, and so no proof.
        let isFirst = current.instance.epoch == genesis.firstEpoch
        // Others would trust a checkpoint, so a history that may be forged offers none.
        status.checkpoint = isFirst || !values.isHistoryVerified ? nil : current.instance.checkpoint
        status.awaitedCheckpoint = anchor.awaited(in: current.instance)
        status.peerPort = network.boundPort.map { UInt16(truncatingIfNeeded: $0) }
        status.haltedAt = reachedHaltHeight
        status.oldestHeight = blocks.lowest
        status.snapshot = fetching.current
        return status
    }

    /// The time by which the node proposes and votes.
    var now: Timestamp { clock.now().lowered(by: metrics.current.clockStep) }

    /// Milliseconds since the last finalized block. The wall clock alone would give 0 for as long
    /// as that block's time is in the future.
    var finalityAge: UInt64 {
        let current = view.current
        let age = now.lowered(by: current.head.timestamp.value).value
        guard current.head.height > .genesis else { return age }
        return max(age, MonotonicClock.now().milliseconds - current.since.milliseconds)
    }

    private var isDiskLow: Bool {
        FileSystem.diskBytes(at: dataPath).map { $0.free < AccessParts.diskBytesMin } ?? false
    }

    /// Why the node takes part in nothing, if so.
    var abstention: NodeFailure? {
        if case .safety(let halt)? = halt { return .safetyHalt(halt) }
        return epochs.unknownVersion(over: view.current.snapshot).map { .outdated($0) }
    }

    var reachedHaltHeight: Height? {
        machinery.haltHeight.flatMap { view.current.head.height >= $0 ? $0 : nil }
    }

    /// Why the node accepts no transactions, if so.
    var refusal: Refusal? { abstention?.refusal ?? reachedHaltHeight.map(Refusal.haltHeight) }

    func submit(_ transactions: [SignedTransaction]) async -> [Refusal?] {
        if let refusal { return Array(repeating: refusal, count: transactions.count) }
        guard machinery.tickets.openCount + transactions.count <= AccessParts.submissionsMax else {
            return Array(repeating: .busy, count: transactions.count)
        }
        let batch = machinery.tickets.open(count: transactions.count)
        machinery.verifier.check(transactions, source: nil, tickets: batch, credit: nil)
        let refusals = await batch.all()
        machinery.tickets.close(batch, count: transactions.count)
        return refusals
    }

    /// Why the pool would not take a transaction that the state has nothing against.
    func objection(to transaction: SignedTransaction) async -> Refusal? {
        let content = transaction.transaction
        let current = view.current
        let facts = AdmissionFacts(
            transaction,
            nextSequence: Queries.nextSequence(
                of: content.sender, lane: content.lane, at: current.head.height.advanced(by: 1),
                over: current.snapshot),
            source: nil, current.rules, over: current.snapshot)
        return await inputs.ask { $0.objection(to: transaction, facts: facts) }
    }

    func openViews() async -> [ViewJSON] {
        let instance = view.current.instance
        let views = await inputs.ask { $0.openViews } ?? []
        return views.map { view in
            ViewJSON(
                epoch: instance.epoch, view: view.view, leader: view.leader,
                votes: ViewJSON.Votes(
                    notarize: Amount(view.notarize), nullify: Amount(view.nullify),
                    finalize: Amount(view.finalize)),
                totalPower: Amount(instance.validators.totalPower))
        }
    }
}

extension NodeAccess {
    init(_ parts: AccessParts, _ monitor: HealthMonitor) {
        self.init(
            chain: ChainDescription(parts.genesis),
            status: { parts.status() },
            state: { parts.view.current.snapshot.forOthers() },
            submit: { await parts.submit($0) },
            simulate: { transaction in
                if let refusal = parts.refusal { return .refused(refusal) }
                return SimulationAnswer(
                    transaction, after: parts.status(), at: parts.now,
                    over: parts.view.current.snapshot.forOthers(),
                    onViolation: parts.violations.record)
            })
        onViolation = parts.violations.record
        refusal = { parts.refusal }
        documents = parts.documents.access
        connect(parts.blocks) { parts.view.current.snapshot.forOthers() }
        connect(parts.documents.shelf)
        pending = { id in await parts.inputs.ask { $0.waitingTransaction(id) } }
        nextSequence = { sender, lane in
            await parts.inputs.ask { $0.nextSequence(of: sender, lane: lane) }
        }
        peers = {
            parts.network.peers.map {
                PeerDescription(
                    nodeID: $0.id.description, address: $0.remoteAddress,
                    isInbound: !$0.isOutbound, height: Height($0.headHeight))
            }
        }
        metrics = { parts.metricFamilies() + monitor.metrics }
        health = { monitor.current }
        software = parts.epochs.software
        departure = { id in await parts.inputs.ask { $0.departure(id) } }
        objection = { await parts.objection(to: $0) }
        powers = { parts.epochs.powers(of: $0) }
        views = { await parts.openViews() }
        genesis = { parts.genesis.encoded() }
        genesisByteCount = parts.genesis.encoded().count
        lineage = parts.genesis.lineage
        restartRecord = { ancestor, key in
            let folder = parts.home.restartState(of: ancestor)
            guard let (record, bytes) = folder.record(of: key.bytes) else { return nil }
            // The chunk is read, and hashed twice.
            WorkMeter.charge(3 * bytes, .storedByte)
            return record
        }
    }
}
