import Discovery

/// How a node looks for peers by itself (<doc:Discovery>).
public struct DiscoveryConfiguration: Sendable {
    /// What the node tells others of where it listens.
    public enum Publication: Hashable, Sendable {
        /// The addresses of its interfaces that others see.
        case seen
        case nothing
        /// For a port that is forwarded to it.
        case address(PeerAddress)
    }

    public var rules: AddressRules
    /// How many connections the node begins by its own choice.
    public var connections = PeerBook.Configuration.connectionsDefault
    public var hasDatagrams = true
    /// Where the operator says that nodes of the chain are.
    public var known: [PeerAddress] = []
    /// The endpoints of the genesis. Who took the genesis has seen them, so the rules do not apply.
    public var founders: [PeerAddress] = []
    public var publication = Publication.seen
    /// What `Network.reachedPeers` gave in the last run.
    public var remembered = ReachedPeers()

    public init(rules: AddressRules) {
        self.rules = rules
    }

    func isOfFounder(_ address: PeerAddress) -> Bool {
        founders.contains { $0.host == address.host && $0.port == address.port }
    }
}
