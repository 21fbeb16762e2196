import NIOCore
import Testing

@testable import Networking

@Suite struct PeerClockTests {
    private static let noon: UInt64 = 1_800_000_000_000

    private static func at(_ milliseconds: Int64) -> NIODeadline {
        .uptimeNanoseconds(0) + .milliseconds(milliseconds)
    }

    private func connected() -> PeerClock {
        PeerClock(handshakeTime: Self.noon, asked: Self.at(0), heard: Self.at(0))
    }

    @Test(
        arguments: [(0, 0), (700, 0), (1_000, 0), (9_000, -8_000), (-2_000, 2_000)]
            as [(Int64, Int64)])
    func `a slow round trip is no clock offset`(peerTime: Int64, lead: Int64) throws {
        var clock = connected()
        let probe = clock.nextProbe(at: Self.at(2_000))
        let wall = UInt64(Int64(Self.noon) + 2_000 + peerTime)
        clock.receive(
            pong: PeerClock.reply(to: try #require(probe), wall: wall), at: Self.at(3_000))
        #expect(clock.lead(wall: Self.noon + 3_000, at: Self.at(3_000)) == lead)
    }

    @Test func `a step of the own clock shows with a peer that only echoes pings`() throws {
        var clock = connected()
        let probe = clock.nextProbe(at: Self.at(60_000))
        clock.receive(pong: try #require(probe), at: Self.at(60_000))
        #expect(clock.lead(wall: Self.noon + 52_000, at: Self.at(60_000)) == -8_000)
    }

    @Test func `the late reply to an earlier probe is ignored`() throws {
        var clock = connected()
        let first = clock.nextProbe(at: Self.at(2_000))
        _ = clock.nextProbe(at: Self.at(4_000))
        let reply = PeerClock.reply(to: try #require(first), wall: Self.noon + 2_000)
        clock.receive(pong: reply, at: Self.at(4_001))
        #expect(clock.lead(wall: Self.noon + 4_001, at: Self.at(4_001)) == 0)
    }
}
