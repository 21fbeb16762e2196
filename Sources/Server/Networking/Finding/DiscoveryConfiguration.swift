import Discovery
import Sockets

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
    /// The endpoints of the genesis. Who took the genesis has seen them, so they may be private.
    public var founders: [PeerAddress] = []
    public var publication = Publication.seen
    /// What `Network.reachedPeers` gave in the last run.
    public var remembered = ReachedPeers()

    public init(rules: AddressRules) {
        self.rules = rules
    }

    /// Whether a validator is called at an address that its endpoint stands for.
    func allows(_ address: IPAddress, of validator: PeerAddress) -> Bool {
        guard !rules.allows(address) else { return true }
        guard founders.contains(where: { $0.host == validator.host && $0.port == validator.port })
        else { return false }
        // Nobody has seen where a name will lead, so it gets no further than a private network.
        return IPAddress(text: validator.host) != nil
            || IPRange.loopbackAndPrivate.contains { $0.contains(address) }
    }
}
