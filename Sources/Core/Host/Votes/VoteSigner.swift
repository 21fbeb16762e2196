import Chain
import Consensus
import Cryptography

/// What a node knows of its validator's consensus keys.
///
/// Every epoch's set names one of them, and that one signs there.
public struct OwnKeys: Sendable {
    /// Prepares for an instance: a key may have come since the last one.
    let begin: @Sendable (Instance) -> Void
    /// The key that signs in an instance that was begun; nil if none has a seat there.
    let seated: @Sendable (Digest) -> PublicKey?
    /// All of them, the newest first: the chain knows the validator by the one that it was given
    /// last.
    let all: @Sendable () -> [PublicKey]
    /// Signs with the key that has the seat in an instance; nil if none that is here has it.
    let sign: @Sendable ([UInt8], Digest) -> Signature?

    public init(
        begin: @escaping @Sendable (Instance) -> Void,
        seated: @escaping @Sendable (Digest) -> PublicKey?,
        all: @escaping @Sendable () -> [PublicKey],
        sign: @escaping @Sendable ([UInt8], Digest) -> Signature?
    ) {
        self.begin = begin
        self.seated = seated
        self.all = all
        self.sign = sign
    }
}

/// The hand that signs a validator's votes, with its own durable record of what it signed, so that
/// no fault of the rest of the node can make the validator vote twice.
public struct VoteSigner<Disk: Files>: ~Copyable {
    /// What to do when there is no record. It is made with the key (`althing init`): a key without
    /// one may have signed elsewhere, or before the record was lost, what a vote conflicts with.
    public enum MissingRecord: Sendable {
        /// Do not open.
        case refuse
        /// The operator says that nothing else uses the key: begin one that says so, and
        /// sign nothing in an epoch that began before this time.
        case beginSilent(Timestamp)
        /// It is the chain's only validator, and its own data say where it is: go on from there.
        case resume(ResumeMark)
    }

    enum Answer {
        case refused
        /// It was signed before.
        case repeated(Verified<Vote>)
        /// It is recorded; `sync` makes the record durable, and then the vote may leave.
        case signed(Verified<Vote>)
    }

    private let keys: OwnKeys?
    private var table = SigningGuard()
    private var file: SignedVoteFile<Disk>
    /// Rows that may pile up before the record is rewritten without the old ones.
    private let rowsMax: Int

    /// - Parameter keys: nil if each call of `sign` supplies its key.
    /// - Throws: if the record is missing and must not be, or damaged.
    public init(
        keys: OwnKeys?, record path: String, on files: Disk, missing: MissingRecord = .refuse,
        rowsMax: Int = 4_096
    ) throws(StorageError) {
        self.keys = keys
        self.rowsMax = rowsMax
        file = try Self.open(path, on: files, missing)
        for mark in file.marks { table.prune(instance: mark.instance, through: mark.view) }
        for row in file.rows { table.record(row.vote, instance: row.instance) }
        if let resumption = history.resumption { table.resume(resumption) }
    }

    public var history: SigningHistory { file.content }

    private static func open(
        _ path: String, on files: Disk, _ missing: MissingRecord
    ) throws(StorageError) -> SignedVoteFile<Disk> {
        do throws(StorageError) {
            var file = try SignedVoteFile(path: path, on: files, createIfMissing: false)
            if case .resume(let mark) = missing, file.loss != nil { file.resume(mark) }
            return file
        } catch .missing {
            switch missing {
            case .refuse: throw .missing(path: path)
            case .beginSilent(let now):
                return try SignedVoteFile(path: path, on: files, loss: LossMark(time: now))
            case .resume(let mark):
                return try SignedVoteFile(path: path, on: files, resumed: mark)
            }
        }
    }

    /// Signs, or repeats what it signed, or refuses.
    mutating func sign(_ intent: VoteIntent) -> Answer {
        sign(intent) { [keys] in keys?.sign($0, intent.instance) }
    }

    mutating func sign(_ intent: VoteIntent, with key: ([UInt8]) -> Signature?) -> Answer {
        switch table.judge(intent) {
        case .refused: return .refused
        case .repeated(let vote): return .repeated(.restored(vote))
        case .sign: break
        }
        let message = intent.statement.signBytes(instance: intent.instance, view: intent.view)
        guard let signature = key(message) else { return .refused }
        let vote = Vote(
            epoch: intent.epoch, view: intent.view, signer: intent.signer,
            statement: intent.statement, signature: signature)
        file.append(SignedVoteRow(instance: intent.instance, vote: vote))
        table.record(vote, instance: intent.instance)
        return .signed(.restored(vote))
    }

    func sync() { file.sync() }

    /// Closes the recorded instances before `epoch`, including any whose end the node skipped.
    mutating func prune(before epoch: Epoch) {
        while let row = file.rows.first(where: { $0.vote.epoch < epoch }) {
            file.prune(instance: row.instance, through: View(.max))
            table.prune(instance: row.instance, through: View(.max))
        }
    }

    /// Nothing at or below `view` will be asked for again.
    mutating func prune(instance: Digest, through view: View) {
        guard view == View(.max) || file.rows.count > rowsMax else { return }
        // During a long stall the floor does not move, and a rewrite would drop nothing.
        guard view > file.marks.last(where: { $0.instance == instance })?.view ?? .zero else {
            return
        }
        file.prune(instance: instance, through: view)
        table.prune(instance: instance, through: view)
    }
}

extension VoteSigner: Sendable where Disk: Sendable, Disk.File: Sendable {}

extension SigningHistory {
    /// Adds the signer's votes of an instance to what the node's own disk holds.
    public func complete(_ recovery: Recovery, of instance: Instance) -> Recovery {
        var recovery = recovery
        recovery.signedVotes = rows.filter { $0.instance == instance.id }.map { .restored($0.vote) }
        let pruned = marks.last { $0.instance == instance.id }?.view ?? .zero
        recovery.forgotten = max(pruned, resumption?.unknown(in: instance.epoch) ?? .zero)
        return recovery
    }
}
