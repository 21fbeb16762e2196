import Chain
import Consensus

/// What keeps a validator from voting or proposing for now.
struct Restraint: Sendable {
    /// The chain's first moment, as long as it is ahead.
    var beginsAt: Timestamp?
    /// Nil until the node first holds a seat.
    var watch: StartupWatch?
    /// Whether somebody else was heard to vote with this validator's key.
    private(set) var isKeyInUse = false
    /// Until then, or the next block, nothing is proposed.
    private var proposesFrom = Instant.zero

    mutating func hearOwnKey() { isKeyInUse = true }

    mutating func proposeNothing(until time: Instant) { proposesFrom = time }
    mutating func blockCame() { proposesFrom = .zero }
    func allowsProposal(at now: Instant) -> Bool { now >= proposesFrom }
}
