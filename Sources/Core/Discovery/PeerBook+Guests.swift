import Cryptography

// A node whose places are taken still tells a caller of others, and then hangs up: for a node
// without datagrams that is the only way past a known address that is full.
extension PeerBook {
    enum Stay: Equatable {
        case lasting
        /// Until it has its answer, at most. Next: `lasting`, `dismissed`.
        case guest(until: UInt64)
        case dismissed
    }

    /// A node asks as soon as it is connected, so this is the time for one way.
    static let guestMilliseconds: UInt64 = 1_000

    func stay(ofCaller key: PublicKey, at now: UInt64) -> Stay {
        hasPlace(for: key) ? .lasting : .guest(until: now + Self.guestMilliseconds)
    }

    private func hasPlace(for key: PublicKey) -> Bool {
        let taken = connections.count {
            !$0.isOutbound && $0.stay == .lasting && isStranger($0.key)
        }
        return taken < configuration.places || !isStranger(key)
    }

    private func isStranger(_ key: PublicKey) -> Bool {
        !validators.contains(key) && !kept.contains(key)
    }

    mutating func dismissGuests(at now: UInt64, into effects: inout [Effect]) {
        for index in connections.indices {
            guard case .guest(let until) = connections[index].stay, until <= now else { continue }
            endVisit(index, into: &effects)
        }
    }

    /// A guest goes, unless a place has become free meanwhile.
    mutating func endVisit(_ index: Int, into effects: inout [Effect]) {
        guard case .guest = connections[index].stay else { return }
        let key = connections[index].key
        let stays = hasPlace(for: key)
        connections[index].stay = stays ? .lasting : .dismissed
        if !stays { effects.append(.hangUp(key)) }
    }
}
