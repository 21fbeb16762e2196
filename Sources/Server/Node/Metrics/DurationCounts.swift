import APIServer

/// How often something took how long, as Prometheus counts it.
package struct DurationCounts: Sendable, Equatable {
    /// Upper ends in milliseconds; what took longer is in the last count alone.
    private static let bounds: [Int64] = [
        5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 5_000, 10_000, 30_000, 60_000,
    ]

    private var counts = [UInt64](repeating: 0, count: bounds.count)
    private(set) var count: UInt64 = 0
    private(set) var sumMicroseconds: Int64 = 0

    /// A year: what a wrong clock makes of a duration is no longer.
    private static let millisecondsMax: Int64 = 31_536_000_000

    package init() {}

    mutating func add(milliseconds: Int64) {
        let bounded = min(max(milliseconds, -Self.millisecondsMax), Self.millisecondsMax)
        add(microseconds: bounded * 1_000)
    }

    package mutating func add(microseconds: Int64) {
        for index in counts.indices where microseconds <= Self.bounds[index] * 1_000 {
            counts[index] += 1
        }
        count += 1
        let (sum, overflow) = sumMicroseconds.addingReportingOverflow(microseconds)
        sumMicroseconds = overflow ? .max : sum
    }

    package var metric: MetricHistogram {
        MetricHistogram(
            buckets: zip(Self.bounds, counts).map { (MetricValue(milliseconds: $0), $1) },
            sum: MetricValue(microseconds: sumMicroseconds), count: count)
    }
}
