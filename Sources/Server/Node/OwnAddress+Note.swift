import Networking

extension OwnAddress {
    /// For the operator of a new node.
    var note: String? {
        switch self {
        case .told(let addresses):
            "Peers can dial this node at \(addresses.joined(separator: " and ")), if that port is "
                + "open for TCP and UDP."
        case .translated(let host):
            "Peers cannot dial this node: they see it at \(host), where it does not listen. This "
                + "usually means NAT and is harmless. If you forward a port, set p2p.address."
        case .untold: nil
        }
    }
}
