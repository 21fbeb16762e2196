import Chain
import Consensus
import Cryptography

/// The certificates of one epoch that a node's disk has said to be durable: a start must find them
/// again. They are in the log, and a little later in the database as well, which outlives the log.
struct CertificatePromises: Sendable {
    private struct Entry: Sendable {
        let sequence: UInt64
        let view: View
        let kind: VoteKind
        /// When the log's sync came back; nil before.
        var durable: UInt64?
    }

    private struct Place: Hashable {
        let view: View
        let kind: VoteKind
    }

    private var instance: Digest?
    private var entries: [Entry] = []
    /// When the syncs of the database came back, the last two.
    private var databaseSyncs: [UInt64] = [0, 0]

    /// - Parameter sequence: that of the last record.
    mutating func wrote(_ records: [SafetyRecord], in instance: Digest, upTo sequence: UInt64) {
        if self.instance != instance {
            self.instance = instance
            entries = []
        }
        for (index, record) in records.enumerated() {
            guard case .certificate(let certificate) = record else { continue }
            entries.append(
                Entry(
                    sequence: sequence - UInt64(records.count - 1 - index),
                    view: certificate.view, kind: certificate.kind))
        }
    }

    mutating func logSynced(upTo sequence: UInt64, at now: UInt64) {
        for index in entries.indices.reversed() {
            guard entries[index].durable == nil else { return }
            if entries[index].sequence <= sequence { entries[index].durable = now }
        }
    }

    mutating func databaseSynced(at now: UInt64) { databaseSyncs = [databaseSyncs[1], now] }

    /// What was not durable never was; with the log goes what only it had.
    mutating func crashed(withoutLog: Bool) {
        // A certificate is written into the database after the log's sync, and durable there with
        // the sync that begins after that.
        let end = withoutLog ? databaseSyncs[0] : .max
        entries.removeAll { $0.durable ?? .max >= end }
    }

    /// - Returns: the view of a certificate that a start should have found and did not.
    func missing(in recovery: Recovery, of instance: Digest) -> View? {
        guard instance == self.instance else { return nil }
        var found: Set<Place> = []
        for case .certificate(let certificate) in recovery.records {
            found.insert(Place(view: certificate.view, kind: certificate.kind))
        }
        // What lies at or below the floor is proven by finalizations.
        let floor = recovery.floor?.certificate.value.view ?? .zero
        return entries.first {
            $0.view > floor && !found.contains(Place(view: $0.view, kind: $0.kind))
        }?.view
    }
}
