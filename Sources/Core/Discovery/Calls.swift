import Cryptography
import Mutants

/// The connections that a node begins by its own choice, and who has disappointed it.
struct Calls: Sendable {
    struct Call: Sendable {
        let endpoint: IPEndpoint
        let group: AddressGroup
        var key: PublicKey?
        var connectedAt: UInt64?
    }

    private struct Rest {
        var failures: Int
        var until: UInt64
        /// Who was there, where nobody had said it.
        var key: PublicKey?
        /// Whether nobody took the last call.
        var wasAbsent: Bool
    }

    static let perSecondMax = 4
    /// How many networks may have a second connection.
    static let secondsMax = 4
    /// A connection that lasts less is as good as none.
    static let settledMilliseconds: UInt64 = 10_000
    static let restMillisecondsMax: UInt64 = 600_000

    private(set) var all: [Call] = []
    private var rests: [IPEndpoint: Rest] = [:]
    /// When the last calls began.
    private var recent: [UInt64] = []

    func mayBegin(at now: UInt64) -> Bool {
        recent.count < Self.perSecondMax || recent[0] + 1_000 <= now
    }

    /// Whether it is not being called, and has had its rest.
    func isFree(_ endpoint: IPEndpoint, at now: UInt64) -> Bool {
        !all.contains { $0.endpoint == endpoint } && rests[endpoint]?.until ?? 0 <= now
    }

    func lastKey(at endpoint: IPEndpoint) -> PublicKey? { rests[endpoint]?.key }

    func count(in group: AddressGroup) -> Int {
        Mutant.isActive(.callsOneNetwork) ? 0 : all.count { $0.group == group }
    }

    var hasRoomForSecond: Bool { all.count - Set(all.map(\.group)).count < Self.secondsMax }

    mutating func begin(_ endpoint: IPEndpoint, key: PublicKey?, at now: UInt64) {
        all.append(Call(endpoint: endpoint, group: AddressGroup(of: endpoint), key: key))
        recent = recent.suffix(Self.perSecondMax - 1) + [now]
    }

    mutating func connect(_ endpoint: IPEndpoint, to key: PublicKey, at now: UInt64) {
        guard let index = all.firstIndex(where: { $0.endpoint == endpoint }) else { return }
        all[index].key = key
        all[index].connectedAt = now
    }

    mutating func endRest(ofAbsent endpoint: IPEndpoint) {
        if rests[endpoint]?.wasAbsent == true { rests[endpoint] = nil }
    }

    mutating func endRests() {
        rests = [:]
    }

    /// The first rest is short, so that nodes that start together find each other at once. The next
    /// has a second, and each further one twice as much.
    ///
    /// - Returns: whether a connection that had settled is lost.
    mutating func end(
        _ endpoint: IPEndpoint, key: PublicKey?, restMax: UInt64, at now: UInt64
    ) -> Bool {
        guard let index = all.firstIndex(where: { $0.endpoint == endpoint }) else { return false }
        let call = all.remove(at: index)
        let hadSettled = call.connectedAt.map { $0 + Self.settledMilliseconds <= now } ?? false
        let failures = hadSettled ? 0 : min(20, (rests[endpoint]?.failures ?? -1) + 1)
        let rest: UInt64 = failures == 0 ? 200 : min(500 << failures, restMax)
        // The order of the dictionary does not matter for what stays.
        rests = rests.filter { $0.value.until + Self.restMillisecondsMax > now }
        rests[endpoint] = Rest(
            failures: failures, until: now + rest, key: key ?? call.key, wasAbsent: key == nil)
        return hadSettled
    }
}
