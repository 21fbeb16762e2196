import Codec
import Cryptography

/// A node that answered, or took a call, at an address that its signed record names.
public struct ReachedPeer: CanonicalCodable, Hashable, Sendable {
    public let record: PeerRecord
    public let endpoint: IPEndpoint
    let group: AddressGroup
    let scope: AddressScope

    public init(_ record: PeerRecord, at endpoint: IPEndpoint) {
        self.record = record
        self.endpoint = endpoint
        group = AddressGroup(of: endpoint)
        scope = AddressScope(of: endpoint.address)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        let (record, endpoint): (PeerRecord, IPEndpoint) = try reader.read()
        self.init(record, at: endpoint)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(record, endpoint)
    }
}

/// The peers that a node calls, tells to others, and keeps for its next start.
public struct ReachedPeers: CanonicalCodable, Equatable, Sendable {
    static let countMax = 256
    static let inGroupMax = 4

    public private(set) var entries: [ReachedPeer] = []

    public init() {}

    public init(from reader: inout ByteReader) throws(DecodeError) {
        entries = try reader.readList(limit: Self.countMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeList(entries)
    }

    func entry(at endpoint: IPEndpoint) -> ReachedPeer? {
        entries.first { $0.endpoint == endpoint }
    }

    func entry(of key: PublicKey) -> ReachedPeer? {
        entries.first { $0.record.key == key }
    }

    func count(in group: AddressGroup) -> Int { entries.count { $0.group == group } }

    /// A key has one entry, and so has an endpoint.
    mutating func insert(_ peer: ReachedPeer, using chance: inout some RandomNumberGenerator) {
        let key = peer.record.key
        // A node whose clock went back has a lower sequence; at its own address it is believed.
        if let old = entry(of: key), old.record.sequence > peer.record.sequence,
            old.endpoint != peer.endpoint
        {
            return
        }
        entries.removeAll { $0.record.key == key || $0.endpoint == peer.endpoint }
        let rivals = entries.indices.filter { entries[$0].group == peer.group }
        if rivals.count >= Self.inGroupMax {
            // Those who have been there long are worth more than a crowd that comes now.
            guard chance.index(below: 10) == 0 else { return }
            entries.remove(at: rivals[chance.index(below: rivals.count)])
        }
        if entries.count == Self.countMax { chance.thin(&entries, by: \.group) }
        entries.append(peer)
    }

    mutating func remove(_ endpoint: IPEndpoint) {
        entries.removeAll { $0.endpoint == endpoint }
    }
}
