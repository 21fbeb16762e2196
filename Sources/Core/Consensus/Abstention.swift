import Chain

/// What keeps a node from voting because its own record of votes may lack some
/// (<doc:VoteDurability#Write-ordering>).
struct Abstention: Hashable, Sendable {
    /// Until then this node only listens whether somebody else votes with its key.
    private(set) var watchEnd: Instant?
    /// Somebody does, or the signer is gone: no votes until the next start.
    private(set) var isStopped = false
    /// Up to here the own votes are not all known.
    private(set) var unknownThrough = View.zero

    var isInForce: Bool { watchEnd != nil || isStopped }

    mutating func forget(through view: View) {
        unknownThrough = view
    }

    mutating func watch(until end: Instant) {
        watchEnd = end
    }

    mutating func endWatch() {
        watchEnd = nil
    }

    mutating func stop() {
        isStopped = true
    }
}
