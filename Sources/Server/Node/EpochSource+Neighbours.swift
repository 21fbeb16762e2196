import Chain
import Cryptography
import Host
import Ledger
import Networking
import StateTree

/// The validators that a node looks for.
struct Neighbours {
    let ids: Set<PeerID>
    /// Where those of them listen that said so.
    let addresses: [PeerAddress]
}

extension EpochSource {
    /// Who should be connected in this epoch and prepare for the next: the members of both sets, by
    /// whatever keys they are known.
    func neighbours(
        in instance: Instance, over state: some StateReader
    ) -> Neighbours {
        var ids: Set<PeerID> = []
        var addresses: [PeerAddress] = []
        for epoch in [instance.epoch, instance.epoch.advanced(by: 1)] {
            for seat in Queries.seats(of: epoch, over: state) {
                let id = PeerID(seat.record.networkKey)
                guard ids.insert(id).inserted,
                    let endpoint = NodeConfiguration.Endpoint(seat.record.endpoint)
                else { continue }
                addresses.append(PeerAddress(endpoint, id: id))
            }
        }
        ids.formUnion(
            networkKeys(of: instance, over: state).compactMap { $0.map { PeerID($0) } })
        return Neighbours(ids: ids, addresses: addresses)
    }
}

extension NodeConfiguration {
    func network(_ genesis: Genesis, _ file: PeersFile, isValidator: Bool) -> NetworkConfiguration {
        var network = NetworkConfiguration(
            listenHost: listen.host, listenPort: listen.port, networkID: genesis.hash,
            peers: peers.map { PeerAddress($0.endpoint, id: PeerID($0.id)) },
            role: isValidator ? .validator : .full, limits: networkLimits)
        network.discovery = discovery.configuration(for: genesis)
        network.discovery?.remembered = file.read()
        network.relays = operations.relays
        network.hasChangingLinks = !conditions.isEmpty
        return network
    }
}
