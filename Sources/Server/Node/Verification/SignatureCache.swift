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

    /// An answer for each. Threads that took the lock for every id would keep meeting there.
    func contains(each sought: [Digest]) -> [Bool] {
        ids.withLock { $0.contains(each: sought) }
    }

    func insert(contentsOf new: [Digest]) {
        ids.withLock { $0.insert(contentsOf: new) }
    }
}
