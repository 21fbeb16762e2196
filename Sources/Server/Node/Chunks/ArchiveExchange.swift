import Consensus
import Cryptography
import Host
import Logging
import Networking
import Storage

/// Connects `ArchiveSync` to the chunk desk's peers and clock.
struct ArchiveExchange {
    private static let tickMilliseconds: UInt64 = 200

    let archive: GovernanceArchive<NodeTables>
    var isActive = false
    private let parts: AccessParts
    private var sync: ArchiveSync<NodeTables>
    private var nextTick = Instant.zero
    private var reviewedChangeCount = 0

    init(_ parts: AccessParts, _ settings: DiskSettings) {
        self.parts = parts
        archive = GovernanceArchive(parts.blocks)
        sync = ArchiveSync(
            archive, budget: settings.archiveBudget.bytes,
            keepsAllMotions: settings.retention == .archive)
    }

    mutating func handle(_ input: SnapshotSync<SystemFiles>.Input, at now: Instant) {
        switch input {
        case .connected(let peer): sync.connect(peer, at: now)
        case .disconnected(let peer): sync.disconnect(peer)
        case .message(.archivePage(let page), let peer):
            guard !sync.receive(page, from: peer, at: now) else { return }
            parts.machinery.logger.warning(
                "A peer sent an invalid part of the governance archive; trying other peers.",
                metadata: ["peer": "\(PeerID(peer).short)"])
        case .message, .tick: return
        }
    }

    mutating func request(at now: Instant) -> (request: ArchiveRequest, peer: PublicKey)? {
        if reviewedChangeCount != sync.changeCount {
            reviewedChangeCount = sync.changeCount
            parts.documents.shelf.invalidate()
        }
        guard isActive, now >= nextTick else { return nil }
        nextTick = now.advanced(byMilliseconds: Self.tickMilliseconds)
        let (state, network) = (parts.view.current.snapshot.forOthers(), parts.network)
        let request = sync.tick(at: now, over: state) { network.isReserved(PeerID($0)) }
        // Consensus needs the disk more. An unsent request times out and is repeated later.
        return request != nil && (try? DataFolder.checkRoom(at: parts.dataPath)) != nil
            ? request : nil
    }
}
