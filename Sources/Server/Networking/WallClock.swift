import Glibc

/// The time of day, which a node tells its peers so that they can warn of a wrong clock.
enum WallClock {
    /// Milliseconds since 1970.
    static func milliseconds() -> UInt64 {
        var time = timespec()
        // Safe because the call fills the value that it is given.
        unsafe clock_gettime(CLOCK_REALTIME, &time)
        return UInt64(max(0, time.tv_sec)) * 1_000 + UInt64(max(0, time.tv_nsec)) / 1_000_000
    }

    /// By how many milliseconds this clock is ahead of one that a peer tells the time of.
    static func lead(over theirs: UInt64) -> Int64 {
        // Neither is negative, so that the difference has room.
        Int64(clamping: milliseconds()) - Int64(clamping: theirs)
    }
}
