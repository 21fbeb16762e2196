import NIOCore

/// Measures this node's clock against a peer's, with pings.
///
/// A peer answers a probe with its time in the pong. Release 0.2 only echoes the probe, so its
/// time from the handshake is carried forward with the monotonic clock.
struct PeerClock: Sendable {
    // A ping number holds a 16-bit mark, a 4-bit sequence and 44 bits of Unix milliseconds.
    private static let probeMark: UInt64 = 0xC10C << 48
    private static let replyMark: UInt64 = 0xC10D << 48
    private static let sequenceMask: UInt64 = 0xF << 44
    private static let timeMask: UInt64 = 1 << 44 - 1
    private static let interval = TimeAmount.seconds(2)

    /// The peer read `time` between `asked` and `heard`.
    private var sample: (time: UInt64, asked: NIODeadline, heard: NIODeadline)
    private var probe: (sequence: UInt64, sent: NIODeadline)

    init(handshakeTime: UInt64, asked: NIODeadline, heard: NIODeadline) {
        sample = (min(handshakeTime, Self.timeMask), asked, heard)
        probe = (0, heard)
    }

    /// The ping to send, if one is due.
    mutating func nextProbe(at now: NIODeadline) -> UInt64? {
        guard now - probe.sent >= Self.interval else { return nil }
        probe = ((probe.sequence + 1 << 44) & Self.sequenceMask, now)
        return Self.probeMark | probe.sequence
    }

    static func isProbe(_ ping: UInt64) -> Bool { ping & ~sequenceMask == probeMark }

    static func reply(to probe: UInt64, wall: UInt64) -> UInt64 {
        replyMark | probe & sequenceMask | min(wall, timeMask)
    }

    mutating func receive(pong: UInt64, at now: NIODeadline) {
        guard pong & ~Self.timeMask == Self.replyMark | probe.sequence else { return }
        sample = (pong & Self.timeMask, probe.sent, now)
    }

    /// How many milliseconds this node's clock is ahead. Of the offsets that the round trip
    /// allows, this is the nearest to zero, so a slow link or a busy machine raises no alarm.
    func lead(wall: UInt64, at now: NIODeadline) -> Int64 {
        let difference = Int64(min(wall, Self.timeMask)) - Int64(sample.time)
        let lowest = difference - (now - sample.asked).nanoseconds / 1_000_000
        let highest = difference - (now - sample.heard).nanoseconds / 1_000_000
        return max(lowest, min(0, highest))
    }
}
