import Mutants

/// The questions in datagrams that have no answer.
///
/// They are kept apart from the lists of peers, so that an address which is dropped from a list and
/// named again, with whatever key, is not asked more often for that.
struct Questions: Sendable {
    private struct Question {
        let endpoint: IPEndpoint
        let nonce: UInt64
        let askedAt: UInt64
    }

    static let patienceMilliseconds: UInt64 = 2_000
    /// With five minutes the survivors of a large outage took up to six minutes to find each other.
    static let memoryMilliseconds: UInt64 = 60_000

    private var open: [Question] = []
    private var missed: [Question] = []

    func isOpen(to endpoint: IPEndpoint) -> Bool { open.contains { $0.endpoint == endpoint } }

    /// Whether it has let two questions of the last minute pass.
    func isSilent(_ endpoint: IPEndpoint) -> Bool {
        missed.count { $0.endpoint == endpoint } >= 2 && !Mutant.isActive(.keepsSilentPeers)
    }

    mutating func ask(_ endpoint: IPEndpoint, nonce: UInt64, at now: UInt64) {
        open.append(Question(endpoint: endpoint, nonce: nonce, askedAt: now))
    }

    /// Whether an answer is one to an open question, which it then closes.
    mutating func close(_ nonce: UInt64, from endpoint: IPEndpoint, at now: UInt64) -> Bool {
        guard let index = open.firstIndex(where: { $0.endpoint == endpoint && $0.nonce == nonce }),
            now <= open[index].askedAt + Self.patienceMilliseconds
        else { return false }
        open.remove(at: index)
        forgive(endpoint)
        return true
    }

    mutating func forgive(_ endpoint: IPEndpoint) {
        missed.removeAll { $0.endpoint == endpoint }
    }

    /// - Returns: who has just let the time for an answer pass.
    mutating func expire(at now: UInt64) -> [IPEndpoint] {
        missed.removeFirst(missed.prefix { $0.askedAt + Self.memoryMilliseconds < now }.count)
        let late = open.prefix { $0.askedAt + Self.patienceMilliseconds < now }
        missed += late
        open.removeFirst(late.count)
        return late.map(\.endpoint)
    }
}
