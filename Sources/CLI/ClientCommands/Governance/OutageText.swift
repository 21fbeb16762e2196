import API
import Chain
import CommandSupport
import Terminal

/// Why a vote on a chain of kind dev ended before people could vote: it goes by the clock, also
/// while it makes no block (`ChainTime`).
enum OutageText {
    /// How much longer than between two blocks of an idle chain counts as an outage.
    private static let patienceMilliseconds: UInt64 = 10_000

    /// - Returns: nil where the end came among blocks.
    static func line(
        _ proposal: ProposalJSON, _ client: Client, _ chain: ChainInfo
    ) async throws -> String? {
        guard chain.kind == .development, let height = end(of: proposal)?.height,
            height > Height(1)
        else { return nil }
        // The node may have pruned it.
        guard
            let block = try? await client.unverified(Routes.block, height.lowered(by: 1)).unmarked(
                .advice)
        else {
            return nil
        }
        return line(proposal, after: block.timeMs, usual: chain.parameters.idleInterval)
    }

    /// - Parameters:
    ///   - before: the time of the last block before the end.
    ///   - usual: how long an idle chain waits with the next one.
    static func line(_ proposal: ProposalJSON, after before: Timestamp, usual: UInt64) -> String? {
        guard let time = end(of: proposal)?.timeMs,
            time > before.advanced(by: usual + patienceMilliseconds)
        else { return nil }
        // A vote may end by a ballot; only its deadline can have come in between.
        guard proposal.endsAtMs.map({ $0 > before && $0 <= time }) ?? true else { return nil }
        return "it ended during an outage or a clock warp, from \(WhenText.time(before)) to "
            + "\(WhenText.time(time)): development chains do not extend deadlines"
    }

    /// The step that ended the vote, or the time for deposits.
    private static func end(of proposal: ProposalJSON) -> StepJSON? {
        let steps = proposal.history
        let last = steps.lastIndex { $0.status == .deposit || $0.status == .voting }
        guard let last, last + 1 < steps.count else { return nil }
        return steps[last + 1]
    }
}
