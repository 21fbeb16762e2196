import Chain

/// What a node has heard of each validator of the set, by frames alone: who is alive, who may lead,
/// and who is far ahead (<doc:Leaders#Skipping-leaders>, <doc:VotesAndCertificates#Admission>).
struct Signers: Sendable {
    private struct Signer {
        /// The view that this node was in when it last heard it.
        var heardIn = View.zero
        /// The highest view that it voted in (R12).
        var votedIn = View.zero
        /// The state excludes it from leading: jailed or convicted.
        var isExcluded = false
        /// When a stale vote of it was last answered (R11).
        var answeredAt: Instant?
    }

    private var signers: [Signer]

    init(count: Int) {
        signers = [Signer](repeating: Signer(), count: count)
    }

    mutating func noteHeard(_ signer: UInt16, in current: View) {
        signers[Int(signer)].heardIn = max(signers[Int(signer)].heardIn, current)
    }

    /// As a node starts nobody counts as silent yet.
    mutating func noteAllHeard(in current: View) {
        for index in signers.indices { signers[index].heardIn = current }
    }

    mutating func noteVote(of signer: UInt16, in view: View) {
        signers[Int(signer)].votedIn = max(signers[Int(signer)].votedIn, view)
    }

    /// Whether a stale vote may be answered now: once in an interval for each signer.
    func mayAnswer(_ signer: UInt16, at now: Instant) -> Bool {
        guard let last = signers[Int(signer)].answeredAt else { return true }
        return last.advanced(byMilliseconds: Timing.replyInterval) <= now
    }

    mutating func noteAnswered(_ signer: UInt16, at now: Instant) {
        signers[Int(signer)].answeredAt = now
    }

    mutating func exclude(_ excluded: [UInt16]) {
        for index in signers.indices { signers[index].isExcluded = false }
        for signer in excluded where Int(signer) < signers.count {
            signers[Int(signer)].isExcluded = true
        }
    }

    func isExcluded(_ signer: UInt16) -> Bool { signers[Int(signer)].isExcluded }

    /// Whether nothing of a signer came during the last `window` views.
    func isSilent(_ signer: UInt16, for window: UInt64, in current: View) -> Bool {
        signers[Int(signer)].heardIn.advanced(by: window) <= current
    }

    /// Who voted beyond a view.
    func ahead(of view: View) -> [UInt16] {
        signers.indices.filter { signers[$0].votedIn > view }.map { UInt16($0) }
    }
}
