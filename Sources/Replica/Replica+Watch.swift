import Chain
import Consensus
import Cryptography

// Somebody else may vote with this node's key: an operator who starts a second host, or puts back
// an old copy of the signer's record. A validator therefore listens for a while before it votes,
// and as long as it runs it looks for votes under its key that its own record does not have. One is
// enough: it votes no more, before there are two votes that convict it
// (<doc:VoteDurability#Duplicate-key-detection>).
//
// Others' votes are not relayed, so that its own key shows in two places: among the signers of a
// certificate, and as the proposer of final blocks, in its turns.
extension Replica {
    /// The first epoch of a process begins, or a later one.
    mutating func watch(at now: Moment, into effects: inout [ReplicaEffect]) {
        let beginning = awaitBeginning(at: now, into: &effects)
        guard roster.own != nil else { return }
        guard !restraint.isKeyInUse else {
            step(.stopVoting, at: now, into: &effects)
            return
        }
        restraint.watch(from: now.monotonic, milliseconds: configuration.watchMilliseconds)
        let end = restraint.listens(atLeastUntil: beginning)
        guard now.monotonic < end else { return }
        step(.watch(until: end), at: now, into: &effects)
    }

    /// The chain's first moment lies ahead as long as nothing is final and this node's clock is
    /// before the genesis time; until then a validator listens as well, so that no block is older
    /// than its chain. Zero if that is over.
    private mutating func awaitBeginning(
        at now: Moment, into effects: inout [ReplicaEffect]
    ) -> Instant {
        guard finalized.height == .genesis, now.wall < finalized.timestamp else {
            restraint.beginsAt = nil
            return .zero
        }
        restraint.beginsAt = finalized.timestamp
        let wait = finalized.timestamp.value - now.wall.value
        // An operator may set the wall clock meanwhile, and the other one stands still while a
        // machine sleeps.
        let check = min(wait, Replica.beginningCheckMilliseconds)
        effects.append(.setTimer(.beginning, now.monotonic.advanced(byMilliseconds: check)))
        return now.monotonic.advanced(byMilliseconds: wait)
    }

    private static let beginningCheckMilliseconds: UInt64 = 60_000

    mutating func checkBeginning(at now: Moment, into effects: inout [ReplicaEffect]) {
        let beginning = awaitBeginning(at: now, into: &effects)
        guard tenure.engine.isWatching else { return }
        let end = max(now.monotonic, restraint.listens(atLeastUntil: beginning))
        step(.watch(until: end), at: now, into: &effects)
    }

    /// Looks for the own key among the signers of certificates that were checked.
    mutating func look(
        at certificates: [Verified<Certificate>], into effects: inout [ReplicaEffect]
    ) {
        guard configuration.watchMilliseconds != nil, let own = roster.own else { return }
        for certificate in certificates.map(\.value) where certificate.bitmap.contains(own) {
            look(at: certificate.statement, in: certificate.view, into: &effects)
        }
    }

    /// Looks for the own seat among the proposers of blocks that are final.
    mutating func look(at headers: [Header], into effects: inout [ReplicaEffect]) {
        guard configuration.watchMilliseconds != nil, let own = roster.own else { return }
        for header in headers where header.proposer == own && header.epoch == instance.epoch {
            let candidate = Candidate(parentView: header.parentView, blockHash: header.hash)
            look(at: .notarize(candidate), in: header.view, into: &effects)
        }
    }

    private mutating func look(
        at statement: Statement, in view: View, into effects: inout [ReplicaEffect]
    ) {
        guard !restraint.isKeyInUse, tenure.engine.isForeign(statement, in: view) else { return }
        restraint.hearOwnKey()
        followUps.append(.stopVoting)
        effects.append(.keyInUse(view))
    }
}
