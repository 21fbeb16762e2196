import Chain
import Discovery
import Networking
import Sockets
import Texts

/// The settings by which a node finds its peers; a part of `NodeConfiguration`.
public struct DiscoverySettings: Equatable, Sendable {
    static let knownKey = "p2p.known"
    static let datagramsKey = "p2p.discovery"
    static let addressKey = "p2p.address"
    static let privateKey = "p2p.privateNetworks"
    static let connectionsKey = "p2p.outboundConnections"
    static let keys = [knownKey, datagramsKey, addressKey, privateKey, connectionsKey]

    private var known: [NodeConfiguration.Endpoint] = []
    public private(set) var hasDatagrams = true
    private var publication = DiscoveryConfiguration.Publication.seen
    private var privateNetworks: [IPRange] = []
    /// Whether the genesis decides about private addresses beside `privateNetworks`.
    private var followsGenesis = true
    private var connections = PeerBook.Configuration.connectionsDefault

    /// As `NodeConfiguration.value(of:)`.
    func value(of key: String) -> String? {
        switch key {
        case Self.knownKey: known.map(\.description).joined(separator: ",")
        case Self.datagramsKey: String(hasDatagrams)
        case Self.addressKey:
            switch publication {
            case .seen: "auto"
            case .nothing: "none"
            case .address(let address): address.description
            }
        case Self.privateKey:
            ((followsGenesis ? ["auto"] : []) + privateNetworks.map(\.text)).joined(separator: ",")
        case Self.connectionsKey: String(connections)
        default: nil
        }
    }

    /// As `NodeConfiguration.set(_:to:)`.
    ///
    /// - Parameter items: the text as a list.
    mutating func set(_ key: String, to text: String, items: [String]) -> String? {
        switch key {
        case Self.knownKey:
            for (index, item) in items.enumerated() {
                if let problem = Self.problem(item) {
                    return "\(key)[\(index)] `\(item)`: \(problem)"
                }
            }
            known = items.compactMap { NodeConfiguration.Endpoint($0) }
        case Self.datagramsKey:
            guard let isOn = Bool(text) else {
                return "\(key): expected true or false, not \(text)"
            }
            hasDatagrams = isOn
        case Self.addressKey:
            return setPublication(text).map { "\(key) `\(text)`: \($0)" }
        case Self.privateKey:
            // Without its length a range would be one address, which nobody means.
            let ranges = items.filter { $0 != "auto" && $0 != "none" }
            if let wrong = ranges.first(where: { !$0.contains("/") || IPRange(text: $0) == nil }) {
                return "\(key): expected networks such as 10.0.0.0/8, auto or none, not \(wrong)"
            }
            privateNetworks = items.compactMap { IPRange(text: $0) }
            followsGenesis = items.contains("auto")
        case Self.connectionsKey:
            let most = NetworkLimits().outboundPeersMax
            guard let count = Int(text), (0...most).contains(count) else {
                return "\(key): expected 0 to \(most) connections, not \(text)"
            }
            connections = count
        default: return "\(key): unknown key"
        }
        return nil
    }

    private mutating func setPublication(_ text: String) -> String? {
        guard text != "auto", text != "none" else {
            publication = text == "auto" ? .seen : .nothing
            return nil
        }
        guard text.contains(":") else { return "expected auto, none or HOST:PORT" }
        guard Self.problem(text) == nil, let endpoint = NodeConfiguration.Endpoint(text) else {
            return Self.problem(text)
        }
        guard endpoint.port >= AddressRules.portMin else {
            return "peers reject ports below \(AddressRules.portMin)"
        }
        publication = .address(PeerAddress(endpoint))
        return nil
    }

    private static func problem(_ text: String) -> String? {
        guard !text.contains("@") else {
            return "expected HOST:PORT without a node ID; use p2p.peers to pin an ID"
        }
        if let problem = EndpointText.problem(text) { return problem }
        guard let endpoint = NodeConfiguration.Endpoint(text) else { return "not HOST:PORT" }
        let scope = IPAddress(text: endpoint.host).map { AddressScope(of: $0) }
        return scope == .nowhere ? "\(endpoint.host) cannot be dialed" : nil
    }

    /// Its lines of the section `[p2p]`.
    ///
    /// - Parameter line: the key with its value.
    func toml(_ line: (String) -> String) -> String {
        """
        # Seed nodes for peer discovery, each HOST:PORT. Validator endpoints come from the chain.
        \(line(Self.knownKey))
        # Also discover peers over UDP, on the port of `listen`.
        \(line(Self.datagramsKey))
        # The address to advertise: auto (this machine's address as peers see it), none, or
        # HOST:PORT for a forwarded port.
        \(line(Self.addressKey))
        # Private ranges, such as 10.0.0.0/8, in which discovered addresses may be dialed.
        # auto allows all on development chains and when the genesis has private endpoints.
        \(line(Self.privateKey))
        # How many discovered peers to dial. With 0, the node dials only `peers` and, if it is a
        # validator, the other validators.
        \(line(Self.connectionsKey))
        """
    }

    func configuration(for genesis: Genesis) -> DiscoveryConfiguration {
        let founders = genesis.endpoints.compactMap { NodeConfiguration.Endpoint($0) }
        let isPrivate = genesis.kind == .development || Self.arePrivate(founders.map(\.host))
        let implied = followsGenesis && isPrivate ? IPRange.loopbackAndPrivate : []
        var configuration = DiscoveryConfiguration(
            rules: AddressRules(privateNetworks: privateNetworks + implied))
        configuration.connections = connections
        configuration.hasDatagrams = hasDatagrams
        configuration.known = known.map { PeerAddress($0) }
        configuration.founders = founders.map { PeerAddress($0) }
        configuration.publication = publication
        return configuration
    }

    /// Whether a host is an address of the open internet.
    public static func isPublic(_ host: String) -> Bool {
        IPAddress(text: host).map { AddressScope(of: $0) == .global } ?? false
    }

    /// Whether most founders are at private addresses. One of many must not open every node's own
    /// network to strangers.
    public static func arePrivate(_ hosts: [String]) -> Bool {
        let inside = hosts.count { host in
            host == "localhost"
                || IPAddress(text: host).map { AddressScope(of: $0) < .global } == true
        }
        return 2 * inside > hosts.count
    }
}

extension PeerAddress {
    init(_ endpoint: NodeConfiguration.Endpoint, id: PeerID? = nil) {
        self.init(id: id, host: endpoint.host, port: endpoint.port)
    }
}
