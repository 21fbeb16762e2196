import Cryptography
import Mutants

// The node asks, and learns from what it is told.
extension PeerBook {
    /// With fewer reached peers than this a node goes on looking, though it has its connections.
    static let reserveMin = 64
    static let connectionPauseMilliseconds: UInt64 = 30_000
    /// For a node that has no other way to hear of peers.
    static let deafPauseMilliseconds: UInt64 = 2_000

    /// Whether datagrams seem not to come through.
    var isDeaf: Bool { !hasDatagrams || unanswered >= Self.missesMax }

    mutating func expireQuestions(at now: UInt64, using chance: inout some RandomNumberGenerator) {
        for endpoint in questions.expire(at: now) {
            unanswered = min(unanswered + 1, Self.missesMax)
            if questions.isSilent(endpoint), let entry = heard.remove(endpoint) {
                silent.insert(entry, using: &chance)
            }
            // A connection says more than a datagram, which a firewall may have taken.
            let key = reached.entry(at: endpoint)?.record.key
            guard !connections.contains(where: { $0.remote == endpoint || $0.key == key }),
                let lost = noteMiss(of: endpoint)
            else { continue }
            let entry = HeardPeers.Entry(
                key: lost.record.key, endpoint: endpoint, group: lost.group, source: lost.group)
            silent.insert(entry, using: &chance)
        }
    }

    /// - Returns: the reached peer that is forgotten for it.
    @discardableResult
    mutating func noteMiss(of endpoint: IPEndpoint) -> ReachedPeer? {
        guard let peer = reached.entry(at: endpoint) else { return nil }
        misses[endpoint, default: 0] += 1
        let isLost = misses[endpoint] == Self.missesMax
        if isLost { reached.remove(endpoint) }
        misses = misses.filter { reached.entry(at: $0.key) != nil }
        return isLost ? peer : nil
    }

    mutating func search(
        at now: UInt64, using chance: inout some RandomNumberGenerator, into effects: inout [Effect]
    ) {
        let count = connectionCount(withPendingCalls: false)
        let isWanting = count < configuration.connections
        // A validator among many has all that it needs, and only answers.
        let isAmongMany =
            validators.contains(configuration.key)
            && connections.count { validators.contains($0.key) } >= configuration.connections
        guard configuration.connections > 0, !isAmongMany else { return }
        let need: SearchPace.Need =
            isWanting ? .connections : reached.entries.count < Self.reserveMin ? .reserve : .nothing
        guard pace.takeTurn(for: need, at: now) else { return }
        if isWanting || isDeaf, let index = nextConnectionToAsk(at: now) {
            ask(connection: index, at: now, using: &chance, into: &effects)
        }
        guard hasDatagrams, let endpoint = nextToAsk(using: &chance) else { return }
        ask(endpoint, byteCount: PeerPacket.bytesMax, at: now, using: &chance, into: &effects)
        guard isWanting, let lead = drawHeard(ofNewNetwork: true, using: &chance) else { return }
        ask(lead, byteCount: PeerPacket.bytesMax, at: now, using: &chance, into: &effects)
    }

    /// The one that was asked longest ago, if that is long enough.
    private func nextConnectionToAsk(at now: UInt64) -> Int? {
        let pause = isDeaf ? Self.deafPauseMilliseconds : Self.connectionPauseMilliseconds
        return connections.indices.filter { connections[$0].askedAt + pause <= now }
            .min { connections[$0].askedAt < connections[$1].askedAt }
    }

    /// One time in eight a known address, so that the parts of a divided network meet again.
    private func nextToAsk(using chance: inout some RandomNumberGenerator) -> IPEndpoint? {
        let turn = chance.index(below: 16)
        if turn < 2, let endpoint = drawKnown(using: &chance) { return endpoint }
        if turn % 2 == 0, let endpoint = drawHeard(using: &chance) { return endpoint }
        return drawReached(using: &chance) ?? drawHeard(using: &chance) ?? drawKnown(using: &chance)
    }

    private func drawKnown(using chance: inout some RandomNumberGenerator) -> IPEndpoint? {
        let ready = known.filter { known in
            !questions.isOpen(to: known.endpoint) && !seen.contains(known.endpoint)
                && (known.isTrusted
                    || configuration.rules.allows(known.endpoint)
                        && !questions.isSilent(known.endpoint))
        }
        return chance.draw(1, of: ready.map(\.endpoint), by: AddressGroup.init).first
    }

    /// - Parameter ofNewNetwork: only one that could give the node another connection.
    private func drawHeard(
        ofNewNetwork: Bool = false, using chance: inout some RandomNumberGenerator
    ) -> IPEndpoint? {
        // A deaf node calls them instead: its questions would only make it forget them.
        guard !isDeaf else { return nil }
        let ready = heard.entries.filter {
            !questions.isOpen(to: $0.endpoint)
                && (!ofNewNetwork || reached.count(in: $0.group) == 0)
        }
        return chance.draw(1, of: ready, by: \.source).first?.endpoint
    }

