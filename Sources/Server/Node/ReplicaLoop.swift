import API
import Chain
import Codec
import Consensus
import Cryptography
import Host
import Logging
import Networking
import Replica
import Texts

/// The one place where a node's effects happen: it takes one input at a time, lets the replica
/// decide, and performs the effects in order. Its switch has no logic.
actor ReplicaLoop {
    /// The parts of the node that effects are handed to.
    struct Machinery: Sendable {
        let network: Network
        let votes: Mailbox<VoteJob>
        let blocks: Mailbox<BlockJob>
        let executor: Mailbox<Executor.Job>
        let questions: QuestionQueue
        let verifier: Verifier
        let tickets: TicketOffice
        let clock: WallClock
        /// The last vote in the signer's record as the node started.
        let recordEnd: UnknownVote.Place?
        let metrics: NodeMetrics
        let logger: Logger
        var haltHeight: Height?
    }

    private let thread = DedicatedThread(name: "althing.loop")
    nonisolated var unownedExecutor: UnownedSerialExecutor { thread.asUnownedSerialExecutor() }

    private let inputs: Mailbox<LoopInput>
    private let machinery: Machinery
    private var replica: Replica
    private var names = PeerNames()
    private var effects: [ReplicaEffect] = []
    private var timers: [ReplicaTimer: Instant] = [:]
    private var failure: NodeFailure?
    private var isWatching = false
    private var beginsAt: Timestamp?
    /// Why it takes part in nothing and only answers questions, if so.
    private var abstention: NodeFailure?
    /// Since when the view at work is that.
    private var viewBegan = MonotonicClock.now()
    /// By then every validator that is here has voted in it, if only to leave it.
    private static let longViewMilliseconds: UInt64 = 5_000
    /// The loop verifies so many messages of a batch itself. A flood of votes goes to other
    /// threads, and holds up no timer.
    private static let checksOfBatchMax = 3
    private var checksLeft = 0

    init(
        inputs: Mailbox<LoopInput>, machinery: Machinery, replica: consuming Replica
    ) {
        self.inputs = inputs
        self.machinery = machinery
        self.replica = replica
    }

    /// Runs until the order to stop.
    ///
    /// - Throws: `NodeFailure` if the node must not go on.
    func run() throws(NodeFailure) {
        defer { refuseTheRest() }
        while failure == nil, let batch = inputs.receive(until: timers.values.min()) {
            checksLeft = Self.checksOfBatchMax
            for (index, input) in batch.enumerated() {
                if case .stop = input {
                    if let abstention { failure = abstention }
                    batch[(index + 1)...].forEach(refuse)
                    if let failure { throw failure }
                    return
                }
                handle(input)
            }
            fireTimers()
            publish()
        }
        if let failure { throw failure }
    }

    /// Nobody waits for an answer of a loop that has ended: a request of the API that did would
    /// keep the process from stopping.
    private func refuseTheRest() {
        inputs.close()
        while let batch = inputs.receive(until: nil) {
            batch.forEach(refuse)
        }
    }

    private func refuse(_ input: LoopInput) {
        if case .question(_, let refuse) = input { refuse() }
    }

    private func handle(_ input: LoopInput) {
        switch input {
        case .replica(let input, let credit):
            handle(input, credit: credit)
        case .message(let message, let peer, let credit):
            handle(.received(message, from: peer), credit: credit)
        case .question(let answer, _):
            replica.read(answer)
        case .fatal(let failure):
            self.failure = failure
        case .substituted(let view):
            machinery.logger.error(
                "The built block failed validation; proposing an empty block instead.",
                metadata: ["view": "\(view)"])
        case .outdated(let version):
            leave(version)
        case .halted(let halt):
            leave(halt)
        case .newKeys(let keys):
            for input in names.take(keys) { handle(input, of: nil, credit: nil) }
        case .misnamed(let key):
            machinery.logger.error(
                """
                This node's network key does not match the validator's key on chain, so peers \
                reject its votes now or from the next epoch. Restore that key, or run: althing \
                validator edit --network-home HOME
                """,
                metadata: ["own": "\(machinery.network.localID)", "recorded": "\(key)"])
        case .stop:
            return
        }
    }

    /// The replica hears of nothing more, so that it signs nothing. What is final stays there to be
    /// read.
    private func abstain(_ reason: NodeFailure) {
        abstention = reason
        timers = [:]
    }

    private func leave(_ halt: SafetyHalt) {
        abstain(.safetyHalt(halt))
        machinery.logger.critical(
            "This node halted in an earlier run. It serves queries but does not vote.",
            metadata: ["halt": "\(halt)", "advice": "\(halt.advice)"])
    }

    private func leave(_ version: ProtocolVersion) {
        abstain(.outdated(version))
        machinery.logger.critical(
            """
            Stopped voting: this binary does not support the chain's protocol version. Install a \
            newer release and restart.
            """,
            metadata: [
                "version": "\(version.number)", "hash": "\(version.hash)",
                "epoch": "\(version.since)",
            ])
    }

    private func handle(_ input: ReplicaInput, credit: InboxCredit?) {
        guard let (input, sender) = names.named(input) else { return }
        handle(input, of: sender, credit: credit)
    }

    /// - Parameter sender: the key of the connection that the input came over, which may not be the
    ///   one by which the replica knows its peer.
    private func handle(_ input: ReplicaInput, of sender: PublicKey?, credit: InboxCredit?) {
        if let abstention {
            // A client that submitted a transaction just before waits for its answer.
            if case .transaction(_, _, let ticket?) = input {
                machinery.tickets.resolve(ticket, abstention.refusal)
            }
            return
        }
        if let height = reachedHaltHeight, input.advancesChain {
            if case .transaction(_, _, let ticket?) = input {
                machinery.tickets.resolve(ticket, .haltHeight(height))
            }
            return
        }
        let now = Moment(monotonic: MonotonicClock.now(), wall: machinery.clock.now())
        if let (source, isTaken) = replica.handleCountingUse(input, at: now, into: &effects) {
            machinery.verifier.note(refused: isTaken ? 0 : 1, taken: isTaken ? 1 : 0, of: source)
        }
        for effect in effects {
            perform(effect, of: sender, credit: credit)
        }
        effects.removeAll(keepingCapacity: true)
    }

    private var reachedHaltHeight: Height? {
        guard let height = machinery.haltHeight else { return nil }
        return replica.read { $0.finalizedHeight } >= height ? height : nil
    }

    private func fireTimers() {
        let now = MonotonicClock.now()
        guard timers.values.contains(where: { $0 <= now }) else { return }
        let due = timers.filter { $0.value <= now }.sorted { $0.value < $1.value }
        for (timer, _) in due {
            timers[timer] = nil
        }
        for (timer, _) in due {
            handle(.timer(timer), credit: nil)
        }
    }

    // MARK: Effects

    private func perform(
        _ effect: ReplicaEffect, of sender: PublicKey?, credit: InboxCredit?
    ) {
        switch effect {
        case .persist(let records, let instance, let sequence):
            machinery.votes.send(.append(records, instance: instance, sequence: sequence))
        case .sign(let intent):
            // Peers may still need a finalize vote for the block at the halt height.
            guard reachedHaltHeight == nil || intent.statement.kind == .finalize else { return }
            machinery.votes.send(.sign(intent))
        case .send(let message, let destination):
            send(message, to: destination, of: sender)
        case .setTimer(let timer, let deadline):
            timers[timer] = deadline
        case .cancelTimer(let timer):
            timers[timer] = nil
        case .verify(let job, let instance, let peer):
            machinery.verifier.verify(
                job, in: instance, from: Peer(key: names.connection(to: peer.key, of: sender)),
                credit: credit, allowance: &checksLeft)
        case .recheck(let transactions):
            machinery.verifier.recheck(transactions)
        case .build(let job):
            machinery.executor.send(.build(job))
        case .store(let block):
            machinery.blocks.send(.store(block))
        case .execute(let request, let block):
            machinery.executor.send(.execute(request, block))
        case .commit(let headers, let certificate):
            machinery.executor.send(.commit(headers, certificate))
        case .replay(let blocks, let head):
            machinery.executor.send(.replay(blocks, head: head))
        case .serve(let request, let peer):
            machinery.questions.send(
                QuestionQueue.Question(
                    request: request, peer: names.connection(to: peer, of: sender), credit: credit))
        case .admitted(_, let ticket):
            machinery.tickets.resolve(ticket, nil)
        case .refused(_, let refusal, let ticket):
            machinery.tickets.resolve(ticket, refusal)
        case .penalize(let peer, let offence):
            machinery.network.report(
                PeerConduct(offence), by: PeerID(names.connection(to: peer, of: sender)))
        case .report(let report):
            note(report)
        case .keyInUse(let view):
            let vote = UnknownVote(
                place: .init(epoch: replica.facts.epoch, view: view),
                recordEnd: machinery.recordEnd)
            machinery.logger.critical(
                "Found a vote by this validator's key that is not in its signing record.",
                metadata: ["vote": "\(vote)"])
            failure = .keyInUse(vote)
        }
    }

    private func send(
        _ message: PeerMessage, to destination: Destination, of sender: PublicKey?
    ) {
        let channel = Networking.Channel(message.channel)
        let bytes = message.encoded()
        let network = machinery.network
        switch destination {
        case .peer(let key):
            for key in names.connections(for: message, to: key, of: sender) {
                network.send(bytes, on: channel, to: PeerID(key))
            }
        case .peers(let keys):
            let peers = keys.flatMap { names.connections(to: $0, of: nil) }.map(PeerID.init)
            network.send(bytes, on: channel, to: peers)
        case .everyone(let except):
            let except = except.map { PeerID(names.connection(to: $0, of: sender)) }
            network.broadcast(bytes, on: channel, except: except)
        }
    }

    // MARK: Reports

    private func note(_ report: Report) {
        let logger = machinery.logger
        switch report {
        case .entered(let view, let leader):
            viewBegan = MonotonicClock.now()
            machinery.metrics.update { values in
                values.view = view
                values.leader = leader
            }
            logger.debug("View entered.", metadata: ["view": "\(view)", "leader": "\(leader)"])
        case .evidence(let evidence):
            logger.warning(
                "A validator cast conflicting votes.",
                metadata: ["view": "\(evidence.view)", "validator": "\(evidence.signer)"])
        case .invalidProposal(let view, let leader):
            machinery.metrics.update { $0.invalidProposals += 1 }
            logger.warning(
                "The leader proposed an invalid block.",
                metadata: ["view": "\(view)", "leader": "\(leader)"])
        case .gaveUp(let view, let leader, let reason):
            machinery.metrics.gaveUp(reason)
            let facts: Logger.Metadata = ["view": "\(view)", "leader": "\(leader)"]
            switch reason {
            case .timedOut: logger.info("The view timed out.", metadata: facts)
            case .skipped: logger.debug("Skipped the view's leader.", metadata: facts)
            case .failed: logger.info("The view's leader failed.", metadata: facts)
            }
        case .voteRefused(let kind, let view):
            machinery.metrics.update { $0.refusedVotes += 1 }
            logger.warning(
                "The signer refused a vote.",
                metadata: ["view": "\(view)", "kind": "\(kind)"])
        case .localDivergence(let view, let hash):
            failure = .divergence(
                Divergence(epoch: replica.facts.epoch, view: view, block: hash))
        case .safetyHalt(let first, let second):
            logger.critical(
                "Two certificates conflict.",
                metadata: [
                    "first": "\(first?.value.encoded().hex ?? "in the log")",
                    "second": "\(second.value.encoded().hex)",
                ])
            failure = .safetyHalt(SafetyHalt(first?.value, second.value))
        }
    }

    private func publish() {
        let facts = replica.read { $0.facts }
        noteBeginning(facts.beginsAt)
        if facts.isWatching != isWatching {
            isWatching = facts.isWatching
            let result =
                facts.isWatchConclusive
                ? "Found no other host with this validator's key"
                : "Saw too few blocks to rule out another host with this key"
            machinery.logger.notice(
                isWatching
                    ? "Checking whether another host is voting with this validator's key."
                    : "\(result); starting to vote.")
        }
        let isLong =
            viewBegan.advanced(byMilliseconds: ReplicaLoop.longViewMilliseconds)
            < MonotonicClock.now()
        // Counted only where nothing waits for the loop meanwhile.
        let voters = inputs.count == 0 ? replica.read { $0.presentSeats } : nil
        let presentSeats = isLong ? voters ?? replica.read { $0.presentSeats } : nil
        machinery.metrics.update { values in
            values.finalizedView = facts.finalizedView
            values.isSyncing = facts.isSyncing
            values.presentSeats = presentSeats
            if let voters { values.voters = voters }
            values.isWatching = facts.isWatching
            (values.beginsAt, values.clockStep) = (facts.beginsAt, facts.clockStep)
            values.isStarted = true
            values.networkHeight = max(values.networkHeight, facts.targetHeight)
            values.mempoolCount = facts.mempoolCount
            values.mempoolByteCount = facts.mempoolByteCount
            values.offerToExceed = facts.offerToExceed
            values.compact = facts.compact
        }
    }
}

