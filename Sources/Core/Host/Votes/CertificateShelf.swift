import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import Mutants
import StateTree

/// The certificates of the log once more, in the database. They outlive the loss of the log,
/// without which a view might be left with no certificate anywhere and the epoch stop
/// (<doc:LatePeers#Stall-recovery>); they answer who asks about views that the engine keeps no
/// certificates of any more; and the nullifications of skipped views stay for as long as evidence
/// can be of use, since a fork is attributed by them (<doc:EvidenceAndHalts#Fork-accountability>).
public struct CertificateShelf<Disk: Tables> {
    private let blocks: BlockStore<Disk>
    private let instance: Digest
    /// What goes as soon as the floor has passed it.
    private var passing: [(view: View, kind: VoteKind)] = []
    /// The records of the log when it was opened, until `restoreCopies`.
    private var replayed: [SafetyRecord]

    /// - Parameter records: what the log of the instance holds.
    public init(blocks: BlockStore<Disk>, instance: Digest, records: [SafetyRecord] = []) {
        self.blocks = blocks
        self.instance = instance
        replayed = records
    }

    /// Copies the log's certificates again, because a crash can lose the unsynced copies.
    mutating func restoreCopies() {
        append(replayed)
        replayed = []
    }

    /// The shelf of the next instance.
    func begun(_ instance: Digest, records: [SafetyRecord]) -> CertificateShelf {
        CertificateShelf(blocks: blocks, instance: instance, records: records)
    }

    /// Writes what is in the log already: that is what is promised.
    ///
    /// - Parameter floor: a durable one; what it makes unneeded goes in the same write.
    mutating func append(_ records: [SafetyRecord], floor: View = .zero) {
        var writes: [RowWrite] = []
        for case .certificate(let certificate) in records
        where !Mutant.isActive(.forgetsShelf) {
            blocks.putCertificate(
                certificate.encoded(), instance: instance, view: certificate.view,
                kind: certificate.kind, in: &writes)
        }
        guard !writes.isEmpty else { return }
        note(records)
        prune(through: floor, in: &writes)
        blocks.tables.write(writes)
    }

    private mutating func note(_ records: [SafetyRecord]) {
        for case .certificate(let certificate) in records where certificate.kind != .nullify {
            passing.append((certificate.view, certificate.kind))
        }
    }

    /// What lies at or below the floor is proven by finalizations.
    mutating func prune(through floor: View) {
        var writes: [RowWrite] = []
        prune(through: floor, in: &writes)
        if !writes.isEmpty { blocks.tables.write(writes) }
    }

    private mutating func prune(through floor: View, in writes: inout [RowWrite]) {
        for row in passing where row.view <= floor {
            blocks.deleteCertificate(
                instance: instance, view: row.view, kind: row.kind, in: &writes)
        }
        passing.removeAll { $0.view <= floor }
    }

    /// The certificates above a view that the records of a log lack.
    func missing(in records: [SafetyRecord], above floor: View) -> [SafetyRecord] {
        var known: Set<SafetyRecord> = []
        for case .certificate(let certificate) in records {
            known.insert(.certificate(certificate))
        }
        return blocks.certificates(
            instance: instance, from: floor.advanced(by: 1), limit: .max
        ).compactMap { bytes in
            guard let certificate = try? Certificate(decoding: bytes), !certificate.isPartial,
                !known.contains(.certificate(certificate))
            else { return nil }
            return .certificate(certificate)
        }
    }
}

extension CertificateShelf: Sendable where Disk: Sendable {}

extension BlockStore {
    /// Deletes the certificates of the epochs before `epoch` about whose votes evidence comes too
    /// late (<doc:Staking#Unbonding>): those that ended longer ago than stake needs to be free.
    ///
    /// - Parameters:
    ///   - time: of the last block's header.
    ///   - state: the one after that block.
    public func deleteExpiredCertificates(
        before epoch: Epoch, at time: Timestamp, over state: some StateReader
    ) {
        let unbonding = Queries.parameters(over: state).unbonding
        // Epochs end on the chain's own clock, and evidence expires on it.
        let now = time.lowered(by: ChainTime.stood(over: state))
        func expired(_ epoch: UInt64) -> EpochRecord? {
            let record = Queries.epochRecord(Epoch(epoch), over: state)
            let end = record?.endTime?.advanced(by: unbonding)
            return end.map { $0 < now } ?? false ? record : nil
        }
        // Ends are in order: expired are the epochs below `low`, found by halving, since a chain
        // of short epochs has thousands that are not.
        var low = epoch.firstEpochWhereNot { expired($0.value) != nil }.value
        var empty = 0
        // One epoch expires for each that begins; a shorter time lets several do so at once.
        while low > 0, empty < 8 {
            low -= 1
            guard let instance = expired(low)?.instance,
                !certificates(instance: instance, from: .zero, limit: 1).isEmpty
            else {
                empty += 1
                continue
            }
            var writes: [RowWrite] = []
            deleteCertificates(instance: instance, below: View(.max), in: &writes)
            tables.write(writes)
        }
    }
}
