import Chain
import Consensus
import Cryptography
import Ledger
import Mutants
import Replica

/// Work for the ledger, which runs beside the replica.
public indirect enum LedgerJob<Base> {
    case execute(ExecutionRequest, Block)
    case build(BlockDraft)
    case commit([Header], Verified<Certificate>)
    case replay([Block], head: FinalizedHead)
    /// The disk has committed the blocks up to this one; the state after it is here to read.
    case committed(BlockSummary, Base)
    /// The next epoch begins; the block that it builds on is committed.
    case begin(Instance)
}

extension LedgerJob: Sendable where Base: Sendable {}

/// What comes of the ledger's work.
public enum LedgerOutput: Sendable {
    case replica(ReplicaInput)
    case disk(BlockJob)
    /// The node's own block failed its check, and an empty one stands in its place.
    case substituted(View)
    /// The node finds a final block invalid: it is wrong itself.
    case divergent(Header)
}

extension BlockExecutor {
    /// Does one job, for a node's thread and for a simulation alike.
    ///
    /// - Parameters:
    ///   - execute: executes one block with the shell's check of signatures.
    ///   - shouldStop: whether a leader has filled its block for long enough.
    ///   - send: takes each output at once, so that the disk need not wait for the rest.
    public mutating func perform(
        _ job: LedgerJob<Base>, execute: (inout BlockExecutor, Block) -> Verdict,
        shouldStop: () -> Bool, send: (LedgerOutput) -> Void
    ) {
        switch job {
        case .execute(let request, let block):
            let result: ExecutionResult =
                switch execute(&self, block) {
                case .valid: .valid
                case .invalid: .invalid
                case .unavailable: .unavailable
                }
            send(.replica(.executed(instance: request.instance, hash: request.hash, result)))
        case .build(let draft):
            let (instance, view) = (draft.instance, draft.view)
            let built = build(draft, shouldStop: shouldStop) { send(.disk(.storeAhead($0))) }
            guard let built else {
                return send(.replica(.buildFailed(instance: instance, view: view)))
            }
            if built.isSubstitute { send(.substituted(view)) }
            let dropped = built.dropped + built.refusedEvidence
            send(.replica(.built(instance: instance, view: view, built.block, dropped: dropped)))
        case .commit(let headers, let certificate):
            for job in commit(headers, certificate) { send(.disk(job)) }
        case .replay(let blocks, let head): replay(blocks, head: head, execute: execute, send: send)
        case .committed(let summary, let state): committed(summary, base: state)
        case .begin(let instance): begin(instance)
        }
    }

    /// What the disk has to do so that these executed blocks are committed, the last one final by a
    /// certificate.
    func commit(_ headers: [Header], _ certificate: Verified<Certificate>) -> [BlockJob] {
        var jobs: [BlockJob] = []
        for header in headers where header.height > committed.height {
            guard let executed = execution(of: header.hash) else {
                preconditionFailure("a final block was executed: \(header.hash)")
            }
            let mustSync =
                header.height == instance.boundary && !Mutant.isActive(.skipsBoundarySync)
            jobs.append(.commit([FinalBlock(executed, certificate)], mustSync: mustSync))
        }
        return jobs + end(with: headers.last)
    }

    /// After the last block of an epoch the disk prepares the next one.
    private func end(with header: Header?) -> [BlockJob] {
        guard let header, header.height == instance.boundary else { return [] }
        return [.endEpoch(header.summary)]
    }

    /// Executes final blocks, and says what the disk has to do so that they are committed. They go
    /// there together, which saves it work (<doc:LatePeers#Range-sync>).
    private mutating func replay(
        _ final: [Block], head: FinalizedHead, execute: (inout BlockExecutor, Block) -> Verdict,
        send: (LedgerOutput) -> Void
    ) {
        var run: [FinalBlock] = []
        var failure: LedgerOutput?
        for block in final where block.header.height > committed.height {
            switch execute(&self, block) {
            case .valid: break
            case .unavailable: failure = .replica(.replayFailed(block.header.height))
            case .invalid: failure = .divergent(block.header)
            }
            guard failure == nil else { break }
            guard let executed = execution(of: block.hash) else {
                preconditionFailure("a valid block above the committed one is kept: \(block.hash)")
            }
            if block.header.height == instance.boundary {
                send(.disk(.commit(run, mustSync: false)))
                run = []
            }
            run.append(FinalBlock(executed, head.certificate))
        }
        // The end of a range counts as durable.
        send(.disk(.commit(run, mustSync: failure == nil)))
        if let failure { return send(failure) }
        if head.header.height != final.last?.header.height { send(.disk(.expect(head))) }
        for job in [.replayed(final)] + end(with: final.last?.header) { send(.disk(job)) }
    }
}

extension FinalBlock {
    /// - Parameter certificate: kept with the block that it names.
    fileprivate init(_ executed: ExecutedBlock, _ certificate: Verified<Certificate>) {
        let isNamed = certificate.value.statement.candidate?.blockHash == executed.block.hash
        self.init(
            executed.block, executed.execution, certificate: isNamed ? certificate.value : nil)
    }
}

extension LedgerJob {
    /// The part of the job that executes no block above a halt height; nil if nothing is left. A
    /// validator never votes for a block that it has not executed.
    public func limited(to height: Height) -> LedgerJob? {
        switch self {
        case .execute(_, let block): return block.header.height <= height ? self : nil
        case .build(let draft): return draft.parent.height < height ? self : nil
        case .replay(let blocks, let head):
            let allowed = blocks.filter { $0.header.height <= height }
            return allowed.isEmpty ? nil : .replay(allowed, head: head)
        case .commit, .committed, .begin: return self
        }
    }
}
