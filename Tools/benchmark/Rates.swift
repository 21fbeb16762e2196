/// `count` events in `microseconds`, as a rate in whole events a second.
func perSecond(_ count: Int, _ microseconds: Int64) -> Int64 {
    Int64(count) * 1_000_000 / max(microseconds, 1)
}

/// A time for a note, like `1.25 ms`.
func milliseconds(_ nanoseconds: Int64) -> String {
    let hundredths = (nanoseconds + 5_000) / 10_000
    let rest = hundredths % 100
    return "\(hundredths / 100).\(rest < 10 ? "0" : "")\(rest) ms"
}
