import Chain
import StateTree

extension GovernanceQueries {
    /// What a proposal would do if it were executed in the next block, made anew: the stored dry
    /// run may be as old as the epoch. Of an ended proposal, what is stored: of an executed one
    /// what it did.
    ///
    /// - Parameter context: the next block's.
    /// - Returns: nil if there is no such proposal, or only its receipt.
    public static func dryRunNow(
        of id: ProposalID, in context: BlockContext, over reader: some StateReader
    ) -> DryRun? {
        dryRunNow(of: id, option: 0, in: context, over: reader)
    }

    /// The same for one ranked option or one bid; nil also if there is no such option, or
    /// after a violation.
    public static func dryRunNow(
        of id: ProposalID, option: Int, in context: BlockContext, over reader: some StateReader,
        onViolation: BrokenInvariant.Handler = BrokenInvariant.trap
    ) -> DryRun? {
        var state = State(over: reader)
        guard let view = view(of: id, in: state), let content = view.content,
            (0..<max(content.optionDryRunCount, 1)).contains(option)
        else { return nil }
        guard !view.proposal.status.isFinal else { return view.dryRun(of: option) }
        // Before the opening, tracks follow the treasury's current balance.
        let tracks = view.proposal.vote?.spendTracks ?? Tracks.spendTracks(of: content, in: state)
        let (alternative, track) = content.trials(on: tracks)[option]
        let report = DryRuns.run(alternative, spendTrack: track, at: context, in: &state).report
        return state.isSound(onViolation) ? report : nil
    }
}
