import Chain
import Codec
import Cryptography
import Ledger
import StateTree

// What validators did in epochs of which the state knows nothing any more: the last block of an
// epoch pays the rewards of the one before, and removes who took part in it.
extension BlockStore {
    private static func uptimeKey(_ validator: Address, _ epoch: Epoch) -> [UInt8] {
        [UInt8(ascii: "p")] + validator.bytes + bigEndian(epoch.value)
    }

    /// Keeps what an epoch's last block removes.
    ///
    /// - Parameters:
    ///   - epoch: the one that ends.
    ///   - state: the state before that block.
    func putUptimes(
        endOf epoch: Epoch, over state: some StateReader, in writes: inout [RowWrite]
    ) {
        guard epoch > .zero else { return }
        let last = epoch.lowered(by: 1)
        for (validator, uptime) in StakeQueries.uptimes(in: last, over: state) {
            writes.append(.put(.index, Self.uptimeKey(validator, last), uptime.encoded()))
        }
        // A program that kept none may have ended epochs in between.
        let kept = keptUptimes
        let first = kept.map { $0.upperBound.advanced(by: 1) == last ? $0.lowerBound : last }
        writes.append(
            .put(
                .meta, MetaKey.uptimes.bytes,
                bigEndian((first ?? last).value) + bigEndian(last.value)))
    }

    /// The epochs of which every validator's uptime is kept; nil before the first.
    public var keptUptimes: ClosedRange<Epoch>? {
        tables.value(.meta, MetaKey.uptimes.bytes).map {
            Epoch(bigEndian($0[..<8]))...Epoch(bigEndian($0[8...]))
        }
    }

    /// What a validator did in the epochs of a range in which it had a seat, ascending.
    public func uptimes(of validator: Address, in epochs: Range<Epoch>) -> [UptimeView] {
        tables.rows(
            .index, from: Self.uptimeKey(validator, epochs.lowerBound),
            to: Self.uptimeKey(validator, epochs.upperBound), limit: .max
        ).compactMap { try? UptimeView(decoding: $0.value) }
    }
}
