import Chain
import Codec
import Cryptography

// What a pool knows of one transaction.
extension Mempool {
    struct Lane: QuicklyHashable {
        let sender: Address
        let number: UInt16

        var quickHash: QuickHash { sender.words.quickHash(with: UInt64(number)) }
    }

    struct Entry {
        let transaction: Verified<SignedTransaction>
        let lane: Lane
        let arrival: UInt64
        let view: View
        let source: PublicKey?
        /// The last height at which it waits.
        let deadline: Height
        let isBulky: Bool

        var sequence: UInt64 { transaction.value.transaction.sequence }
        var payer: Address { transaction.value.transaction.feePayer ?? lane.sender }
        var maxFee: UInt128 { UInt128(transaction.value.transaction.maxFee.value) }
        var bytes: Int { transaction.value.encodedByteCount }
    }

    /// Where a transaction belongs.
    struct Standing {
        let lane: Lane
        let sequence: UInt64
        /// The next sequence of its lane.
        let next: UInt64
        let rank: PriceOrder.Place
        let bytes: Int
        /// What has its sequence now.
        let replaced: Digest?
        /// Whether it would exceed the share of the peer that sent it.
        let exceedsShare: Bool
        /// Whether it is bulky, or queued after a bulky transaction.
        let isSkippable: Bool
        /// Its slot in the ballot reserve, if it gets one.
        let slot: BallotReserve.Slot?
    }
}
