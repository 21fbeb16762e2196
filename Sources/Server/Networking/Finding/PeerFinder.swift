import Cryptography
import Discovery
import Dispatch
import Glibc
import Logging
import NIOCore
import Sockets
import Synchronization

/// Gives the book of peers what it lacks: a clock, chance, the UDP socket, names and the key.
///
/// What the book wants of connections it hands back to the `Network`. Its lock is never held
/// together with the network's, nor across a call of the system.
final class PeerFinder: Sendable {
    private struct State {
        var book: PeerBook
        var socket: DatagramSocket?
        var listener: IPEndpoint?
        var interfacesAt = NIODeadline.distantPast
        var names = HostNames()
        var validators: [PeerAddress] = []
        var known: Set<IPEndpoint> = []
        /// The validators' addresses that the rules refuse, of which the operator has been told.
        var refused: Set<PeerAddress> = []
        var published: [IPEndpoint] = []
        var translated: IPAddress?
        var sequence: UInt64 = 0
        var height: UInt64 = 0
        /// Whether the chain has a validator that this node is not.
        var needsPeers = false
        /// When the operator is told that there is no peer, unless one comes; nil after that.
        var warnAt: NIODeadline? = .now() + PeerFinder.patience
    }

    private static let patience = TimeAmount.seconds(30)

    let configuration: DiscoveryConfiguration
    private let identity: LocalIdentity
    private let logger: Logger
    private let state: Mutex<State>

    /// - Parameter places: for strangers that call the node.
    init(
        _ configuration: DiscoveryConfiguration, places: Int, identity: LocalIdentity,
        logger: Logger
    ) {
        self.configuration = configuration
        self.identity = identity
        self.logger = logger
        var book = PeerBook.Configuration(
            key: identity.nodeKey, chain: identity.networkID, rules: configuration.rules)
        book.connections = configuration.connections
        book.places = places
        state = Mutex(State(book: PeerBook(book, at: Self.now)))
    }

    private static var now: UInt64 { NIODeadline.now().uptimeNanoseconds / 1_000_000 }

    var book: PeerBook { state.withLock { $0.book } }

    /// Whether the operator or the chain names an address.
    func isKnown(_ endpoint: IPEndpoint) -> Bool { state.withLock { $0.known.contains(endpoint) } }

    /// Each address of a validator's host name, and any other where it was discovered.
    func alternatives(to validator: PeerAddress) -> [IPEndpoint] {
        state.withLock { state in
            let resolved = validator.endpoints(by: state.names)
            let discovered = validator.id.map { state.book.endpoints(of: $0.publicKey) } ?? []
            return discovered.filter { !resolved.contains($0) }
                + (resolved.count > 1 ? resolved : [])
        }
    }

    // MARK: Running

    /// Opens the UDP port beside the listener. A node that cannot goes on without it.
    ///
    /// - Parameter perform: takes what a datagram leads to.
    func open(
        beside listener: SocketAddress, on loop: any EventLoop,
        perform: @escaping @Sendable ([PeerBook.Effect]) -> Void
    ) {
        var socket: DatagramSocket?
        if configuration.hasDatagrams {
            do {
                socket = try DatagramSocket(at: listener, on: loop) {
                    [self] bytes, sender, source in
                    perform(handle(.datagram(bytes, from: sender), source: source))
                }
            } catch {
                logger.warning(
                    "Cannot open the UDP port; discovering peers over TCP only.",
                    metadata: [
                        "address": "\(Network.describe(listener))",
                        "error": "\(String(cString: strerror(error.errnoCode)))",
                    ])
            }
        }
        state.withLock { state in
            state.socket = socket
            state.listener = IPEndpoint(listener)
        }
        perform(handle(.remembered(configuration.remembered)) + listKnown())
    }

    func close() async {
        await state.withLock { $0.socket.take() }?.close()
    }

    /// - Returns: the effects that concern connections.
    func tick(height: UInt64, hasPeers: Bool) -> [PeerBook.Effect] {
        let now = NIODeadline.now()
        warnIfAlone(hasPeers: hasPeers, at: now)
        let (names, hasProgressed, listener) = state.withLock { state in
            let isDue = state.interfacesAt <= now
            if isDue { state.interfacesAt = now + .minutes(1) }
            defer { state.height = height }
            return (state.names.due(at: now), state.height < height, isDue ? state.listener : nil)
        }
        for name in names { lookUp(name) }
        var effects = listener.map(listInterfaces) ?? []
        if hasProgressed { effects += handle(.progressed) }
        return effects + handle(.tick)
    }

    /// - Parameter source: where a datagram has arrived.
    /// - Returns: the effects that concern connections.
    func handle(_ input: PeerBook.Input, source: DatagramSocket.Source = .init()) -> [PeerBook
        .Effect]
    {
        var effects: [PeerBook.Effect] = []
        var chance = SystemRandomNumberGenerator()
        let socket = state.withLock { state in
            if case .callEnded(let endpoint, key: nil) = input {
                state.names.doubt(endpoint.address)
            }
            state.book.handle(input, at: Self.now, using: &chance, into: &effects)
            return state.socket
        }
        return effects.flatMap { effect -> [PeerBook.Effect] in
            switch effect {
            case .datagram(let bytes, let endpoint): socket?.send(bytes, to: endpoint, from: source)
            case .publish(let endpoints): return publish(endpoints)
            case .translated(let address):
                state.withLock { $0.translated = address }
                logger.notice(
                    """
                    Peers see this node at an address where it does not listen, so it only has \
                    outbound connections. If you forward a port, set p2p.address. Otherwise check \
                    p2p.listen; [::] also accepts IPv6.
                    """, metadata: ["seen": "\(address.text)"])
            case .message, .call, .hangUp: return [effect]
            }
            return []
        }
    }

