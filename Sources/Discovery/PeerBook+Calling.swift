import Cryptography

// The connections that the node begins.
extension PeerBook {
    private struct Candidate {
        let endpoint: IPEndpoint
        let group: AddressGroup
        /// Who is said to be there.
        let key: PublicKey?
        /// Whether a call fails that meets somebody else.
        let isCertain: Bool
    }

    /// After so long without a new network a second connection to one is better than none.
    static let secondCallMilliseconds: UInt64 = 60_000
    static let reviewMilliseconds: UInt64 = 10_000
    static let standstillMilliseconds: UInt64 = 60_000
    static let knownRestMillisecondsMax: UInt64 = 30_000

    /// The node's own calls, and the validators to which it is connected in another way.
    func connectionCount(withPendingCalls: Bool) -> Int {
        let others = connections.count { connection in
            validators.contains(connection.key) && !calls.all.contains { $0.key == connection.key }
        }
        return others + calls.all.count { withPendingCalls || $0.connectedAt != nil }
    }

    mutating func call(
        at now: UInt64, using chance: inout some RandomNumberGenerator, into effects: inout [Effect]
    ) {
        guard nextCallAt <= now else { return }
        nextCallAt = now + 250
        while calls.mayBegin(at: now),
            connectionCount(withPendingCalls: true) < configuration.connections,
            let next = nextToCall(at: now, using: &chance)
        {
            calls.begin(next.endpoint, key: next.key, at: now)
            effects.append(.call(next.endpoint, key: next.isCertain ? next.key : nil))
        }
    }

    private func nextToCall(
        at now: UInt64, using chance: inout some RandomNumberGenerator
    ) -> Candidate? {
        let free = candidates(at: now)
        let first = free.filter { calls.count(in: $0.group) == 0 }
        if let drawn = chance.draw(1, of: first, by: \.group).first { return drawn }
        guard newGroupAt + Self.secondCallMilliseconds <= now, calls.hasRoomForSecond else {
            return nil
        }
        return chance.draw(1, of: free.filter { calls.count(in: $0.group) == 1 }, by: \.group).first
    }

    private func candidates(at now: UInt64) -> [Candidate] {
        let free = proven.filter { isFree($0, at: now) }
        guard isDeaf, !free.contains(where: { calls.count(in: $0.group) == 0 }) else { return free }
        // Where datagrams do not come through, a call is the only way to reach anybody.
        return free
            + heard.entries.map {
                Candidate(endpoint: $0.endpoint, group: $0.group, key: $0.key, isCertain: false)
            }.filter { isFree($0, at: now) }
    }

    /// The reached peers, and the known addresses that are not among them.
    private var proven: [Candidate] {
        reached.entries.map {
            Candidate(endpoint: $0.endpoint, group: $0.group, key: $0.record.key, isCertain: true)
        }
            + known.filter { reached.entry(at: $0.endpoint) == nil }.map {
                Candidate(
                    endpoint: $0.endpoint, group: AddressGroup(of: $0.endpoint),
                    key: $0.key ?? calls.lastKey(at: $0.endpoint), isCertain: $0.key != nil)
            }
    }

    private func isFree(_ candidate: Candidate, at now: UInt64) -> Bool {
        if let key = candidate.key {
            guard !connections.contains(where: { $0.key == key }),
                !calls.all.contains(where: { $0.key == key }), key != configuration.key,
                !kept.contains(key)
            else { return false }
        }
        return calls.isFree(candidate.endpoint, at: now)
    }

    mutating func endCall(to endpoint: IPEndpoint, key: PublicKey?, at now: UInt64) {
        let isKnown = known.contains { $0.endpoint == endpoint }
        let restMax = isKnown ? Self.knownRestMillisecondsMax : Calls.restMillisecondsMax
        if calls.end(endpoint, key: key, restMax: restMax, at: now) { pace.beginAnew(at: now) }
        guard key == nil else { return }
        // Nobody was there.
        heard.remove(endpoint)
        if isDeaf { noteMiss(of: endpoint) }
    }

    /// A node that has all its connections gives one up for two reasons.
    ///
    /// It is a second one to a network, and a peer in another network can be had. Or no block has
    /// come for a minute: then the node may be in the lesser part of a network that was divided.
    mutating func review(
        at now: UInt64, using chance: inout some RandomNumberGenerator, into effects: inout [Effect]
    ) {
        guard reviewedAt + Self.reviewMilliseconds <= now else { return }
        reviewedAt = now
        guard connectionCount(withPendingCalls: false) >= configuration.connections else { return }
        var spare = calls.all.filter { call in
            call.connectedAt != nil && call.key.map { !validators.contains($0) } == true
        }
        if progressAt + Self.standstillMilliseconds <= now {
            progressAt = now
        } else {
            spare.removeAll { calls.count(in: $0.group) < 2 }
            guard !spare.isEmpty,
                candidates(at: now).contains(where: { calls.count(in: $0.group) == 0 })
            else { return }
        }
        guard let key = chance.draw(1, of: spare, by: \.group).first?.key else { return }
        effects.append(.hangUp(key))
    }
}
