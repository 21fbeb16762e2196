import Chain

/// A vote with clear support that fails only on turnout stays open for one more period, and can
/// then pass by a reduced test (<doc:Governance#Second-call>).
enum SecondCall {
    /// Whether a vote that opens now may get a second call.
    static func isAllowed(
        for content: ProposalContent, _ kind: ProposalClass, at block: BlockContext,
        in state: State
    ) -> Bool {
        // Not the block's rules: the first block after an upgrade has only just switched this off.
        let parameters = Decisions.parameters(in: state)
        guard block.revision.hasSecondCall, parameters.allowsSecondCall, kind.track != .fast else {
            return false
        }
        guard block.revision.restrictsSecondCalls else {
            return isAllowedInVersionThree(
                content.decisions, kind, parameters, at: block, in: state)
        }
        return isAllowed(
            for: content.decisions, isRanked: !content.options.isEmpty, on: kind.track,
            block.revision)
    }

    /// Only what pays nothing. An upgrade also needs the validators.
    static func isAllowed(
        for decisions: [Decision], isRanked: Bool, on track: Track, _ revision: Revision
    ) -> Bool {
        guard revision.needsQuorumToPay else {
            return decisions.allSatisfy { isAllowedInVersionFour($0, on: track) }
        }
        let eligible: [ActionType] = [.recallStream, .suspendCommittee, .upgrade]
        return !isRanked && decisions.allSatisfy { eligible.contains($0.actionType) }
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
