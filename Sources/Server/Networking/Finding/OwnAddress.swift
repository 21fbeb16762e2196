/// Whether others can call a node, as far as it knows (<doc:Discovery#Advertised-address>).
public enum OwnAddress: Hashable, Sendable {
    /// Peers are told these, each HOST:PORT.
    case told([String])
    /// Peers see this host, which none of its interfaces is: mostly it is behind NAT.
    case translated(String)
    /// No peer has said where it sees the node, or the operator wants it hidden.
    case untold
}
