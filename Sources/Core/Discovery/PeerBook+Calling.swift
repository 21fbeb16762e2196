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

        static func rumoured(_ entry: HeardPeers.Entry) -> Candidate {
            Candidate(
                endpoint: entry.endpoint, group: entry.group, key: entry.key, isCertain: false)
        }
    }

    /// After so long without a new network a second connection to one is better than none.
    static let secondCallMilliseconds: UInt64 = 60_000
    /// Up to so many validators are called whatever networks they are in.
    static let validatorsMin = 4
    /// Most of the silent are dead, and a call to such a one holds its place for three seconds.
    static let silentCallMilliseconds: UInt64 = 1_000
    static let reviewMilliseconds: UInt64 = 10_000
    static let standstillMilliseconds: UInt64 = 60_000
    static let knownRestMillisecondsMax: UInt64 = 30_000
    /// For a deaf node whose only way in is a known address that is there, and full.
    static let knockMillisecondsMax: UInt64 = 4_000

    /// The node's own calls, and the validators to which it is connected in another way.
    func connectionCount(withPendingCalls: Bool) -> Int {
        let others = connections.count { connection in
            validators.contains(connection.key) && !calls.all.contains { $0.key == connection.key }
        }
        return others + calls.all.count { withPendingCalls || $0.connectedAt != nil }
    }

    /// Those that are connected or being called.
    private var validatorCount: Int {
        Set(connections.map(\.key) + calls.all.compactMap(\.key)).count(where: validators.contains)
    }

    private func isValidator(_ key: PublicKey?) -> Bool { key.map(validators.contains) ?? false }

    mutating func call(
        at now: UInt64, using chance: inout some RandomNumberGenerator, into effects: inout [Effect]
    ) {
        guard nextCallAt <= now else { return }
        nextCallAt = now + 250
        while calls.mayBegin(at: now),
            connectionCount(withPendingCalls: true) < configuration.connections,
            let next = nextToCall(at: now, using: &chance) ?? takeSilent(at: now, using: &chance)
        {
            calls.begin(next.endpoint, key: next.key, at: now)
            effects.append(.call(next.endpoint, key: next.isCertain ? next.key : nil))
        }
    }

    private func nextToCall(
        at now: UInt64, using chance: inout some RandomNumberGenerator
    ) -> Candidate? {
        let free = candidates(at: now)
        // Where all nodes share a network, peers without a seat would else take every place.
        let lacksValidators = validatorCount < Self.validatorsMin
        let first = free.filter { candidate in
            calls.count(in: candidate.group) == 0
                || lacksValidators && candidate.isCertain && isValidator(candidate.key)
        }
        if let drawn = chance.draw(1, of: first, by: \.group).first { return drawn }
        guard newGroupAt + Self.secondCallMilliseconds <= now, calls.hasRoomForSecond else {
            return nil
        }
        return chance.draw(1, of: free.filter { calls.count(in: $0.group) == 1 }, by: \.group).first
    }

    /// Where nobody else is left to call, one of those whose answers may only have been lost.
    private mutating func takeSilent(
        at now: UInt64, using chance: inout some RandomNumberGenerator
    ) -> Candidate? {
        guard nextSilentCallAt <= now else { return nil }
        nextSilentCallAt = now + Self.silentCallMilliseconds
        let free = silent.entries.filter {
            calls.count(in: $0.group) == 0 && isFree(.rumoured($0), at: now)
        }
        guard let entry = chance.draw(1, of: free, by: \.source).first else { return nil }
        silent.remove(entry.endpoint)
        return .rumoured(entry)
    }

    private func candidates(at now: UInt64) -> [Candidate] {
        let free = proven.filter { isFree($0, at: now) }
        guard isDeaf, !free.contains(where: { calls.count(in: $0.group) == 0 }) else { return free }
        // Where datagrams do not come through, a call is the only way to reach anybody.
        return free + heard.entries.map(Candidate.rumoured).filter { isFree($0, at: now) }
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
        var restMax = isKnown ? Self.knownRestMillisecondsMax : Calls.restMillisecondsMax
        if isKnown, isDeaf, key != nil, !connections.contains(where: \.isOutbound) {
            restMax = Self.knockMillisecondsMax
        }
        if calls.end(endpoint, key: key, restMax: restMax, at: now) { pace.beginAnew(at: now) }
        guard key == nil else { return }
        // Nobody was there.
        heard.remove(endpoint)
        if isDeaf { noteMiss(of: endpoint) }
    }

    /// A node that can begin no more connections gives one up for two reasons.
    ///
    /// No block has come for a minute: then it may be in the lesser part of a network that was
    /// divided. Or the connection is a second one to a network, and another network can be had.
    mutating func review(
        at now: UInt64, using chance: inout some RandomNumberGenerator, into effects: inout [Effect]
    ) {
        guard reviewedAt + Self.reviewMilliseconds <= now else { return }
        reviewedAt = now
        let isFull = connectionCount(withPendingCalls: false) >= configuration.connections
        var spare = calls.all.filter { $0.connectedAt != nil && !isValidator($0.key) }
        if progressAt + Self.standstillMilliseconds <= now {
            progressAt = now
            guard isFull || candidates(at: now).contains(where: { calls.count(in: $0.group) > 0 })
            else { return }
        } else {
            spare.removeAll { calls.count(in: $0.group) < 2 }
            guard isFull, !spare.isEmpty,
                candidates(at: now).contains(where: { calls.count(in: $0.group) == 0 })
            else { return }
        }
        guard let key = chance.draw(1, of: spare, by: \.group).first?.key else { return }
        effects.append(.hangUp(key))
    }
}
