import Chain
import Consensus
import Cryptography
import Mutants
import Replica

/// Work for the keeper of votes.
public indirect enum VoteJob: Sendable {
    case append([SafetyRecord], instance: Digest, sequence: UInt64)
    case sign(VoteIntent)
    /// The next epoch begins: its log is to be made before the replica hears of it. Of the
    /// instances in `ended` nothing is needed any more (`EpochSource.ended`).
    case open(EpochStart, ended: [Digest])
}

/// Makes votes durable: the log of the engine, and the signer's own record.
///
/// It works until something has to be synced, and what rests on the sync is said after it
/// (<doc:VoteDurability#Write-ordering>). The shell that runs it, a thread or a
/// simulation, calls `work` and `sync` in turns.
public struct VoteKeeper<Disk: Files, Rows: Tables>: ~Copyable {
    public indirect enum Output: Sendable {
        case replica(ReplicaInput)
        /// The remote signer must sign this vote.
        case sign(RemoteVote)
        case failed(StorageError)
    }

    /// What is written and must be synced.
    public enum Pending: Sendable {
        case vote(Verified<Vote>)
        /// The log, up to this record.
        case log(UInt64)
    }

    private let logs: VoteLogs<Disk>
    private var signer: VoteSigner<Disk>?
    /// With a remote signer: its record when the session opened, and the current instance. Only
    /// this process can have added votes since, so opening an epoch never waits for the signer.
    var remote: (history: SigningHistory, instance: Instance)?
    public private(set) var instance: Digest
    private var log: VoteLog<Disk>
    private var shelf: CertificateShelf<Rows>
    /// What is left of the jobs at hand, the next one last.
    private var jobs: [VoteJob] = []
    /// Up to which record the log was appended to and not synced. Appends that have come together
    /// share one sync.
    private var appended: UInt64?
    public private(set) var pending: Pending?
    /// What the log has and the shelf has not yet.
    private var unshelved: [SafetyRecord] = []
    /// The views of the records that the log holds, to find what lies below a floor.
    private var views: [(sequence: UInt64, view: View)]
    /// The newest floor that the log has and the disk perhaps not yet.
    private var floor: View?
    /// The newest floor that is durable. The shelf follows it with its next write: one of its own
    /// would stand between a vote's record and its signature.
    private var durableFloor = View.zero
    /// Whether a log has got a safety halt, which the next start must find.
    private var isHalted = false

    /// - Parameter signer: nil for a node that only follows.
    public init(
        logs: VoteLogs<Disk>, signer: consuming VoteSigner<Disk>?, instance: Digest,
        log: consuming VoteLog<Disk>, shelf: CertificateShelf<Rows>,
        views: [(sequence: UInt64, view: View)] = []
    ) {
        self.logs = logs
        self.signer = signer
        self.instance = instance
        self.log = log
        self.shelf = shelf
        self.views = views
        self.shelf.restoreCopies()
    }

    /// Takes the next jobs.
    ///
    /// - Precondition: those before are done: `work` has returned false.
    public mutating func take(_ jobs: [VoteJob]) {
        precondition(self.jobs.isEmpty, "one batch comes after the other")
        self.jobs = jobs.reversed()
    }

    /// Works until something must be synced.
    ///
    /// - Returns: whether it must; `sync` is to be called before anything else then.
    public mutating func work(into outputs: inout [Output]) -> Bool {
        settle()
        while let job = jobs.popLast() {
            switch job {
            case .append(let records, let instance, let sequence):
                append(records, to: instance, last: sequence, into: &outputs)
            case .sign(let intent):
                if sign(intent, into: &outputs) { return true }
            case .open(let start, let ended):
                guard appended == nil else {
                    jobs.append(job)
                    return flush()
                }
                settle()
                open(start, into: &outputs)
                deleteLogs(of: ended, into: &outputs)
            }
        }
        return flush()
    }

    private mutating func flush() -> Bool {
        guard let appended else { return false }
        log.flush()
        pending = .log(appended)
        return true
    }

    /// Makes durable what `work` came to, and says what rests on it.
    public mutating func sync(into outputs: inout [Output]) {
        switch pending {
        case nil: return
        case .vote(let vote):
            signer?.sync()
            outputs.append(.replica(.signed(vote)))
        case .log(let sequence):
            log.sync()
            appended = nil
            outputs.append(.replica(.durable(instance: instance, sequence: sequence)))
        }
        pending = nil
    }

    /// What no vote waits for: the copies in the database, and what a durable floor makes unneeded.
    private mutating func settle() {
        guard appended == nil else { return }
        durableFloor = max(durableFloor, floor ?? .zero)
        shelf.append(unshelved, floor: durableFloor)
        unshelved.removeAll(keepingCapacity: true)
        if let floor { prune(below: floor) }
        floor = nil
    }

    // MARK: The log

