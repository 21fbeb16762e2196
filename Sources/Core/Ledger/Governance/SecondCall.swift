import Chain

/// A vote with clear support that fails only on turnout stays open for one more period, and can
/// then pass by a reduced test (<doc:Governance#Second-call>).
enum SecondCall {
    /// Whether a vote that opens now may get a second call.
    static func isAllowed(
        for decisions: [Decision], _ kind: ProposalClass, at block: BlockContext,
        in state: State
    ) -> Bool {
        // Not the block's rules: the first block after an upgrade has only just switched this off.
        let parameters = Decisions.parameters(in: state)
        guard block.revision.hasSecondCall, parameters.allowsSecondCall, kind.track != .fast else {
            return false
        }
        guard block.revision.restrictsSecondCalls else {
            return isAllowedInVersionThree(decisions, kind, parameters, at: block, in: state)
        }
        return decisions.allSatisfy { isAllowed($0, on: kind.track) }
    }

    /// Outflow limits bound what these spends can take, and an upgrade also needs the validators.
    static func isAllowed(_ decision: Decision, on track: Track) -> Bool {
        switch decision {
        case .spend, .stream, .recallStream, .community(.budget), .community(.grant),
            .community(.vesting):
            track == .spendSmall || track == .spendMedium
        case .upgrade, .committee(.suspend): true
        case .setParameter, .createAsset, .mint, .returnStake, .pause, .resume, .cancelQueued,
            .cancelUpgrade, .contract, .pauseContract, .resumeContract, .community(.describe),
            .committee(.appoint), .committee(.elect), .misplaced:
            false
        }
    }
}

// Version 3 lists exclusions instead, and allows gradual quorum cuts.
extension SecondCall {
    /// Within this time, reduced votes lower a threshold by a quarter at most.
    static let cutWindow = 90 * Milliseconds.day

    private static func isAllowedInVersionThree(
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

extension ProposalVote {
    /// The Yes power that the reduced test needs: a third of the quorum.
    public var reducedQuorum: UInt64 {
        let quorum = row.quorum
        return multiplyDividingUp(
            totalPower, UInt64(quorum.numerator), by: 3 * UInt64(quorum.denominator)) ?? .max
    }

    /// Whether a second call is allowed, and Yes has the reduced quorum, four fifths of the
    /// non-abstaining votes and the track's approval.
    public var meetsReducedTest: Bool {
        allowsSecondCall && tally.yes >= reducedQuorum
            && 5 * UInt128(tally.yes) >= 4 * tally.nonAbstaining
            && Tally.isApproved(tally, row: row)
    }

    /// Whether the vote passes by the reduced test alone.
    public var passesReduced: Bool {
        isSecondCall && meetsReducedTest && !Tally.isPassing(tally, total: totalPower, row: row)
    }

    /// From the end of the vote to the execution, in milliseconds.
    public var timelock: UInt64 { passesReduced ? 2 * row.delay : row.delay }
}
