import Discovery
import Sockets
import Testing

@testable import API
@testable import APIServer

@Suite
struct HostRuleTests {
    private let rule = HostRule(names: ["node.example", "0.0.0.0"])

    @Test(arguments: [
        "localhost", "LOCALHOST:7070", "127.0.0.1", "127.0.0.1:80", "192.168.1.7:7070", "[::1]",
        "[::1]:7070", "node.example", "Node.Example:443", "0.0.0.0:1",
    ])
    func `a known name or any address is allowed`(authority: String) {
        #expect(rule.allows(authority))
    }

    @Test(arguments: [
        "", "evil.example", "evil.example:7070", "localhost.evil.example", "127.0.0.1.evil.example",
        "127.0.0.1x", "1.2.3", "1.2.3.4.5", "1.2.3.256", "+1.2.3.4", "[::1", "node.example.",
        "xnode.example", String(repeating: "1", count: 301),
    ])
    func `any other name is refused`(authority: String) {
        #expect(!rule.allows(authority))
    }

    @Test func `a request without a host is refused`() {
        #expect(!rule.allows(nil))
    }
}

/// An address that a test writes down.
func ip(_ text: String) -> IPAddress {
    guard let address = IPAddress(text: text) else { preconditionFailure("no address: \(text)") }
    return address
}

@Suite
struct RateLimiterTests {
    private func limiter() -> RateLimiter {
        var limits = ClientLimits.strict(burst: 3, rate: 2)
        limits.exemptsLoopback = true
        limits.exempt = [IPRange(ip("192.0.2.0"), bitCount: 24)]
        return RateLimiter(limits)
    }

    /// How many of `count` requests at one time are allowed.
    private func allowed(
        _ limiter: inout RateLimiter, _ count: Int, from address: String, at now: Int64
    ) -> Int {
        (0..<count).filter { _ in limiter.takeRequest(from: ip(address), at: now) }.count
    }

    private func opens(_ limiter: inout RateLimiter, from address: String) -> Bool {
        limiter.openStream(from: ip(address))
    }

    @Test func `a burst is allowed, then so many a second`() {
        var limiter = limiter()
        #expect(allowed(&limiter, 10, from: "10.0.0.1", at: 0) == 3)
        #expect(allowed(&limiter, 10, from: "10.0.0.1", at: 499) == 0)
        #expect(allowed(&limiter, 10, from: "10.0.0.1", at: 500) == 1)
        #expect(allowed(&limiter, 10, from: "10.0.0.1", at: 1_500) == 2)
        #expect(allowed(&limiter, 10, from: "10.0.0.1", at: 900_000_000) == 3)
    }

    @Test func `addresses do not share a bucket, networks of IPv6 do`() {
        var limiter = limiter()
        #expect(allowed(&limiter, 9, from: "10.0.0.1", at: 0) == 3)
        #expect(allowed(&limiter, 9, from: "10.0.0.2", at: 0) == 3)
        #expect(allowed(&limiter, 9, from: "2001:db8:1:2::1", at: 0) == 3)
        #expect(allowed(&limiter, 9, from: "2001:db8:1:2:9:8:7:6", at: 0) == 0)
        #expect(allowed(&limiter, 9, from: "2001:db8:1:3::1", at: 0) == 3)
    }

    @Test(arguments: [
        ("10.0.0.1", "10.0.0.1"), ("::1", "::1"), ("2001:db8::1", "2001:db8::"),
        ("2001:db8:1:2:3:4:5:6", "2001:db8:1:2::"), ("fe80::", "fe80::"),
        ("::ffff:10.0.0.1", "10.0.0.1"),
    ])
    func `an IPv6 address counts by its network, and an IPv4 address however it is written`(
        address: String, client: String
    ) {
        #expect(ip(address).client == ip(client))
    }

    @Test func `this machine and exempt clients have no limit`() {
        var limiter = limiter()
        let counts = ["127.0.0.1", "::1", "192.0.2.9", "192.0.3.9"].map {
            allowed(&limiter, 2_000, from: $0, at: 0)
        }
        #expect(counts == [2_000, 2_000, 2_000, 3])
    }

    @Test func `a clock that goes back gives nothing`() {
        var limiter = limiter()
        #expect(allowed(&limiter, 3, from: "10.0.0.1", at: 5_000) == 3)
        #expect(allowed(&limiter, 3, from: "10.0.0.1", at: 0) == 0)
    }

    @Test func `streams are counted by address`() {
        var limiter = limiter()
        for _ in 0..<ClientLimits.strict().streams {
            #expect(opens(&limiter, from: "10.0.0.1"))
        }
        #expect(!opens(&limiter, from: "10.0.0.1"))
        #expect(opens(&limiter, from: "10.0.0.2"))
        limiter.closeStream(from: ip("10.0.0.1"))
        #expect(limiter.streamCount == ClientLimits.strict().streams)
        #expect(opens(&limiter, from: "10.0.0.1"))
    }

    @Test func `a flood of addresses shares one bucket and frees its memory later`() {
        var limiter = limiter()
        for index in 0..<RateLimiter.addressesMax {
            let address = "10.\(index / 256).\(index % 256).1"
            #expect(allowed(&limiter, 1, from: address, at: 0) == 1)
        }
        let late = (0..<100).filter { limiter.takeRequest(from: ip("11.0.0.\($0)"), at: 0) }
        #expect(late.count == 3)
        // When the buckets are full again, newcomers have their own.
        let later = (0..<100).filter { limiter.takeRequest(from: ip("12.0.0.\($0)"), at: 10_000) }
        #expect(later.count == 100)
    }
}
