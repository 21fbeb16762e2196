import Codec
import Cryptography

/// The places of a pool's transactions, the best offer first.
///
/// What leaves the pool leaves its place behind, to be skipped and swept later, so that leaving
/// costs the same however large the pool is.
struct PriceOrder: Sendable {
    struct Place: Sendable {
        let maxFee: UInt64
        let gasLimit: UInt64
        let arrival: UInt64
        let id: Digest

        /// Whether this one goes first: the higher price, then the earlier arrival.
        func precedes(_ other: Place) -> Bool {
            let a = maxFee.multipliedFullWidth(by: other.gasLimit)
            let b = other.maxFee.multipliedFullWidth(by: gasLimit)
            if a.high != b.high { return a.high > b.high }
            if a.low != b.low { return a.low > b.low }
            return arrival < other.arrival
        }
    }

    private(set) var places: [Place] = []

    mutating func insert(_ place: Place) {
        // Most transactions offer the same price, and then the last to come goes last.
        guard let last = places.last, place.precedes(last) else { return places.append(place) }
        places.insert(place, at: firstIndex(of: places.count) { place.precedes(places[$0]) })
    }

    /// Lets go of stale places once they are many; and of those at the end, so that the last one is
    /// the cheapest offer.
    mutating func sweep(live count: Int, isLive: (Place) -> Bool) {
        while let last = places.last, !isLive(last) {
            places.removeLast()
        }
        let stale = places.count - count
        guard stale > 256 + count / 2 else { return }
        places.removeAll { !isLive($0) }
    }
}
