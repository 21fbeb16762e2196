import Discovery
import NIOCore
import Sockets
import Testing

@Suite struct IPAddressTests {
    @Test(arguments: ["1.2.3.4", "::1", "2001:db8::ff00:42:8329"])
    func `an address is the same as text, as a number and at a socket`(text: String) throws {
        let endpoint = IPEndpoint(try #require(IPAddress(text: text)), port: 26_656)
        #expect(endpoint.address.text == text)
        #expect(endpoint.socketAddress() == (try SocketAddress(ipAddress: text, port: 26_656)))
        #expect(IPEndpoint(endpoint.socketAddress(isMapped: true)) == endpoint)
    }

    @Test func `a range is written by its first address`() {
        #expect(IPRange(text: "10.1.2.3/8")?.text == "10.0.0.0/8")
        #expect(IPRange(text: "fd00::7")?.text == "fd00::7/128")
    }

    @Test(arguments: ["10.0.0.0/33", "::/129", "10.0.0.0/", "10.0.0.0/-1", "10.0.0.0/8/8", "ten"])
    func `what is no range is refused`(text: String) {
        #expect(IPRange(text: text) == nil)
    }
}
