import Chain
import Consensus
import Cryptography

// Somebody else may vote with this node's key: an operator who starts a second host, or puts back
// an old copy of the signer's record. A validator therefore listens for a while before it votes,
// and as long as it runs it looks for votes under its key that its own record does not have. One is
// enough: it stops voting (<doc:VoteDurability#Duplicate-key-detection>).
//
// Votes are not relayed, so the key appears in three places, none of them complete: certificates,
// the proposers of finalized blocks, and the participation that those blocks record.
extension Replica {
    /// The first epoch of a process begins, or a later one.
    mutating func watch(at now: Moment, into effects: inout [ReplicaEffect]) {
        if roster.own != nil, restraint.isKeyInUse {
            step(.stopVoting, at: now, into: &effects)
        } else if roster.own != nil, restraint.watch == nil {
            restraint.watch = StartupWatch(
                milliseconds: configuration.watchMilliseconds ?? 0, at: now.monotonic)
        }
        checkBeginning(at: now, into: &effects)
    }

    /// A slow validator's vote is recorded one or two blocks later.
    public static let watchedBlocksMin = 3
    private static let watchCheckMilliseconds: UInt64 = 250
    /// An operator may set the wall clock while the node waits for the genesis time.
    private static let genesisCheckMilliseconds: UInt64 = 60_000

    /// Withholds votes until the startup watch is over and the genesis time has come.
    mutating func checkBeginning(at now: Moment, into effects: inout [ReplicaEffect]) {
        let isEarly = finalized.height == .genesis && now.wall < finalized.timestamp
        restraint.beginsAt = isEarly ? finalized.timestamp : nil
        var waits = continueWatch(at: now.monotonic) ? [Replica.watchCheckMilliseconds] : []
        if isEarly {
            waits += [finalized.timestamp.value - now.wall.value, Replica.genesisCheckMilliseconds]
        }
        if let wait = waits.min() {
            let check = now.monotonic.advanced(byMilliseconds: wait)
            effects.append(.setTimer(.beginning, check))
            // Each check renews the engine's deadline well before it expires.
            step(
                .watch(until: check.advanced(byMilliseconds: Milliseconds.minute)), at: now,
                into: &effects)
        } else if tenure.engine.isWatching {
            step(.watch(until: now.monotonic), at: now, into: &effects)
        }
    }

    /// - Returns: false once the startup watch is over, and without a seat.
    private mutating func continueWatch(at now: Instant) -> Bool {
        guard var watch = restraint.watch, !watch.isOver, let own = roster.own else { return false }
        let set = instance.validators
        watch.update(
            at: now, isListening: !range.isActive && roster.others.contains { peers.contains($0) },
            isAlone: !range.isActive && set.isQuorum(set.validator(at: own)?.power ?? 0),
            tenure.timing)
        restraint.watch = watch
        return !watch.isOver
    }

    /// Looks for this validator's key in the participation record of a finalized block.
    mutating func look(at body: BlockBody, into effects: inout [ReplicaEffect]) {
        guard configuration.watchMilliseconds != nil, let own = roster.own else { return }
        for votes in body.participation.map(\.notarizations)
        where votes.epoch == instance.epoch && votes.bitmap.contains(own) {
            look(at: votes.statement, in: votes.view, into: &effects)
        }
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
