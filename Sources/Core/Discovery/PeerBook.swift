import Cryptography

/// Whom a node knows of, whom it asks for more, and whom it calls (<doc:Discovery>).
///
/// A flat book with random answers: nobody looks for one certain node, so there is no routing
/// table. Packets, connections and ticks go in, packets and calls come out. It has no clock, no
/// chance and no socket, and knows nothing of the chain but its hash, its validators' keys and
/// whether it moves.
///
/// Invariants:
/// - What a question causes has no more bytes than the question.
/// - Nothing goes to an address that the rules refuse, unless the operator named it.
/// - Only peers that were reached are told to others, with their signatures checked.
/// - Every list has a limit, and a limit for each network.
public struct PeerBook: Sendable {
    public struct Configuration: Sendable {
        public static let connectionsDefault = 12
        public static let placesDefault = 40

        public var key: PublicKey
        /// The genesis hash.
        public var chain: Digest
        public var rules: AddressRules
        /// How many connections the node begins; each connected validator counts as one.
        public var connections = connectionsDefault
        /// How many strangers that call the node may stay. Further ones are guests.
        public var places = placesDefault

        public init(key: PublicKey, chain: Digest, rules: AddressRules) {
            self.key = key
            self.chain = chain
            self.rules = rules
        }
    }

    /// An address that is never forgotten.
    public struct Known: Hashable, Sendable {
        public let endpoint: IPEndpoint
        public let key: PublicKey?
        /// Whether the operator named it. The rules hold for all others.
        public let isTrusted: Bool

        public init(_ endpoint: IPEndpoint, key: PublicKey? = nil, isTrusted: Bool) {
            self.endpoint = endpoint
            self.key = key
            self.isTrusted = isTrusted
        }
    }

    public enum Input: Sendable {
        /// Four times a second or more often.
        case tick
        /// Where the node listens on its own interfaces. It publishes those that others see.
        case listening([IPEndpoint], hasDatagrams: Bool)
        /// What the last run has reached.
        case remembered(ReachedPeers)
        case known([Known])
        /// - Parameter kept: the peers to which the node keeps a connection without the book.
        case neighbours(validators: Set<PublicKey>, kept: Set<PublicKey>)
        /// The node's own record from now on.
        case published(PeerRecord)
        /// The node's own line was at fault and is back, so nobody needs a rest.
        case lineRestored
        /// The node has a new final block.
        case progressed
        case datagram([UInt8], from: IPEndpoint)
        /// On a connection.
        case message([UInt8], from: PublicKey)
        /// Any connection, whoever began it.
        case connected(PublicKey, remote: IPEndpoint, isOutbound: Bool)
        case disconnected(PublicKey)
        /// Once for each `Effect.call`: it failed, or its connection has ended.
        case callEnded(IPEndpoint, key: PublicKey?)
    }

    public enum Effect: Equatable, Sendable {
        case datagram([UInt8], to: IPEndpoint)
        case message([UInt8], to: PublicKey)
        /// - Parameter key: who has to be there; nil takes anybody.
        case call(IPEndpoint, key: PublicKey?)
        case hangUp(PublicKey)
        /// Sign a record of these endpoints, and hand it in as `Input.published`.
        case publish([IPEndpoint])
        /// Others see an address that no interface has. It is said once.
        case translated(IPAddress)
    }

    struct Connection {
        let key: PublicKey
        let remote: IPEndpoint
        let isOutbound: Bool
        var askedAt: UInt64
        /// Of the open question.
        var nonce: UInt64?
        var stay = Stay.lasting
    }

    let configuration: Configuration
    var hasDatagrams = false
    var interfaces: [IPEndpoint] = []
    var own: PeerRecord?
    /// The interfaces that others have seen.
    var seen: [IPEndpoint] = []
    var isTranslated = false

    var known: [Known] = []
    var heard = HeardPeers()
    /// Who let the questions pass. Each may get one call, since datagrams are lost and calls not.
    var silent = HeardPeers()
    public internal(set) var reached = ReachedPeers()
    /// How many questions in a row each reached peer has let pass.
    var misses: [IPEndpoint: Int] = [:]
    var validators: Set<PublicKey> = []
    var kept: Set<PublicKey> = []

    var pace: SearchPace
    var questions = Questions()
    var budget = AnswerBudget()
    var askedBackAt: UInt64?
    /// How many questions have had no answer since the last datagram came. A node begins deaf.
    var unanswered = PeerBook.missesMax

    var connections: [Connection] = []
    var calls = Calls()
    var nextCallAt: UInt64 = 0
    var nextSilentCallAt: UInt64 = 0
    /// When a peer was last reached in a network that had none.
    var newGroupAt: UInt64
    /// When the chain last moved, or a connection was given up because it did not.
    var progressAt: UInt64
    var reviewedAt: UInt64

    static let missesMax = 3

    /// - Parameter now: milliseconds of a clock that never goes back, here and everywhere.
    public init(_ configuration: Configuration, at now: UInt64) {
        self.configuration = configuration
        pace = SearchPace(at: now)
        newGroupAt = now
        progressAt = now
        reviewedAt = now
    }

    public var heardCount: Int { heard.entries.count }

    /// Where a peer may be listening, the most reliable address first.
    public func endpoints(of key: PublicKey) -> [IPEndpoint] {
        (reached.entry(of: key).map { [$0.endpoint] } ?? [])
            + heard.entries.filter { $0.key == key }.suffix(2).map(\.endpoint)
    }

    public mutating func handle(
        _ input: Input, at now: UInt64, using chance: inout some RandomNumberGenerator,
        into effects: inout [Effect]
    ) {
        switch input {
        case .tick:
            expireQuestions(at: now, using: &chance)
            search(at: now, using: &chance, into: &effects)
            call(at: now, using: &chance, into: &effects)
            review(at: now, using: &chance, into: &effects)
            dismissGuests(at: now, into: &effects)
        case .listening(let interfaces, let hasDatagrams):
            self.interfaces = interfaces
            self.hasDatagrams = hasDatagrams
            seen.removeAll { !interfaces.contains($0) }
        case .remembered(let peers):
            for peer in peers.entries {
                reach(peer.record, at: peer.endpoint, now: now, using: &chance)
            }
        case .known(let all):
            known = all.filter {
                $0.key != configuration.key
                    && ($0.isTrusted || configuration.rules.allows($0.endpoint.address))
            }
            nextCallAt = now
        case .neighbours(let validators, let kept):
            self.validators = validators
            self.kept = kept
        case .published(let record):
            publish(record, at: now, using: &chance, into: &effects)
        case .lineRestored:
            calls.endRests()
            pace.beginAnew(at: now)
        case .progressed:
            progressAt = now
        case .datagram(let bytes, let sender):
            receive(bytes, from: sender, at: now, using: &chance, into: &effects)
        case .message(let bytes, let key):
            receive(bytes, from: key, at: now, using: &chance, into: &effects)
        case .connected(let key, let remote, let isOutbound):
            connections.append(
                Connection(
                    key: key, remote: remote, isOutbound: isOutbound, askedAt: now,
                    stay: isOutbound ? .lasting : stay(ofCaller: key, at: now)))
            if isOutbound { calls.connect(remote, to: key, at: now) }
            ask(connection: connections.count - 1, at: now, using: &chance, into: &effects)
        case .disconnected(let key):
            connections.removeAll { $0.key == key }
            if validators.contains(key) { pace.beginAnew(at: now) }
        case .callEnded(let endpoint, let key):
            endCall(to: endpoint, key: key, at: now)
        }
    }
}
