import Discovery
import Sockets

/// Proxies before the node, whose word is taken for who asks.
///
/// All requests behind a proxy come from its address. It names the client in `X-Forwarded-For`,
/// behind what the client itself may have written there, so that only the end of the list is worth
/// anything.
public struct TrustedProxies: Hashable, Sendable {
    /// Stands for all addresses of the machine that the node runs on.
    public static let thisMachine = "local"

    private let networks: [IPRange]
    private let trustsThisMachine: Bool

    /// - Parameter items: addresses, networks, and `local`. Nil if one of them is none of these.
    public init?(_ items: [String]) {
        var networks: [IPRange] = []
        for item in items where item != TrustedProxies.thisMachine {
            guard let network = IPRange(text: item) else { return nil }
            networks.append(network)
        }
        self.networks = networks
        trustsThisMachine = items.contains(TrustedProxies.thisMachine)
    }

    /// Without a setting: a program on this machine needs no proxy to say anything.
    public static let standard = TrustedProxies(trustsThisMachine: true)

    private init(trustsThisMachine: Bool) {
        networks = []
        self.trustsThisMachine = trustsThisMachine
    }

    /// - Parameter own: the address of this machine to which the request came.
    func trust(_ address: IPAddress, own: IPAddress?) -> Bool {
        if trustsThisMachine, address.isLoopback || address == own { return true }
        return networks.contains { $0.contains(address) }
    }

    /// Who asks: the last address that is no trusted proxy.
    ///
    /// - Parameters:
    ///   - remote: whose connection it is.
    ///   - forwarded: the values of `X-Forwarded-For`, in the order of their lines.
    func client(of remote: IPAddress, forwarded: [String], own: IPAddress?) -> IPAddress {
        guard trust(remote, own: own) else { return remote }
        var client = remote
        let names = forwarded.flatMap { $0.split(separator: ",") }
        for name in names.reversed() where trust(client, own: own) {
            // What a proxy does not know it calls `unknown`: then the proxy is who asks.
            guard let address = TrustedProxies.address(in: name) else { return client }
            client = address
        }
        return client
    }

    /// An address as proxies write it, some of them with the port.
    private static func address(in name: Substring) -> IPAddress? {
        let text = name.filter { $0 != " " && $0 != "\t" && $0 != "\"" }
        if text.hasPrefix("[") {
            return IPAddress(text: String(text.dropFirst().prefix { $0 != "]" }))
        }
        if let address = IPAddress(text: text) { return address }
        return IPAddress(text: String(text.prefix { $0 != ":" }))
    }
}
