import API
import Chain
import CommandSupport
import Ledger
import Terminal
import Texts

/// The earliest time at which a vote can begin, however much is deposited.
///
/// Binding votes wait for a new chain's opening delay. A vote on refunding slashed stake waits
/// until the slash is as old as the warm-up. Protocol version 1 waits for neither.
struct EarliestVote {
    /// For votes about the treasury; nil if there is no such time.
    private let treasury: Timestamp?
    /// By the number of what a slash cut.
    private let returns: [EscrowID: Timestamp]
    /// Tracks on which every vote waits as long as those about the treasury.
    private var delayedTracks: [Track] = []
    /// The milliseconds that pauses have added to the opening delay.
    private var pausedTime: UInt64 = 0
    /// Whom the vote leaves out, if it does not wait for the opening delay.
    private(set) var warning: String?

    /// For a chain that is old enough for every vote.
    static let none = EarliestVote(treasury: nil)

    init(treasury: Timestamp?, returns: [EscrowID: Timestamp] = [:]) {
        self.treasury = treasury
        self.returns = returns
    }

    init(_ delay: OpeningDelayJSON, returns: [EscrowID: Timestamp] = [:]) {
        self.init(treasury: delay.end?.atMs, returns: returns)
        delayedTracks = delay.tracks.compactMap(\.value)
        pausedTime = delay.pausedFor.value
        warning = delay.earlyVote.map { printable($0.message) }
    }

    init(_ client: Client, _ chain: ChainInfo, for proposal: ProposalJSON) async throws {
        guard proposal.status == .draft || proposal.status == .deposit else {
            // Only the warning is left, which is not worth failing for.
            self =
                (try? await Self(client, chain, escrows: [], id: proposal.id)) ?? Self.none
            return
        }
        self = try await Self(client, chain, escrows: Self.escrows(of: proposal), id: proposal.id)
    }

    /// - Parameter escrows: whose return may be asked for.
    init(_ client: Client, _ chain: ChainInfo, escrows: [EscrowID], id: ProposalID? = nil)
        async throws
    {
        let warmUp = chain.parameters.warmUp
        guard warmUp > 0 else {
            self = .none
            return
        }
        var returns: [EscrowID: Timestamp] = [:]
        for escrow in escrows where chain.revision >= .two {
            let height = try await client.get(Routes.escrow, escrow).height
            let block = try? await client.unverified(Routes.block, height).unmarked(.advice)
            returns[escrow] = block?.timeMs.advanced(by: warmUp)
        }
        let query = id.map { [("proposal", "\($0)")] } ?? []
        let delay = try await client.unverified(Routes.openingDelay, query: query).unmarked(.advice)
            .value
        self.init(delay, returns: returns)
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
        let isSuspension = proposal.group == .people && proposal.track == .spendSmall
        let isDelayed = !isSuspension && delayedTracks.contains { proposal.track == $0 }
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
        let pauses = pausedTime > 0 ? "; pauses added \(DurationText.print(pausedTime))" : ""
        return treasury.map {
            ($0, "a new chain waits until its members' stake has warmed up" + pauses)
        }
    }

    private static func isAboutTreasury(_ action: ActionJSON) -> Bool {
        switch action {
        case .decision(let decision): decision.concernsTreasury
        case .contract(.storeCode), .account, .rights, .stake, .token, .community, .committee,
            .unknown:
            false
        case .contract: true
        }
    }
}
