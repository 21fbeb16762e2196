import Codec

/// The last digests that were inserted; the oldest is forgotten first.
public struct RecentDigests: Sendable {
    private let capacity: Int
    private var ring: [Digest] = []
    private var oldest = 0
    private var places = HashSlots()

    public init(capacity: Int) {
        precondition(capacity > 0, "at least the last digest is remembered")
        self.capacity = capacity
    }

    public func contains(_ digest: Digest) -> Bool {
        places.number(of: digest.quickHash) { ring[$0] == digest } != nil
    }

    /// A digest that is here keeps its age.
    public mutating func insert(_ digest: Digest) {
        guard !contains(digest) else { return }
        guard ring.count == capacity else {
            places.insert(ring.count, for: digest.quickHash)
            return ring.append(digest)
        }
        places.remove(oldest, for: ring[oldest].quickHash)
        places.insert(oldest, for: digest.quickHash)
        ring[oldest] = digest
        oldest = (oldest + 1) % capacity
    }
}
