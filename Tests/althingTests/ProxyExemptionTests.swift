import Testing

@testable import AlthingHTTP

@Suite struct ProxyExemptionTests {
    @Test(arguments: [
        "127.0.0.1", "127.1.2.3", "localhost", "LocalHost", "node.localhost", "::1", "[::1]",
    ])
    func `this machine is known by its loopback`(_ host: String) {
        #expect(ProxyExemption.isThisMachine(host))
    }

    @Test(arguments: ["example.com", "127.example.com", "localhost.example.com", "203.0.113.7"])
    func `others are not this machine`(_ host: String) {
        #expect(!ProxyExemption.isThisMachine(host))
    }

    @Test func `what a shell exempts stays exempt`() {
        #expect(ProxyExemption.value(nil, with: "127.0.0.1") == "127.0.0.1")
        #expect(
            ProxyExemption.value(".corp, 10.0.0.7", with: "localhost") == ".corp,10.0.0.7,localhost"
        )
        #expect(ProxyExemption.value("localhost", with: "localhost") == nil)
        #expect(ProxyExemption.value("*", with: "localhost") == nil)
        #expect(ProxyExemption.value(nil, with: "[::1]") == "::1,[::1]")
    }
}