    private mutating func append(
        _ records: [SafetyRecord], to instance: Digest, last: UInt64, into outputs: inout [Output]
    ) {
        if SafetyHalt(records) != nil { isHalted = true }
        guard instance == self.instance else {
            appendHalt(of: records, to: instance, into: &outputs)
            return
        }
        unshelved += records
        var sequence = last - UInt64(records.count)
        for record in records {
            sequence += 1
            log.append([
                LogRecord(type: record.type, sequence: sequence, payload: record.payload)
            ])
            views.append((sequence, record.view))
            if case .floor(let certificate) = record {
                floor = max(floor ?? .zero, certificate.view)
            }
        }
        appended = last
        if Mutant.isActive(.promisesBeforeSync) {
            outputs.append(.replica(.durable(instance: instance, sequence: last)))
        }
        if Mutant.isActive(.prunesTooEarly), let last = views.last { prune(below: last.view) }
    }

    /// What an epoch still notes after its end is of no more use, but for a safety halt.
    private func appendHalt(
        of records: [SafetyRecord], to instance: Digest, into outputs: inout [Output]
    ) {
        for record in records where SafetyHalt([record]) != nil {
            do throws(StorageError) {
                var log = try logs.open(instance)
                log.append([
                    LogRecord(
                        type: record.type, sequence: log.nextSequence, payload: record.payload)
                ])
                log.sync()
            } catch {
                outputs.append(.failed(error))
            }
        }
    }

    /// Deletes the segments all of whose records are at or below the floor, which is durable.
    private mutating func prune(below floor: View) {
        signer?.prune(instance: instance, through: floor)
        // After a restart the shelf learns from the log what is to go, so that goes before the log.
        if log.segmentCount > 1 { shelf.prune(through: floor) }
        // On a paced chain the floor is mostly noted before anything of the next view is.
        let index = views.firstIndex { $0.view > floor } ?? views.count
        log.deleteSegments(before: index < views.count ? views[index].sequence : log.nextSequence)
        views.removeFirst(index)
    }

    // MARK: Epochs

    /// Leaves the log of the epoch that is over, which stays for forensics, and opens the next.
    private mutating func open(_ start: EpochStart, into outputs: inout [Output]) {
        let ended = instance
        shelf.prune(through: View(.max))
        durableFloor = .zero
        instance = start.instance.id
        remote?.instance = start.instance
        var start = start
        do throws(StorageError) {
            log = try logs.open(instance)
            start.recovery = try recover(start.instance)
        } catch {
            outputs.append(.failed(error))
            return
        }
        signer?.prune(instance: ended, through: View(.max))
        signer?.prune(before: start.instance.epoch)
        outputs.append(.replica(.epochBegan(start)))
    }

    /// What was noted and signed in the instance whose log was just opened. There is such when the
    /// database lost its last blocks, those of a boundary among them: the node then comes to an
    /// epoch in which it has voted.
    private mutating func recover(_ instance: Instance) throws(StorageError) -> Recovery {
        let found = try SafetyRecord.read(log.takeReplayed(), log.folder)
        views = found.views
        shelf = shelf.begun(instance.id, records: found.records)
        shelf.restoreCopies()
        let recovery = Recovery(
            records: shelf.missing(in: found.records, above: .zero) + found.records,
            lastSequence: log.nextSequence - 1)
        let history = signer?.history
        return (history ?? remote?.history)?.complete(recovery, of: instance) ?? recovery
    }

    /// Only the logs of instances that are known to be over go. One that is not may be of an epoch
    /// that a node without its database comes to again; with its log it knows what it knew.
    private func deleteLogs(of ended: [Digest], into outputs: inout [Output]) {
        guard !isHalted else { return }
        do throws(StorageError) {
            for other in try logs.instances() where ended.contains(other) {
                try logs.delete(other)
            }
        } catch {
            outputs.append(.failed(error))
        }
    }

    // MARK: Votes

    /// True: the record of a vote must be synced.
    private mutating func sign(_ intent: VoteIntent, into outputs: inout [Output]) -> Bool {
        if let remote, let vote = RemoteVote(intent, in: remote.instance, floor: durableFloor) {
            outputs.append(.sign(vote))
            return false
        }
        switch signer?.sign(intent) {
        case .signed(let vote):
            pending = .vote(vote)
            return true
        case .repeated(let vote):
            outputs.append(.replica(.signed(vote)))
        case .refused, nil:
            outputs.append(
                .replica(
                    .refused(
                        instance: intent.instance, kind: intent.statement.kind,
                        view: intent.view)))
        }
        return false
    }
}

extension VoteKeeper: Sendable
where Disk: Sendable, Disk.File: Sendable, Rows: Sendable {}

extension SafetyRecord {
    /// The records of a log, and the view of each.
    static func read(
        _ log: [LogRecord], _ folder: String
    ) throws(StorageError) -> (
        records: [SafetyRecord], views: [(sequence: UInt64, view: View)]
    ) {
        var records: [SafetyRecord] = []
        var views: [(sequence: UInt64, view: View)] = []
        for entry in log {
            guard let record = try? SafetyRecord(type: entry.type, payload: entry.payload) else {
                throw .corruptLog(
                    path: folder, offset: 0, detail: "cannot decode record \(entry.sequence)")
            }
            records.append(record)
            views.append((entry.sequence, record.view))
        }
        return (records, views)
    }
}
