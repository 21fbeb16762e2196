// Protocol versions 4 to 6 give small and medium spends a second call. Version 3 lists the votes
// that get none, and allows gradual quorum cuts.

import Chain

extension SecondCall {
    /// Within this time, reduced votes lower a threshold by a quarter at most.
    static let cutWindow = 90 * Milliseconds.day

    static func isAllowedInVersionFour(_ decision: Decision, on track: Track) -> Bool {
        let spending: [ActionType] = [.spend, .stream, .recallStream, .budget, .grant, .vesting]
        guard spending.contains(decision.actionType) else {
            return [.upgrade, .suspendCommittee].contains(decision.actionType)
        }
        return track == .spendSmall || track == .spendMedium
    }

    static func isAllowedInVersionThree(
        _ decisions: [Decision], _ kind: ProposalClass, _ parameters: Parameters,
        at block: BlockContext, in state: State
    ) -> Bool {
        guard kind.track == .constitution else {
            return !decisions.contains { needsFullQuorum($0, parameters) }
        }
        let earliestExecution = block.now.advanced(by: 2 * (kind.row.period + kind.row.delay))
        return decisions.allSatisfy {
            isGradualCut($0, since: earliestExecution.lowered(by: cutWindow), in: state)
        }
    }

    /// Remembers the thresholds that a reduced vote has just lowered.
    static func recordCuts(in decisions: [Decision], at now: Timestamp, in state: inout State) {
        for change in decisions.compactMap(thresholdChange) {
            state.write(.proposals(.thresholdBeforeCut(change.id, now)), change.old)
        }
    }

    /// Slash refunds, barriers to validators, and control over contracts, whose funds no outflow
    /// limit protects.
    private static func needsFullQuorum(_ decision: Decision, _ parameters: Parameters) -> Bool {
        switch decision {
        case .returnStake, .contract: true
        case .setParameter(let change):
            change.integer(of: .minSelfBond) ?? 0 > parameters.minSelfBond.value
        case .spend, .stream, .recallStream, .createAsset, .mint, .pause, .resume, .cancelQueued,
            .upgrade, .cancelUpgrade, .pauseContract, .resumeContract, .community, .committee,
            .misplaced:
            false
        }
    }

    /// Parallel proposals cannot add up: all but the first find another value than they expect.
    private static func isGradualCut(_ decision: Decision, since time: Timestamp, in state: State)
        -> Bool
    {
        guard let (id, old, new) = thresholdChange(decision), new.isLess(than: old) else {
            return false
        }
        let recent = StateKeyRange(
            from: .proposals(.thresholdBeforeCut(id, time)),
            to: .proposals(.thresholdBeforeCut(id, Timestamp(.max))))
        let earlier: [Ratio] = state.values(in: recent, limit: .max)
        return (earlier + [old]).allSatisfy {
            $0.isReached(by: 4 * UInt64(new.numerator), of: 3 * UInt64(new.denominator))
        }
    }

    private static func thresholdChange(_ decision: Decision) -> (
        id: ParameterID, old: Ratio, new: Ratio
    )? {
        guard case .setParameter(let change) = decision, let id = ParameterID(name: change.name),
            case .track(let track, let component) = id,
            track != .constitution, track != .fast, component == .quorum || component == .minYes,
            let old = change.expected?.fraction, let new = change.value.fraction
        else { return nil }
        return (id, old, new)
    }
}

extension ParameterValue {
    fileprivate var fraction: Ratio? {
        guard case .ratio(let numerator, let denominator) = self, denominator > 0 else {
            return nil
        }
        return Ratio(numerator, denominator)
    }
}
