import API
import Chain
import CommandSupport
import Ledger
import Terminal
import Texts

/// The earliest time at which a vote can begin, however much is deposited.
///
/// In the beginning hardly more than the stake of the genesis can vote, and a holder who has most
/// of it would have the treasury. So votes about the treasury begin two warm-ups after the first
/// epoch has ended. And so that no slashed stake votes on its own return, that vote begins when the
/// slash is as old as the warm-up. Version 1 of the rules waits for neither.
struct EarliestVote {
    /// For votes about the treasury; nil if there is no such time.
    private let treasury: Timestamp?
    /// By the number of what a slash cut.
    private let returns: [EscrowID: Timestamp]
    /// Tracks on which every vote waits as long as those about the treasury.
    private var delayedTracks: [Track] = []

    /// For a chain that is old enough for every vote.
    static let none = EarliestVote(treasury: nil)

    init(treasury: Timestamp?, returns: [EscrowID: Timestamp] = [:]) {
        self.treasury = treasury
        self.returns = returns
    }

    /// - Parameter escrows: whose return may be asked for.
    init(_ client: Client, _ chain: ChainInfo, escrows: [EscrowID]) async throws {
        let warmUp = chain.parameters.warmUp
        let upgrade = warmUp > 0 ? try await client.get(Routes.upgrade).value : nil
        guard let upgrade, upgrade.number >= 2 else {
            self = .none
            return
        }
        var end = try await client.get(Routes.epoch, 0).endTime.flatMap { TimeText.parse($0.text) }
        if end == nil {
            // The set of epoch 2 is elected when the first epoch ends.
            end = try await client.get(Routes.staking).nextElection.expected.atMs
        }
        var returns: [EscrowID: Timestamp] = [:]
        for escrow in escrows {
            let height = try await client.get(Routes.escrow, escrow).height
            let block = try? await client.get(Routes.block, height)
            returns[escrow] = block?.timeMs.advanced(by: warmUp)
        }
        self.init(
            treasury: end?.advanced(by: warmUp).advanced(by: warmUp), returns: returns)
        if let revision = Revision(version: upgrade.version), revision.delaysEarlyRuleChanges {
            delayedTracks = Track.allCases.filter { $0.waitsForWarmUp(revision) }
        }
    }

    /// The escrows whose return a proposal asks for.
    static func escrows(of proposal: ProposalJSON) -> [EscrowID] {
        proposal.actions.compactMap { action in
            guard case .decision(.returnStake(let escrow)) = action else { return nil }
            return escrow
        }
    }

    /// When the vote on a proposal can begin, and why not before; nil if nothing but deposits or a
    /// place is missing.
    func opening(
        of proposal: ProposalJSON, now: Timestamp = .now
    ) -> (time: Timestamp, reason: String)? {
        let isDelayed = delayedTracks.contains { proposal.track == $0 }
        let openings = proposal.actions.map(opening(for:)) + [isDelayed ? afterWarmUp : nil]
        return openings.compactMap(\.self).max { $0.time < $1.time }
            .flatMap { $0.time > proposal.discussion?.untilMs ?? now ? $0 : nil }
    }

    private func opening(for action: ActionJSON) -> (time: Timestamp, reason: String)? {
        if case .decision(.returnStake(let escrow)) = action {
            return returns[escrow].map { ($0, "slashed stake cannot vote on its own refund") }
        }
        return EarliestVote.isAboutTreasury(action) ? afterWarmUp : nil
    }

    private var afterWarmUp: (time: Timestamp, reason: String)? {
        treasury.map { ($0, "a new chain waits until its members' stake has warmed up") }
    }

    private static func isAboutTreasury(_ action: ActionJSON) -> Bool {
        switch action {
        case .decision(let decision): decision.concernsTreasury
        case .contract(.storeCode), .account, .rights, .stake, .token, .community, .unknown: false
        case .contract: true
        }
    }
}
