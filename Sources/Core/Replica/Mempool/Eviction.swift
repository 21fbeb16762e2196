import Cryptography

/// What goes from a full pool for a newcomer, chosen before anything goes: one that does not get in
/// costs nobody a place.
struct Eviction {
    /// What the pool would still have too much.
    private var bytes: Int
    private var transactions: Int
    private(set) var victims: [Digest] = []
    private var chosen: Set<Digest> = []
    private var lanes: [Mempool.Lane: Int] = [:]

    init(bytes: Int, transactions: Int) {
        self.bytes = bytes
        self.transactions = transactions
    }

    var isDone: Bool { bytes <= 0 && transactions <= 0 }

    func contains(_ id: Digest) -> Bool { chosen.contains(id) }

    /// How many from the end of a lane go.
    func count(of lane: Mempool.Lane) -> Int { lanes[lane] ?? 0 }

    mutating func take(_ id: Digest, of lane: Mempool.Lane, bytes: Int) {
        victims.append(id)
        chosen.insert(id)
        lanes[lane, default: 0] += 1
        self.bytes -= bytes
        transactions -= 1
    }
}
