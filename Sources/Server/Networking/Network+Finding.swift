import Cryptography
import Discovery
import NIOCore
import Sockets
import Synchronization

// Whom the node calls beside the peers of its configuration.
extension Network {
    /// The validators of this epoch and the next, who always have a slot. A node that is among them
    /// keeps a connection to each; to all others their addresses are a way into the network.
    public func setValidators(_ ids: Set<PeerID>, at addresses: [PeerAddress]) {
        updateValidators { $0.validators = (ids, addresses.filter { $0.id != localID }) }
    }

    /// Makes a node without a seat connect to every validator too, as a standby must.
    public func setDialsValidators(_ isOn: Bool) {
        guard state.withLock({ $0.dialsValidators != isOn }) else { return }
        updateValidators { $0.dialsValidators = isOn }
    }

    private func updateValidators(_ change: (inout State) -> Void) {
        let configured = Set(configuration.peers.compactMap(\.id))
        let (ids, others, called) = state.withLock { state in
            change(&state)
            let (ids, others) = state.validators
            let dialsAll =
                ids.contains(localID) || state.dialsValidators || !configuration.relays.isEmpty
            let called = dialsAll ? others : []
            state.table.setReserved(ids.union(configured).subtracting([localID]))
            state.dialing.setValidators(called, at: .now())
            return (ids, others, called)
        }
        let kept = configured.union(called.compactMap(\.id))
        perform(finder?.setValidators(ids, at: others, kept: kept) ?? [])
    }

    /// The IP address to dial instead of the attempt's host, if any. A validator's endpoint may
    /// lead to its standby or a broken relay, so every second retry takes another address.
    func endpoint(for attempt: DialPlan.Attempt) -> IPEndpoint? {
        guard attempt.origin == .validator, let finder else { return attempt.origin.endpoint }
        let others = attempt.turn % 2 == 0 ? [] : finder.alternatives(to: attempt.address)
        return others.isEmpty ? nil : others[attempt.turn / 2 % others.count]
    }

    /// What the next run should begin with: `DiscoveryConfiguration.remembered`.
    public var reachedPeers: ReachedPeers { finder?.book.reached ?? ReachedPeers() }

    public var ownAddress: OwnAddress { finder?.ownAddress ?? .untold }

    /// Of how many addresses the node has heard that have not answered yet.
    public var heardCount: Int { finder?.book.heardCount ?? 0 }

    /// Tells the book what has happened.
    func tell(_ input: PeerBook.Input) {
        perform(finder?.handle(input) ?? [])
    }

    /// Does what the book wants of connections. Its calls begin with the dialler's next look.
    func perform(_ effects: [PeerBook.Effect]) {
        for effect in effects {
            switch effect {
            case .message(let bytes, let key): send(bytes, on: .peerExchange, to: PeerID(key))
            case .hangUp(let key): disconnect(PeerID(key))
            case .call(let endpoint, let key):
                var address = PeerAddress(endpoint)
                address.id = key.map { PeerID($0) }
                let origin = DialPlan.Origin.book(
                    endpoint, isKnown: finder?.isKnown(endpoint) == true)
                state.withLock { $0.dialing.add(address, from: origin, at: .now()) }
            case .datagram, .publish, .translated:
                preconditionFailure("the finder has done that: \(effect)")
            }
        }
    }

    /// Whether a call may go where its name has led. Any holder can write a validator's endpoint.
    func mayCall(_ remote: SocketAddress, in attempt: DialPlan.Attempt) -> Bool {
        guard attempt.origin == .validator, let finder else { return true }
        return IPAddress(remote).map { finder.configuration.allows($0, of: attempt.address) }
            ?? false
    }
}
