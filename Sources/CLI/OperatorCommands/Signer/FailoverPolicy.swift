import Chain
import Host

/// Decides when a standby replaces the active node (<doc:VoteDurability#Automatic-failover>).
/// A wrong decision costs some votes at most, because the signing rules do not depend on it.
struct FailoverPolicy {
    enum Fault: Equatable {
        case node(NodeContact.State)
        /// The cause may be one that all nodes share, such as a slow signer.
        case missingVotes

        var explanation: String {
            switch self {
            case .node(let state): state.explanation
            case .missingVotes: "is missing votes"
            }
        }
    }

    private static let faultTime = Duration.seconds(3)
    private static let stableTime = Duration.seconds(10)
    private static let holdTimes = Duration.seconds(60)...Duration.seconds(240)
    /// Missed votes show four blocks late, and may be the previous node's.
    private static let settlingBlocks: UInt64 = 12

    /// When the signer last signed a vote.
    var signedAt = Duration.zero
    private(set) var contacts: [String: NodeContact] = [:]
    private var readySince: [String: Duration] = [:]
    private var hold = holdTimes.lowerBound
    /// Changes for missed votes since a node last worked for long.
    private var futileChanges = 0
    private var term = Term(node: nil, start: .zero, height: .genesis)

    /// One node's time as the active node.
    private struct Term {
        let node: String?
        let start: Duration
        /// From where the node owes votes.
        var height: Height
        var fault: Fault?
        /// When a fault last began or ended.
        var changedAt: Duration?
        var hasWorked = false
    }

    mutating func hear(_ node: String, _ report: NodeReport?, at now: Duration) {
        // The signer itself may have been paused, so that no update saw the gap.
        if state(of: node, at: now) == .unreachable { readySince[node] = nil }
        contacts[node] = NodeContact(
            seenAt: now, report: report.map { ($0, now) } ?? contacts[node]?.report)
    }

    /// The votes that are missing so far are the signer's fault.
    mutating func excuseMissedVotes() { term.height = height(of: term.node) }

    func state(of node: String, at now: Duration) -> NodeContact.State {
        contacts[node]?.state(at: now, height: height(of: term.node)) ?? .unreachable
    }

    /// The active node's fault, once it has lasted.
    func fault(at now: Duration) -> Fault? {
        now >= (term.changedAt ?? term.start) + Self.faultTime ? term.fault : nil
    }

    /// Call this a few times a second.
    ///
    /// - Parameter hasNullified: whether the validator has cast the vote that it owes in a stall.
    /// - Returns: the standby to promote.
    mutating func update(
        active: String?, standbys: [String], hasNullified: @autoclosure () -> Bool, at now: Duration
    ) -> String? {
        if active != term.node { beginTerm(of: active, at: now) }
        let ready = standbys.filter { state(of: $0, at: now) == .ready }
        readySince = ready.reduce(into: [:]) { [readySince] in $0[$1] = readySince[$1] ?? now }
        guard let active else { return nil }
        let isWatching = contacts[active]?.report?.value.isWatching == true
        if isWatching { term.height = height(of: active) }
        // A compromised standby must not be able to depose a node that keeps voting.
        let witnesses = now < signedAt + Self.stableTime ? [] : ready
        let found = findFault(
            of: active, witnesses: witnesses, { isWatching || hasNullified() }, at: now)
        if (found == nil) != (term.fault == nil) { term.changedAt = now }
        term.fault = found
        let age = now - (term.changedAt ?? term.start)
        if found == nil, age >= Self.stableTime { term.hasWorked = true }
        if found == nil, age >= Self.holdTimes.upperBound { futileChanges = 0 }

        // Unless the last change demonstrably helped, another one probably will not either.
        let isHeld = now < term.start + hold
        switch fault(at: now) {
        case nil: return nil
        case .missingVotes: if isHeld || futileChanges > standbys.count { return nil }
        case .node: if isHeld, !term.hasWorked { return nil }
        }
        // Validators whose slots are full turn a standby away, but accept it once it is promoted.
        if ready.isEmpty, found == .node(.unreachable), age >= Self.holdTimes.lowerBound {
            return standbys.first { state(of: $0, at: now) == .isolated }
        }
        return ready.first { now >= readySince[$0, default: now] + Self.stableTime }
    }

    private mutating func beginTerm(of node: String?, at now: Duration) {
        let (least, most) = (Self.holdTimes.lowerBound, Self.holdTimes.upperBound)
        let wasFutile = term.fault != nil && (!term.hasWorked || term.fault == .missingVotes)
        hold = wasFutile && now < term.start + most * 2 ? min(hold * 2, most) : least
        if term.fault == .missingVotes { futileChanges += 1 }
        // No change precedes the first term, so there is nothing to prove.
        term = Term(node: node, start: now, height: height(of: node), hasWorked: term.node == nil)
    }

    private func findFault(
        of active: String, witnesses: [String], _ hasNullified: () -> Bool, at now: Duration
    ) -> Fault? {
        let state = state(of: active, at: now)
        guard state == .ready || state == .connected else { return .node(state) }
        let reports = (witnesses + (state == .ready ? [active] : [])).compactMap {
            contacts[$0]?.report?.value
        }
        let isMissing = reports.contains {
            $0.isStalled
                ? !hasNullified()
                : $0.isMissingVotes && $0.height >= term.height.advanced(by: Self.settlingBlocks)
        }
        return isMissing ? .missingVotes : nil
    }

    private func height(of node: String?) -> Height {
        node.flatMap { contacts[$0]?.report?.value.height } ?? .genesis
    }
}
