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

    /// An answer for each. The table is larger than the processor's cache, and this way the
    /// searches wait for memory side by side.
    public func contains(each digests: [Digest]) -> [Bool] {
        for digest in digests { places.prefetch(digest.quickHash) }
        return digests.map { contains($0) }
    }

    /// Inserts one after the other, and waits for memory as `contains(each:)` does.
    public mutating func insert(contentsOf digests: [Digest]) {
        for (index, digest) in digests.enumerated() {
            places.prefetch(digest.quickHash)
            guard ring.count == capacity else { continue }
            places.prefetch(ring[(oldest + index) % capacity].quickHash)
        }
        for digest in digests { insert(digest) }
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
