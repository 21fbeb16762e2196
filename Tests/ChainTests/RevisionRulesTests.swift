import Chain
import Testing

/// Most rule tests run only the newest versions, and would miss a rule that moved between old ones.
@Suite struct RevisionRulesTests {
    @Test func `each rule begins with the protocol version that introduced it`() {
        expect(
            since: .two,
            \.chargesBalanceDeposits, \.delaysEarlySpends)
        expect(
            since: .three,
            \.movesWaitingStakeFirst, \.raisesFloorsGradually, \.limitsEveryAsset,
            \.separatesLargeSpends, \.defersLimitedSpends, \.protectsEmergencyDecisions,
            \.delaysEarlyRuleChanges, \.remembersEndedStreams, \.prunesWithdrawnProposals,
            \.checksPreconditions, \.countsFromExecution, \.boundsExitPeriodInTime, \.boundsCosts,
            \.protectsValidatorSeats, \.capsStakingYield, \.fixesBytePrice, \.chargesBatchedWrites,
            \.hasSecondCall, \.settlesCancelledVotes, \.reportsEveryMovement,
            \.paysFeesFromMaturedStake, \.chargesAccountRecords, \.stopsContractClock,
            \.hasCommunityFeatures)
        expect(
            since: .four,
            \.countsStakePerPosition, \.capsVotesByLockedStake, \.restrictsSecondCalls,
            \.keepsModulesUsable, \.hasGenesisInvitations, \.delaysEveryExecutingTrack,
            \.suspendsOpeningDelay, \.offsetsRecalledFunds, \.refundsRaisedDeposits,
            \.skipsEndedTargets, \.honoursEarlierPause, \.isolatesContractPauses, \.hasCommittees)
        expect(
            since: .five,
            \.protectsCommitteeSeats, \.protectsCommitteeFunds, \.adoptsEarlierStreams,
            \.commitsEndedMotions, \.servesReceiptProofs)
        expect(
            since: .six,
            \.linksStakeKeys, \.overseesCommittees, \.countsNewStakeInPolls)
    }

    private func expect(since first: Revision, _ rules: KeyPath<Revision, Bool>...) {
        for rule in rules {
            let versions = Revision.allCases.filter { $0[keyPath: rule] }
            #expect(versions == Revision.allCases.filter { $0 >= first })
        }
    }
}
