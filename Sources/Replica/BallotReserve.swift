import Chain
import Cryptography

/// The first ballots that a full mempool admits at any fee and does not evict: one per account.
struct BallotReserve: Sendable {
    /// Enough for a ballot with a reason and a multisig's signatures.
    private static let ballotBytesMax = 4_096

    private var ballots: [Address: Digest] = [:]
    private(set) var byteCount = 0

    var count: Int { ballots.count }

    func hasSlot(for signed: SignedTransaction, replacing replaced: Digest?, of capacity: Int)
        -> Bool
    {
        guard signed.encodedByteCount <= Self.ballotBytesMax else { return false }
        return ballots[signed.transaction.sender].map { $0 == replaced } ?? (count < capacity)
    }

    func holds(_ entry: Mempool.Entry) -> Bool {
        ballots[entry.lane.sender] == entry.transaction.value.id
    }

    mutating func insert(_ entry: Mempool.Entry) {
        ballots[entry.lane.sender] = entry.transaction.value.id
        byteCount += entry.bytes
    }

    mutating func remove(_ entry: Mempool.Entry) {
        guard holds(entry) else { return }
        ballots[entry.lane.sender] = nil
        byteCount -= entry.bytes
    }
}
