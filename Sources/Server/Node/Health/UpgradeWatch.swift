import API
import Chain
import Cryptography
import Ledger
import StateTree

/// A protocol upgrade that is proposed or scheduled.
struct PendingUpgrade: Hashable, Sendable {
    let proposal: ProposalID
    let version: Digest
    /// Nil once the upgrade is scheduled.
    let status: ProposalStatus?
    let isSupported: Bool
    let signalsReadiness: Bool

    var stage: String { status?.name ?? "scheduled" }
    /// Not the name in the proposal, which its author chooses freely.
    var name: String { Revision(version: version)?.name ?? version.hex }

    var problems: [HealthJSON.Issue] {
        let subject = "Proposal \(proposal) (\(stage)) upgrades the protocol to version \(name)"
        let show = ["althing", "gov", "show", "\(proposal)"].joined(separator: " ")
        let reminder = signalsReadiness ? "" : ", but upgrade.ready is false on this node"
        let pending = HealthJSON.Issue(
            .upgradePending, subject + reminder + ".", advice: "Review it: \(show)")
        // Anybody can submit a proposal, so only one with a full deposit is worth a warning.
        guard !isSupported, status != .draft, status != .deposit else { return [pending] }
        return [pending, .init(.upgradeUnsupported, subject + ", which this binary lacks.")]
    }
}

/// Finds pending upgrades without rereading every open proposal each time.
struct UpgradeWatch {
    private struct Entry: Hashable {
        let id: ProposalID
        let status: ProposalStatus
    }

    private static let proposalsPerStatusMax = 1_000
    private static let upgradesMax = 16
    /// A revision can add an upgrade to a draft, so each draft is reread once in so many rounds.
    private static let draftRounds: UInt64 = 30

    private var versions: [Entry: [Digest]] = [:]
    private var round: UInt64 = 0

    /// The most advanced come first.
    mutating func pending(over state: some StateReader, _ software: SoftwareVersions)
        -> [PendingUpgrade]
    {
        var found: [PendingUpgrade] = []
        func add(_ id: ProposalID, _ version: Digest, _ status: ProposalStatus?) {
            let upgrade = PendingUpgrade(
                proposal: id, version: version, status: status,
                isSupported: software.knows(version), signalsReadiness: software.signalsReadiness)
            if found.count < Self.upgradesMax, !found.contains(upgrade) { found.append(upgrade) }
        }
        if let scheduled = Queries.scheduledUpgrade(over: state) {
            add(scheduled.proposal, scheduled.plan.version, nil)
        }
        let cached = versions
        (versions, round) = ([:], (round + 1) % Self.draftRounds)
        for status in [ProposalStatus.queued, .voting, .deposit, .draft] {
            let limit = Self.proposalsPerStatusMax
            for id in Queries.proposalIDs(with: status, limit: limit, over: state) {
                let entry = Entry(id: id, status: status)
                let isDue = status == .draft && id.value % Self.draftRounds == round
                let named = (isDue ? nil : cached[entry]) ?? Self.versions(in: id, over: state)
                versions[entry] = named
                for version in named { add(id, version, status) }
            }
        }
        return found
    }

    private static func versions(in id: ProposalID, over state: some StateReader) -> [Digest] {
        (GovernanceQueries.proposal(id, over: state)?.content?.decisions ?? []).compactMap {
            if case .upgrade(let plan) = $0 { plan.version } else { nil }
        }
    }
}
