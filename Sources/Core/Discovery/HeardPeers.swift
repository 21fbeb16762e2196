import Cryptography

/// Addresses that somebody named and that have not answered yet. Nothing of them is believed, so
/// no signature is checked here: a liar could as well sign with a key of its own.
struct HeardPeers: Sendable {
    struct Entry: Sendable {
        let key: PublicKey
        let endpoint: IPEndpoint
        let group: AddressGroup
        /// Of whoever named it.
        let source: AddressGroup
    }

    static let countMax = 1_024
    static let inGroupMax = 4
    static let fromGroupMax = 64

    private(set) var entries: [Entry] = []

    mutating func insert(_ entry: Entry, using chance: inout some RandomNumberGenerator) {
        guard !entries.contains(where: { $0.endpoint == entry.endpoint }) else { return }
        makeRoom(among: { $0.group == entry.group }, limit: Self.inGroupMax, using: &chance)
        makeRoom(among: { $0.source == entry.source }, limit: Self.fromGroupMax, using: &chance)
        if entries.count == Self.countMax { chance.thin(&entries, by: \.source) }
        entries.append(entry)
    }

    @discardableResult
    mutating func remove(_ endpoint: IPEndpoint) -> Entry? {
        entries.firstIndex { $0.endpoint == endpoint }.map { entries.remove(at: $0) }
    }

    private mutating func makeRoom(
        among isRival: (Entry) -> Bool, limit: Int, using chance: inout some RandomNumberGenerator
    ) {
        let rivals = entries.indices.filter { isRival(entries[$0]) }
        guard rivals.count >= limit else { return }
        entries.remove(at: rivals[chance.index(below: rivals.count)])
    }
}