    private func warnIfAlone(hasPeers: Bool, at now: NIODeadline) {
        let isDue = state.withLock { state in
            if hasPeers || !state.needsPeers { state.warnAt = now + Self.patience }
            guard let warnAt = state.warnAt, warnAt <= now else { return false }
            state.warnAt = nil
            return true
        }
        guard isDue else { return }
        let advice =
            configuration.connections == 0
            ? "with p2p.outboundConnections 0, the node dials only p2p.peers"
            : "check network connectivity, and add a seed node to p2p.known"
        logger.warning("This node has no peers.", metadata: ["advice": "\(advice)"])
    }

    // MARK: The own address

    var ownAddress: OwnAddress {
        let (published, translated) = state.withLock { ($0.published, $0.translated) }
        guard published.isEmpty else { return .told(published.map { "\(PeerAddress($0))" }) }
        return translated.map { .translated($0.text) } ?? .untold
    }

    private func listInterfaces(of listener: IPEndpoint) -> [PeerBook.Effect] {
        var addresses: [IPAddress] = []
        if configuration.publication == .seen {
            addresses = [listener.address]
            if AddressScope(of: listener.address) == .nowhere {
                let devices = (try? System.enumerateDevices()) ?? []
                addresses = devices.compactMap { IPAddress($0.address) }
                    .filter { $0.isIPv4 || !listener.address.isIPv4 }
            }
        }
        let interfaces = addresses.map { IPEndpoint($0, port: listener.port) }
        let hasDatagrams = state.withLock { $0.socket != nil }
        return handle(.listening(interfaces, hasDatagrams: hasDatagrams))
    }

    private func publish(_ endpoints: [IPEndpoint]) -> [PeerBook.Effect] {
        let milliseconds = WallClock.milliseconds()
        let sequence: UInt64? = state.withLock { state in
            guard !endpoints.isEmpty, state.published != endpoints else { return nil }
            state.published = endpoints
            state.sequence = max(state.sequence + 1, milliseconds)
            return state.sequence
        }
        guard let sequence else { return [] }
        let texts = endpoints.map { PeerAddress($0).description }.joined(separator: ", ")
        logger.info("Advertising this node's address.", metadata: ["address": "\(texts)"])
        let record = PeerRecord(
            key: identity.nodeKey, sequence: sequence, endpoints: endpoints,
            chain: identity.networkID, sign: identity.sign)
        return handle(.published(record))
    }

    // MARK: Known addresses

    /// - Parameter kept: the peers that the network calls without the book.
    func setValidators(
        _ ids: Set<PeerID>, at addresses: [PeerAddress], kept: Set<PeerID>
    ) -> [PeerBook.Effect] {
        state.withLock { state in
            state.validators = addresses
            state.needsPeers = ids.contains { $0.publicKey != identity.nodeKey }
        }
        let input = PeerBook.Input.neighbours(
            validators: Set(ids.map(\.publicKey)), kept: Set(kept.map(\.publicKey)))
        return handle(input) + listKnown()
    }

    private func lookUp(_ name: String) {
        DispatchQueue.global(qos: .utility).async { [self] in
            let addresses = HostNames.lookUp(name)
            if state.withLock({ $0.names.found(addresses, for: name, at: .now()) }) {
                logger.warning("Cannot resolve a host name.", metadata: ["name": "\(name)"])
            }
            // A new record would be told to the connected peers; they get it with the next packet.
            _ = listKnown()
        }
    }

    /// Tells the book what the settings and the chain name, as far as the names are looked up.
    private func listKnown() -> [PeerBook.Effect] {
        var own: [PeerAddress] = []
        if case .address(let address) = configuration.publication { own = [address] }
        let (published, refused) = state.withLock { state in
            state.names.keep((own + configuration.known + state.validators).map(\.host))
            let before = state.refused
            let input = PeerBook.Input.known(known(in: &state))
            var (effects, chance) = ([PeerBook.Effect](), SystemRandomNumberGenerator())
            // Under the same lock, so that an older list never replaces a newer one.
            state.book.handle(input, at: Self.now, using: &chance, into: &effects)
            return (
                own.flatMap { $0.endpoints(by: state.names) }, state.refused.subtracting(before)
            )
        }
        for address in refused {
            logger.warning(
                """
                Not dialing a validator at a private address. To allow it, add its range to \
                p2p.privateNetworks.
                """, metadata: ["address": "\(address)"])
        }
        return publish(Array(published.prefix(PeerRecord.endpointsMax)))
    }

    private func known(in state: inout State) -> [PeerBook.Known] {
        var known: [PeerBook.Known] = []
        (state.known, state.refused) = ([], [])
        let all = configuration.known.map { ($0, true) } + state.validators.map { ($0, false) }
        for (address, isOfOperator) in all {
            let endpoints = address.endpoints(by: state.names)
            let allowed = endpoints.filter {
                isOfOperator || configuration.allows($0.address, of: address)
            }
            if allowed.isEmpty, !endpoints.isEmpty { state.refused.insert(address) }
            for endpoint in allowed {
                state.known.insert(endpoint)
                // A founder's private address has to pass the book's rules too.
                let isTrusted = isOfOperator || !configuration.rules.allows(endpoint.address)
                known.append(
                    PeerBook.Known(endpoint, key: address.id?.publicKey, isTrusted: isTrusted))
            }
        }
        return known
    }
}

extension PeerAddress {
    init(_ endpoint: IPEndpoint) {
        self.init(host: endpoint.address.text, port: Int(endpoint.port))
    }

    fileprivate func endpoints(by names: HostNames) -> [IPEndpoint] {
        names.addresses(of: host).map { IPEndpoint($0, port: UInt16(clamping: port)) }
    }
}