extension ReplicaLoop {
    /// Says once until when the chain's genesis time is awaited, and once that it has come.
    private func noteBeginning(_ time: Timestamp?) {
        guard time != beginsAt else { return }
        beginsAt = time
        machinery.logger.notice(
            time.map {
                "Waiting for the genesis time, \(TimeText.print($0))."
            }
                ?? "Genesis time reached.")
    }
}

extension Replica {
    /// It changes nothing. For any other method the actor would copy the whole replica first.
    @inline(never)
    fileprivate mutating func read<Value>(_ part: (borrowing Replica) -> Value) -> Value {
        part(self)
    }

    /// Handles an input. Whether the pool had any use for what a peer sent says how much more of it
    /// the door looks at.
    ///
    /// - Returns: nil for all but a peer's transaction, and for one that was sent just before:
    ///   honest peers pass on the same transactions.
    fileprivate mutating func handleCountingUse(
        _ input: ReplicaInput, at now: Moment, into effects: inout [ReplicaEffect]
    ) -> (source: PublicKey, isTaken: Bool)? {
        guard case .transaction(let transaction, let facts, _) = input, let source = facts.source,
            !isWaiting(transaction.value.id)
        else {
            handle(input, at: now, into: &effects)
            return nil
        }
        handle(input, at: now, into: &effects)
        return (source, isWaiting(transaction.value.id))
    }
}

extension ReplicaInput {
    /// What a node at its halt height ignores. It handles the rest to serve lagging peers.
    fileprivate var advancesChain: Bool {
        if case .timer = self { return true }
        if case .transaction = self { return true }
        if case .received(.blockResponse, _) = self { return true }
        if case .received(.rangeResponse, _) = self { return true }
        guard case .received(let message, _) = self else { return false }
        return message.channel == .proposals || message.channel == .transactions
    }
}

extension PeerConduct {
    init(_ offence: Offence) {
        switch offence {
        case .forged: self = .forged
        case .unsolicited: self = .unsolicited
        case .timeout: self = .timeout
        }
    }
}
