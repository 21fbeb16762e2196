import Cryptography
import Synchronization

/// The transactions whose signatures this node has verified, by the hash of all their bytes, so
/// that each signature is verified once.
final class SignatureCache: Sendable {
    private let ids: Mutex<RecentDigests>

    /// Remembers the last `capacity` ids.
    init(capacity: Int = 131_072) {
        ids = Mutex(RecentDigests(capacity: capacity))
    }

    func contains(_ id: Digest) -> Bool {
        ids.withLock { $0.contains(id) }
    }

    func insert(_ id: Digest) {
        ids.withLock { $0.insert(id) }
    }
}
