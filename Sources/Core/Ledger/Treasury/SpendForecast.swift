import Chain
import StateTree

/// What the outflow limits will do to a spend if the open and queued spends before it execute. The
/// ledger's own estimate counts only what has been paid (<doc:Governance#Deferred-spends>).
public struct SpendForecast: Hashable, Sendable {
    /// The proposals that would spend the same asset first.
    public let earlier: [ProposalID]
    /// In chain time. Nil if the spend would fail, even after the longest wait.
    public let waitsUntil: Timestamp?

    /// Nil if the spend would fit, or if its history says all. Of a ranked proposal's options,
    /// the first that is affected counts.
    ///
    /// - Parameter others: the voting and queued proposals.
    public init?(
        of view: ProposalView, among others: [ProposalView], at point: ChainPoint,
        over reader: some StateReader
    ) {
        let (state, block) = (State(over: reader), BlockContext(after: point, over: reader))
        let pending = others.filter { $0.proposal.id != view.proposal.id }.compactMap { other in
            let leader = other.proposal.winner ?? other.proposal.vote?.ranked?.leader ?? 0
            return Spend.all(of: other, at: block, in: state).dropFirst(Int(leader)).first
        }
        let isAnnounced =
            view.proposal.steps.last?.reason?.code == Reason.outflowWait(until: block.now).code
        let forecasts = Spend.all(of: view, at: block, in: state).lazy.compactMap { own in
            own.forecast(among: pending.filter(own.sharesAsset), isAnnounced, over: reader)
        }
        guard let first = forecasts.first else { return nil }
        self = first
    }

    fileprivate init(earlier: [ProposalID], waitsUntil: Timestamp?) {
        (self.earlier, self.waitsUntil) = (earlier, waitsUntil)
    }
}

/// One alternative of a proposal, in the block that is expected to execute it.
private struct Spend {
    let id: ProposalID
    let decisions: [Decision]
    let sums: [(asset: AssetID, sum: UInt128)]
    var limits: OutflowLimits
    /// The latest end of a wait.
    let deadline: Timestamp

    static func all(of view: ProposalView, at present: BlockContext, in state: State) -> [Spend] {
        guard let content = view.content else { return [] }
        let (proposal, row) = (view.proposal, view.row)
        let end = proposal.vote?.end ?? present.now.advanced(by: row.period)
        let timelockEnd = end.advanced(by: proposal.vote?.timelock ?? row.delay)
        var block = present
        block.now = max(proposal.eta ?? timelockEnd, present.now)
        let tracks = proposal.vote?.spendTracks ?? Tracks.spendTracks(of: content, in: state)
        let won = proposal.status == .queued ? content.winningBids(of: proposal) : nil
        return zip(won.map { [$0] } ?? content.alternatives, tracks).map { alternative, track in
            Spend(
                id: proposal.id, decisions: alternative.decisions,
                sums: Tracks.sums(of: Tracks.outflows(of: alternative.decisions)),
                limits: OutflowLimits(
                    track: track ?? .spendSmall, block: block, openedAt: proposal.vote?.openedAt),
                deadline: timelockEnd.advanced(by: OutflowLimits.waitMax))
        }
    }

    private var turn: (Timestamp, ProposalID) { (limits.block.now, id) }

    func sharesAsset(with other: Spend) -> Bool {
        sums.contains { own in other.sums.contains { $0.asset == own.asset } }
    }

    /// - Parameter isAnnounced: whether the history has the wait for spends that were paid already.
    func forecast(among others: [Spend], _ isAnnounced: Bool, over reader: some StateReader)
        -> SpendForecast?
    {
        let outcome = outcome(among: others, over: reader)
        let alone = self.outcome(among: [], over: reader)
        if outcome.waitsUntil != alone.waitsUntil, !outcome.earlier.isEmpty { return outcome }
        return !isAnnounced && alone.waitsUntil ?? turn.0 > turn.0 ? alone : nil
    }

    /// Executes the spends in the ledger's order, in which one that has to wait gets a later turn.
    private func outcome(among others: [Spend], over reader: some StateReader) -> SpendForecast {
        var state = State(over: reader)
        var (queue, paid) = (others + [self], [ProposalID]())
        while let index = queue.indices.min(by: { queue[$0].turn < queue[$1].turn }) {
            var spend = queue.remove(at: index)
            let isPaid = spend.pay(in: &state)
            if !isPaid, let end = spend.limits.endOfWait(for: spend.decisions, in: state),
                end <= spend.deadline
            {
                spend.limits.block.now = end
                queue.append(spend)
            } else if spend.id == id {
                return SpendForecast(earlier: paid, waitsUntil: isPaid ? spend.turn.0 : nil)
            } else if isPaid {
                paid.append(spend.id)
            }
        }
        return SpendForecast(earlier: paid, waitsUntil: nil)
    }

    /// Changes only the treasury's balance and its outflow, and nothing unless the spend fits.
    private func pay(in state: inout State) -> Bool {
        state.checkpoint()
        do throws(Rejection) {
            limits.offsetRecalls(in: decisions, &state)
            for (asset, sum) in sums {
                try state.debit(
                    ModuleAccounts.treasury, Amount(UInt64(clamping: sum)), asset: asset)
            }
            try limits.take(sums, in: &state)
            state.commit()
            return true
        } catch {
            state.revert()
            return false
        }
    }
}
