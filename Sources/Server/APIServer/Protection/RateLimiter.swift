import Discovery
import Metering

/// A token bucket for each address, and its count of open streams.
///
/// Time is milliseconds of a monotonic clock. Work is in the nanoseconds of a `WorkMeter`.
struct RateLimiter: Sendable {
    /// How many addresses are kept apart; beyond that, newcomers share one bucket.
    static let addressesMax = 4_096
    private static let sharedKey = IPAddress.unknown
    private static let unit = Work.request.nanoseconds

    private struct Bucket {
        /// Negative while the address is in debt.
        var tokens: Int
        var updated: Int64
    }

    private let limits: ClientLimits
    private var buckets: [IPAddress: Bucket] = [:]
    private var streams: [IPAddress: Int] = [:]
    private var nextSweep = Int64.min

    private var capacity: Int { limits.burst * Self.unit }
    private var perMillisecond: Int { limits.rate * Self.unit / 1_000 }

    init(_ limits: ClientLimits) {
        self.limits = limits
    }

    /// Takes one request's unit; false if there is none.
    mutating func takeRequest(from address: IPAddress, at now: Int64) -> Bool {
        guard delay(before: Self.unit, of: address, at: now) == 0 else { return false }
        charge(Self.unit, to: address, at: now)
        return true
    }

    /// Takes tokens for work that is done already; the address may owe them.
    mutating func charge(_ work: Int, to address: IPAddress, at now: Int64) {
        guard !limits.exempts(address) else { return }
        let key = key(for: address, at: now)
        buckets[key] = Bucket(tokens: tokens(of: buckets[key], at: now) - work, updated: now)
    }

    /// Milliseconds until the address can afford the work, or has a full bucket.
    mutating func delay(before work: Int, of address: IPAddress, at now: Int64) -> Int {
        guard !limits.exempts(address) else { return 0 }
        let key = key(for: address, at: now)
        let missing = min(work, capacity) - tokens(of: buckets[key], at: now)
        return missing > 0 ? (missing - 1) / max(1, perMillisecond) + 1 : 0
    }

    /// Counts a stream; false if the address has as many as it may.
    mutating func openStream(from address: IPAddress) -> Bool {
        let count = streams[address.client, default: 0]
        guard count < limits.streams || limits.exempts(address) else { return false }
        streams[address.client] = count + 1
        return true
    }

    mutating func closeStream(from address: IPAddress) {
        streams[address.client] = streams[address.client].flatMap { $0 > 1 ? $0 - 1 : nil }
    }

    var streamCount: Int { streams.values.reduce(0, +) }

    private func tokens(of bucket: Bucket?, at now: Int64) -> Int {
        guard let bucket else { return capacity }
        let elapsed = Int(min(max(0, now - bucket.updated), 86_400_000))
        return min(capacity, bucket.tokens + elapsed * perMillisecond)
    }

    /// The bucket of an address, after making room for it if the table is full.
    private mutating func key(for address: IPAddress, at now: Int64) -> IPAddress {
        let network = address.client
        if buckets.count >= Self.addressesMax, now >= nextSweep {
            buckets = buckets.filter { tokens(of: $0.value, at: now) < capacity }
            nextSweep = now + 1_000
        }
        return buckets[network] != nil || buckets.count < Self.addressesMax
            ? network : Self.sharedKey
    }
}