    private func drawReached(using chance: inout some RandomNumberGenerator) -> IPEndpoint? {
        let ready = reached.entries.filter { !questions.isOpen(to: $0.endpoint) }
        return chance.draw(1, of: ready, by: \.group).first?.endpoint
    }

    mutating func ask(
        _ endpoint: IPEndpoint, byteCount: Int, at now: UInt64,
        using chance: inout some RandomNumberGenerator, into effects: inout [Effect]
    ) {
        let nonce: UInt64 = chance.next()
        questions.ask(endpoint, nonce: nonce, at: now)
        let bytes = PeerPacket.question(
            chain: configuration.chain, nonce: nonce, sender: own, byteCount: byteCount)
        effects.append(.datagram(bytes, to: endpoint))
    }

    mutating func ask(
        connection index: Int, at now: UInt64, using chance: inout some RandomNumberGenerator,
        into effects: inout [Effect]
    ) {
        let nonce: UInt64 = chance.next()
        connections[index].nonce = nonce
        connections[index].askedAt = now
        let bytes = PeerPacket.question(
            chain: configuration.chain, nonce: nonce, sender: own, byteCount: 0)
        effects.append(.message(bytes, to: connections[index].key))
    }

    // MARK: Learning

    /// Takes one address of a record into the heard ones.
    ///
    /// - Parameter isProven: whether the teller is where it seems to be. The senders of questions
    ///   may be forged, so together they name no more than one network may.
    mutating func hear(
        _ record: PeerRecord, from teller: IPEndpoint, isProven: Bool = true,
        using chance: inout some RandomNumberGenerator
    ) {
        guard record.key != configuration.key else { return }
        if let old = reached.entry(of: record.key), old.record.sequence >= record.sequence {
            return
        }
        // What is this machine to a node far away is another machine here.
        let scope = AddressScope(of: teller.address)
        let endpoints = record.endpoints.filter {
            configuration.rules.allows($0) && !questions.isSilent($0) && !seen.contains($0)
                && (scope == .machine || !$0.address.isLoopback)
        }
        guard !endpoints.isEmpty else { return }
        let endpoint = endpoints[chance.index(below: endpoints.count)]
        if Mutant.isActive(.believesHearsay) {
            reached.insert(ReachedPeer(record, at: endpoint), using: &chance)
        }
        let entry = HeardPeers.Entry(
            key: record.key, endpoint: endpoint, group: AddressGroup(of: endpoint),
            source: AddressGroup(of: isProven ? teller : IPEndpoint(.unknown, port: 0)))
        heard.insert(entry, using: &chance)
    }

    /// Takes note of who has answered at an address that this node chose.
    mutating func reach(
        _ record: PeerRecord?, at endpoint: IPEndpoint, now: UInt64,
        using chance: inout some RandomNumberGenerator
    ) {
        heard.remove(endpoint)
        silent.remove(endpoint)
        misses[endpoint] = nil
        guard record != reached.entry(at: endpoint)?.record else { return }
        guard let record, record.key != configuration.key, record.endpoints.contains(endpoint),
            configuration.rules.allows(endpoint),
            record.isSigned(for: configuration.chain) || Mutant.isActive(.trustsRecords)
        else {
            reached.remove(endpoint)
            return
        }
        let peer = ReachedPeer(record, at: endpoint)
        let wasNew = reached.count(in: peer.group) == 0
        // It is back, and the calls that failed while it was away say nothing any more.
        if reached.entry(at: endpoint) == nil { calls.endRest(ofAbsent: endpoint) }
        reached.insert(peer, using: &chance)
        nextCallAt = min(nextCallAt, now)
        guard wasNew, reached.count(in: peer.group) > 0 else { return }
        newGroupAt = now
        pace.beginAnew(at: now)
    }

    // MARK: The own address

    /// One peer's word is enough: a liar can only choose among the node's own interfaces.
    mutating func noteSeen(_ address: IPAddress, into effects: inout [Effect]) {
        guard !interfaces.isEmpty else { return }
        guard let endpoint = interfaces.first(where: { $0.address == address }) else {
            guard !isTranslated, seen.isEmpty, configuration.rules.allows(address) else { return }
            isTranslated = true
            effects.append(.translated(address))
            return
        }
        guard !seen.contains(endpoint), seen.count < PeerRecord.endpointsMax,
            configuration.rules.allows(endpoint)
        else { return }
        seen.append(endpoint)
        effects.append(.publish(seen))
    }

    /// A question carries the record, so the node asks all to whom it is connected once more.
    mutating func publish(
        _ record: PeerRecord, at now: UInt64, using chance: inout some RandomNumberGenerator,
        into effects: inout [Effect]
    ) {
        guard own.map({ $0.sequence < record.sequence }) ?? true else { return }
        own = record
        pace.beginAnew(at: now)
        for index in connections.indices {
            ask(connection: index, at: now, using: &chance, into: &effects)
        }
    }
}
