import Chain
import Cryptography

/// The first ballots that a full mempool admits at any fee: one per account, and those with the
/// most voting power if there are too many. Only stake can displace a ballot, not spam.
struct BallotReserve: Sendable {
    struct Slot {
        let power: UInt64
        /// The ballot that has the slot now.
        var displaced: Digest?
    }

    /// Enough for a ballot with a reason and a multisig's signatures.
    private static let ballotBytesMax = 4_096

    private var ballots: [Address: Digest] = [:]
    /// By descending power, then by arrival.
    private(set) var ranking: [(id: Digest, power: UInt64)] = []
    private(set) var byteCount = 0

    var count: Int { ranking.count }

    func slot(
        for signed: SignedTransaction, power: UInt64, replacing replaced: Digest?, of capacity: Int
    ) -> Slot? {
        guard power > 0, signed.encodedByteCount <= Self.ballotBytesMax else { return nil }
        if let own = ballots[signed.transaction.sender] {
            return own == replaced ? Slot(power: power) : nil
        }
        guard count >= capacity else { return Slot(power: power) }
        guard let weakest = ranking.last, weakest.power < power else { return nil }
        return Slot(power: power, displaced: weakest.id)
    }

    func holds(_ entry: Mempool.Entry) -> Bool {
        ballots[entry.lane.sender] == entry.transaction.value.id
    }

    mutating func insert(_ entry: Mempool.Entry, power: UInt64) {
        let id = entry.transaction.value.id
        ballots[entry.lane.sender] = id
        ranking.insert((id, power), at: ranking.firstIndex { $0.power < power } ?? count)
        byteCount += entry.bytes
    }

    mutating func remove(_ entry: Mempool.Entry) {
        guard holds(entry) else { return }
        let id = ballots.removeValue(forKey: entry.lane.sender)
        ranking.removeAll { $0.id == id }
        byteCount -= entry.bytes
    }
}

extension Mempool {
    /// The ballots in the reserve, most voting power first.
    public var reservedBallots: [Digest] { reserve.ranking.map(\.id) }
}
