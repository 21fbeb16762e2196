import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import StateTree
import Testing

@testable import Host
@testable import Simulator

/// 2.14: nullifications outlive the floor, but not the time in which a stake can be taken.
@Suite struct ExpiredCertificatesTests {
    /// A genesis and records of epochs that have ended.
    private struct EndedEpochs: StateReader {
        var base = MemoryState()
        var values: [[UInt8]: [UInt8]] = [:]

        init(_ genesis: Genesis) {
            base.apply(Ledger.genesis(genesis).changes)
        }

        var root: Digest { base.root }

        func value(for key: [UInt8]) -> [UInt8]? { values[key] ?? base.value(for: key) }

        func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
            base.firstEntry(from: lower, to: upper)
        }

        /// - Parameter end: in milliseconds; nil: it goes on.
        mutating func set(_ epoch: UInt64, instance: Digest, end: UInt64?) {
            var record = EpochRecord(after: Height(16 * epoch), length: 16)
            let base = BlockSummary(
                hash: instance, height: Height(16 * epoch), view: .zero, timestamp: Timestamp(0))
            record.start = EpochRecord.Start(base: base, seed: .zero, instance: instance)
            record.endTime = end.map { Timestamp($0) }
            values[StateKey.epoch(Epoch(epoch)).bytes] = record.encoded()
        }
    }

    private static func instance(_ epoch: UInt64) -> Digest {
        Digest(.block, [UInt8(epoch)])
    }

    /// Three nullifications for each of these epochs.
    private static func fill(_ store: BlockStore<NodeDisk>, epochs: Range<UInt64>) {
        var rows: [RowWrite] = []
        for epoch in epochs {
            for view in 1...3 as ClosedRange<UInt64> {
                let certificate = StoredGenesis.certificate(.nullify, view: view)
                store.putCertificate(
                    certificate.encoded(), instance: instance(epoch), view: View(view),
                    kind: .nullify, in: &rows)
            }
        }
        store.tables.write(rows)
    }

    private static func held(_ store: BlockStore<NodeDisk>, of epochs: Range<UInt64>) -> [UInt64] {
        epochs.filter {
            !store.certificates(instance: instance($0), from: .zero, limit: 1).isEmpty
        }
    }

    @Test func `certificates go with the epochs that ended an unbonding time ago`() throws {
        let stored = try StoredGenesis(validators: 1)
        let store = stored.blocks
        Self.fill(store, epochs: 0..<6)
        var state = EndedEpochs(stored.cast.genesis)
        let unbonding = stored.cast.genesis.parameters.unbonding
        for epoch in 0..<5 as Range<UInt64> {
            state.set(epoch, instance: Self.instance(epoch), end: 1_000 * (epoch + 1))
        }
        state.set(5, instance: Self.instance(5), end: nil)
        // To the millisecond: evidence may still come at the end of the time.
        store.deleteExpiredCertificates(
            before: Epoch(5), at: Timestamp(1_000 + unbonding), over: state)
        #expect(Self.held(store, of: 0..<6) == [0, 1, 2, 3, 4, 5])
        store.deleteExpiredCertificates(
            before: Epoch(5), at: Timestamp(1_001 + unbonding), over: state)
        #expect(Self.held(store, of: 0..<6) == [1, 2, 3, 4, 5])
        // All views of it are gone, and of the next none.
        let rest = store.certificates(instance: Self.instance(1), from: .zero, limit: .max)
        #expect(rest.count == 3)
        // Several at once, after a shorter time or a long absence, and never what still runs.
        store.deleteExpiredCertificates(
            before: Epoch(5), at: Timestamp(9_000 + unbonding), over: state)
        #expect(Self.held(store, of: 0..<6) == [5])
        // Again, and with nothing left: nothing happens.
        store.deleteExpiredCertificates(
            before: Epoch(6), at: Timestamp(9_000 + unbonding), over: state)
        #expect(Self.held(store, of: 0..<6) == [5])
    }

    /// Evidence is taken on the chain's own clock, so that a header's time would let them go early.
    @Test func `a standstill keeps certificates for as long as it lasted`() throws {
        let stored = try StoredGenesis(validators: 1)
        let store = stored.blocks
        Self.fill(store, epochs: 0..<1)
        var state = EndedEpochs(stored.cast.genesis)
        state.set(0, instance: Self.instance(0), end: 1_000)
        let standstill: UInt64 = 500_000
        state.values[StateKey.chainClock.bytes] = ChainClock(stood: standstill).encoded()
        let late = 1_001 + stored.cast.genesis.parameters.unbonding + standstill
        store.deleteExpiredCertificates(before: Epoch(1), at: Timestamp(late - 1), over: state)
        #expect(Self.held(store, of: 0..<1) == [0])
        store.deleteExpiredCertificates(before: Epoch(1), at: Timestamp(late), over: state)
        #expect(Self.held(store, of: 0..<1).isEmpty)
    }

    @Test func `a chain that has just begun has nothing to delete`() throws {
        let stored = try StoredGenesis(validators: 1)
        let store = stored.blocks
        Self.fill(store, epochs: 0..<1)
        let state = EndedEpochs(stored.cast.genesis)
        store.deleteExpiredCertificates(before: .zero, at: Timestamp(.max), over: state)
        store.deleteExpiredCertificates(before: Epoch(1), at: Timestamp(.max), over: state)
        #expect(Self.held(store, of: 0..<1) == [0])
    }

    /// Epochs without a certificate lie between those that have some.
    @Test func `a quiet epoch does not hide the older ones`() throws {
        let stored = try StoredGenesis(validators: 1)
        let store = stored.blocks
        Self.fill(store, epochs: 0..<2)
        var state = EndedEpochs(stored.cast.genesis)
        for epoch in 0..<8 as Range<UInt64> {
            state.set(epoch, instance: Self.instance(epoch), end: 1_000 * (epoch + 1))
        }
        store.deleteExpiredCertificates(
            before: Epoch(8), at: Timestamp(20_000 + stored.cast.genesis.parameters.unbonding),
            over: state)
        #expect(Self.held(store, of: 0..<2).isEmpty)
    }
}
