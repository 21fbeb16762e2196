import CDispatch
import Chain
import Consensus
import Dispatch
import Glibc
import Synchronization

/// The monotonic clock: for deadlines; nobody can set it.
enum MonotonicClock {
    static func now() -> Instant {
        Instant(nanoseconds: DispatchTime.now().uptimeNanoseconds)
    }
}

/// The wall clock: for header times only, never for deadlines.
final class WallClock: Sendable {
    /// What a development chain adds to the time of the machine.
    private let offsetMilliseconds: Atomic<Int64>
    /// What the node's settings add, to try what a wrong clock does.
    private let ownOffset: Int64

    /// - Parameter ownOffset: at most a year (`NodeConfiguration`).
    init(ownOffset: Int64 = 0) {
        self.ownOffset = ownOffset
        offsetMilliseconds = Atomic(0)
    }

    /// - Parameter offsetMilliseconds: at most a century (`DevelopmentConditions`).
    func set(offsetMilliseconds: Int64) {
        self.offsetMilliseconds.store(offsetMilliseconds, ordering: .relaxed)
    }

    func now() -> Timestamp {
        let offset = ownOffset + offsetMilliseconds.load(ordering: .relaxed)
        return Timestamp(UInt64(max(0, Int64(clamping: Timestamp.machine.value) + offset)))
    }
}

extension Timestamp {
    /// The time of the machine.
    static var machine: Timestamp {
        var time = timespec()
        // Safe because the call fills the one structure that it is given.
        unsafe clock_gettime(CLOCK_REALTIME, &time)
        let milliseconds = Int64(time.tv_sec) * 1_000 + Int64(time.tv_nsec) / 1_000_000
        return Timestamp(UInt64(max(0, milliseconds)))
    }
}
