import Discovery
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct TrustedProxiesTests {
    private func client(
        _ proxies: [String], of remote: String, _ forwarded: String..., own: String = "192.0.2.1"
    ) throws -> IPAddress {
        let proxies = try #require(TrustedProxies(proxies))
        return proxies.client(of: ip(remote), forwarded: forwarded, own: ip(own))
    }

    @Test func `the last address that is no proxy asks, whatever the client wrote before it`()
        throws
    {
        #expect(
            try client(["local"], of: "127.0.0.1", "127.0.0.1, 1.2.3.4, 203.0.113.7")
                == ip("203.0.113.7"))
        #expect(
            try client(["local", "10.0.0.0/8"], of: "::1", "1.1.1.1, 203.0.113.7", "10.9.8.7")
                == ip("203.0.113.7"))
    }

    @Test func `nobody else is believed`() throws {
        #expect(try client(["local"], of: "203.0.113.9", "10.0.0.1") == ip("203.0.113.9"))
        #expect(try client([], of: "127.0.0.1", "10.0.0.1") == ip("127.0.0.1"))
        #expect(try client(["10.0.0.7"], of: "10.0.0.8", "1.2.3.4") == ip("10.0.0.8"))
    }

    @Test func `an address of this machine is as good as loopback`() throws {
        #expect(
            try client(["local"], of: "192.0.2.1", "203.0.113.7", own: "192.0.2.1")
                == ip("203.0.113.7"))
    }

    @Test func `without a name that can be read the proxy itself asks`() throws {
        #expect(try client(["local"], of: "127.0.0.1") == ip("127.0.0.1"))
        for name in ["unknown", "_hidden", "", "1.2.3.4, 1.2.3", "1.2.3.4, x:80"] {
            #expect(try client(["local"], of: "127.0.0.1", name) == ip("127.0.0.1"))
        }
    }

    @Test(arguments: [
        ("203.0.113.7:4711", "203.0.113.7"), ("[2001:db8::7]:4711", "2001:db8::7"),
        ("\"[2001:db8::7]\"", "2001:db8::7"), (" 2001:db8::7 ", "2001:db8::7"),
        ("::ffff:203.0.113.7", "203.0.113.7"),
    ])
    func `an address may stand there with its port`(name: String, address: String) throws {
        #expect(try client(["local"], of: "127.0.0.1", name) == ip(address))
    }

    @Test(arguments: [
        "10.0.0.0/33", "10.0.0.0/", "10.0.0/8", "fd00::/129", "proxy.example", "10.0.0.0/8/8", "/8",
        "10.0.0.1/-1",
    ])
    func `what is no address and no network is refused`(item: String) {
        #expect(TrustedProxies([item]) == nil)
    }

    @Test(arguments: [
        ("10.0.0.0/8", "10.255.0.1", true), ("10.0.0.0/8", "11.0.0.1", false),
        ("0.0.0.0/0", "11.0.0.1", true), ("0.0.0.0/0", "2001:db8::1", false),
        ("fd00::/8", "fdff::1", true), ("fd00::/8", "fe00::1", false), ("::/0", "fe00::1", true),
        ("10.0.0.7", "10.0.0.7", true), ("10.0.0.7", "10.0.0.6", false),
    ])
    func `a network has the addresses that begin like it`(
        network: String, address: String, isTrusted: Bool
    ) throws {
        let proxies = try #require(TrustedProxies([network]))
        #expect(proxies.trust(ip(address), own: nil) == isTrusted)
    }

    @Test func `clients behind one proxy have limits of their own`() async throws {
        var configuration = Server.Configuration(port: 0)
        // Two requests and the bytes of their responses.
        (configuration.limits.burst, configuration.limits.rate) = (3, 0)
        func ask(_ client: Client, for name: String) async throws -> Int {
            try await client.get("/livez", headers: ["X-Forwarded-For": name]).status
        }
        try await withServer(FakeChain(), configuration: configuration) { client in
            for person in 1...3 {
                let name = "203.0.113.\(person)"
                for status in [200, 200, 429] {
                    let found = try await ask(client, for: name)
                    #expect(found == status)
                }
            }
        }
        // Who trusts no proxy counts by connections, which all come from this machine here.
        configuration.proxies = try #require(TrustedProxies([]))
        try await withServer(FakeChain(), configuration: configuration) { client in
            for _ in 1...5 {
                let status = try await ask(client, for: "203.0.113.1")
                #expect(status == 200)
            }
        }
    }
}
