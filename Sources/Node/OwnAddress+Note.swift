import Networking

extension OwnAddress {
    /// For the operator of a new node.
    var note: String? {
        switch self {
        case .told(let addresses):
            "Others can call it at \(addresses.joined(separator: " and ")), if that port is open "
                + "for TCP and UDP."
        case .translated(let host):
            "Nobody can call it: peers see it at \(host), where it does not listen. That is mostly "
                + "NAT, and does no harm. If a port is forwarded to it, set p2p.address."
        case .untold: nil
        }
    }
}
