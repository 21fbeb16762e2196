import Chain
import Consensus
import Testing

@testable import Replica

@Suite struct SteadyClockTests {
    private static let origin: UInt64 = 1_000_000

    /// Reads the clock once a second, with these offsets from the true time, in seconds.
    ///
    /// - Returns: the offsets of the times that the clock gives.
    private func offsets(_ readings: [Int64], finalized: Int64 = -100) -> [Int64] {
        var clock = SteadyClock()
        func time(_ seconds: Int64) -> Timestamp {
            Timestamp(UInt64(Int64(Self.origin) + seconds) * 1_000)
        }
        return zip(Int64(0)..., readings).map { second, offset in
            let now = Moment(
                monotonic: Instant.zero.advanced(byMilliseconds: UInt64(second) * 1_000),
                wall: time(second + offset))
            let read = clock.read(now, finalized: time(finalized))
            #expect(clock.withheld == now.wall.value - read.wall.value)
            return Int64(read.wall.value / 1_000) - Int64(Self.origin) - second
        }
    }

    @Test func `a large forward step is not followed, and its correction changes nothing`() {
        #expect(offsets([0, 30, 0, 31, 3_600, 0]) == [0, 30, 0, 0, 0, 0])
    }

    @Test func `a step is followed once peers finalize that time`() {
        #expect(offsets([0, 3_600, 3_600], finalized: 3_600) == [0, 3_600, 3_600])
    }

    @Test func `a slow clock that is corrected continues from the chain's time`() {
        #expect(offsets([-600, 0, 0]) == [-600, -101, -101])
    }

    @Test func `a backward step applies at once, and its correction is no forward step`() {
        #expect(offsets([0, -3_600, -3_600, 0]) == [0, -3_600, -3_600, 0])
    }

    @Test func `a clock that started fast is guarded again once blocks confirm its correction`() {
        #expect(offsets([9_000, 0, 3_600], finalized: 0) == [9_000, 0, 0])
    }
}
