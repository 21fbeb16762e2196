import Chain
import Cryptography
import StateTree

/// A new chain's opening delay (<doc:Governance#Opening-delays>).
public struct OpeningDelayView: Hashable, Sendable {
    public let end: ExpectedTime
    /// The milliseconds of `end` that pauses have added.
    public let pausedTime: UInt64
    /// Every vote on these tracks waits. On other tracks, votes that concern the treasury wait.
    public let tracks: [Track]
}

/// Who is left out of a vote that opens before a new chain's members could join and stake.
public struct EarlyVoteView: Hashable, Sendable {
    /// Counting stops here, because anyone can create invitations.
    public static let invitationsMax = 1_000

    public let openInvitations: Int
    /// The current supply outside the treasury.
    public let supply: Amount
    /// The part of `supply` that is not in the vote's snapshot.
    public let ineligible: Amount
}

extension GovernanceQueries {
    /// Nil unless votes still wait for the delay.
    public static func openingDelay(at point: ChainPoint, over reader: some StateReader)
        -> OpeningDelayView?
    {
        let state = State(over: reader)
        let block = BlockContext(after: point, over: reader)
        let tracks = Track.allCases.filter { $0.waitsForWarmUp(block.revision) }
        guard !tracks.isEmpty, let end = delayEnd(at: point, in: state), block.now < end.time
        else { return nil }
        return OpeningDelayView(
            end: end, pausedTime: OpeningDelay.pausedTime(in: state), tracks: tracks)
    }

    /// Nil unless the proposal's vote opened, or can open, before the opening delay ends. A vote
    /// that has not opened is described as if it opened now.
    public static func earlyVote(
        on view: ProposalView, at point: ChainPoint, over reader: some StateReader
    ) -> EarlyVoteView? {
        let state = State(over: reader)
        let block = BlockContext(after: point, over: reader)
        guard let opening = undelayedOpening(of: view, at: block),
            let end = delayEnd(at: point, in: state), opening < end.time
        else { return nil }
        let eligible =
            view.proposal.vote?.totalPower
            ?? VotingPower.total(
                at: OpeningDelay.snapshot(
                    for: view.content?.decisions ?? [], at: block, Rules(over: reader), in: state),
                in: state)
        let unexpired = StateKeyRange(
            from: .community(.invitationExpiry(block.now.advanced(by: 1), InvitationID(0))),
            to: .community(.invitationExpiry(Timestamp(.max), InvitationID(.max))))
        let supply = Queries.supply(over: reader)
            .lowered(by: Treasury.balance(of: .native, in: state).value)
        return EarlyVoteView(
            openInvitations: state.entries(in: unexpired, limit: EarlyVoteView.invitationsMax)
                .count,
            supply: supply, ineligible: supply.lowered(by: eligible))
    }

    /// Whether these decisions can get a second call, from version 4 on.
    public static func allowsSecondCall(
        for decisions: [Decision], isRanked: Bool, on track: Track, _ revision: Revision
    ) -> Bool {
        SecondCall.isAllowed(for: decisions, isRanked: isRanked, on: track, revision)
    }

    /// What a changed ballot or a petition signature would carry now. Nil unless that is lowered
    /// by <doc:Governance#Locked-stake>.
    public static func cappedPower(
        _ weight: WeightView, on id: ProposalID, over reader: some StateReader
    ) -> Amount? {
        let state = State(over: reader)
        guard let proposal: Proposal = state.read(.proposal(id)) else { return nil }
        func cap(_ own: UInt64, until end: Timestamp) -> Amount? {
            let locked = LockedStake(Rules(over: reader))?.cap(
                own, of: weight.voter, until: end, in: state, counting: SearchMeter.uncounted)
            return locked.flatMap { $0 < own ? Amount($0) : nil }
        }
        if case .queued(let eta) = proposal.phase { return cap(weight.own, until: eta) }
        guard proposal.phase == .voting, let vote = proposal.vote, let ballot = weight.ballot
        else { return nil }
        return cap(ballot.own, until: vote.end)?.advanced(by: ballot.received)
    }

    /// When a vote opened or can open. Nil if it waits for the delay or will never open.
    private static func undelayedOpening(of view: ProposalView, at block: BlockContext)
        -> Timestamp?
    {
        let proposal = view.proposal
        if let vote = proposal.vote { return vote.openedAt }
        let concernsTreasury = view.content?.decisions.contains(where: \.rules.concernsTreasury)
        guard !proposal.status.isFinal,
            proposal.isSuspension || !proposal.track.waitsForWarmUp(block.revision),
            block.revision == .one || concernsTreasury != true
        else { return nil }
        guard case .draft(_, let until) = proposal.phase else { return block.now }
        return until
    }

    /// An estimate during the first epoch; nil on a chain without a warm-up.
    private static func delayEnd(at point: ChainPoint, in state: State) -> ExpectedTime? {
        let warmUp = Decisions.parameters(in: state).warmUp
        guard warmUp > 0, let first: EpochRecord = state.read(.epoch(.zero)) else { return nil }
        if let end = OpeningDelay.end(warmUp: warmUp, in: state) {
            return ExpectedTime(time: end, isEstimate: false)
        }
        let end = StakePace(point, in: state).time(of: first.last)
            .advanced(by: 2 * warmUp + OpeningDelay.pausedTime(in: state))
        return ExpectedTime(time: end, isEstimate: true)
    }
}

extension BlockContext {
    /// The next block, if it came without any time passing.
    init(after point: ChainPoint, over reader: some StateReader) {
        self = BlockContext(
            height: point.height.advanced(by: 1), epoch: Epochs.current(in: State(over: reader)),
            view: .zero, parentView: .zero, headerTime: point.time, parentTimestamp: point.time,
            proposer: 0, gasLimit: 0
        ).placed(over: reader)
    }
}
