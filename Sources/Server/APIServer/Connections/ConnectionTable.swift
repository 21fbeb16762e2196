import Discovery

/// Who is connected, and who goes when there is no room for one more.
///
/// A connection on which nothing was asked for longest is closed for a newcomer, as an idle one may
/// be at any time; one that is being answered never is. So neither connections that somebody holds
/// open nor a crowd of them keep others out.
struct ConnectionTable: Sendable {
    typealias ID = UInt64

    enum Verdict: Equatable {
        /// Another connection may have to be closed for it.
        case admitted(closing: ID?)
        case refused
    }

    private struct Entry {
        /// nil for one that counts as nobody's.
        let client: IPAddress?
        var openRequests = 0
        /// When it was last of use, by `turn`.
        var lastUse: UInt64
    }

    private let countMax: Int
    private let clientMax: Int
    private var entries: [ID: Entry] = [:]
    private var clients: [IPAddress: Int] = [:]
    private var turn: UInt64 = 0

    init(countMax: Int, clientMax: Int) {
        self.countMax = countMax
        self.clientMax = clientMax
    }

    var count: Int { entries.count }

    /// - Parameter client: nil for a trusted proxy, behind which there are many.
    mutating func admit(_ id: ID, of client: IPAddress?) -> Verdict {
        var closing: ID?
        let isClientFull = client.map { clients[$0, default: 0] >= clientMax } ?? false
        if isClientFull || entries.count >= countMax {
            closing = longestIdle { !isClientFull || $0.client == client }
            guard let closing else { return .refused }
            close(closing)
        }
        turn += 1
        entries[id] = Entry(client: client, lastUse: turn)
        if let client { clients[client, default: 0] += 1 }
        return .admitted(closing: closing)
    }

    /// - Complexity: O(connections), which only a newcomer that has no room costs.
    private func longestIdle(where isCandidate: (Entry) -> Bool) -> ID? {
        var found: (id: ID, lastUse: UInt64)?
        for (id, entry) in entries
        where entry.openRequests == 0 && entry.lastUse < found?.lastUse ?? .max
            && isCandidate(entry)
        {
            found = (id, entry.lastUse)
        }
        return found?.id
    }

    mutating func beginRequest(_ id: ID) {
        entries[id]?.openRequests += 1
    }

    mutating func endRequest(_ id: ID) {
        turn += 1
        guard let entry = entries[id], entry.openRequests > 0 else { return }
        entries[id]?.openRequests -= 1
        entries[id]?.lastUse = turn
    }

    /// Says nothing new of one that was closed for another.
    mutating func close(_ id: ID) {
        guard let entry = entries.removeValue(forKey: id), let client = entry.client else { return }
        let left = clients[client, default: 1] - 1
        clients[client] = left == 0 ? nil : left
    }
}
