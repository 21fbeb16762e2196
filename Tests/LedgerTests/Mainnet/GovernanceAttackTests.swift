import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Each attack also runs against version 2, where it succeeds.
@Suite(.slow) struct GovernanceAttackTests {
    private static let versions = [Revision.two, .newest]

    enum Evasion: CaseIterable {
        case reopenCancellation, reopenTarget, outlastTimelock
    }

    @Test(arguments: versions, Evasion.allCases)
    func `a minority cannot evade an emergency cancellation`(revision: Revision, evasion: Evasion)
        throws
    {
        let net = try Mainnet(revision)
        let spend = try net.approve(.payBob(900))
        try net.wait(for: spend, toLeave: .voting)
        if evasion == .outlastTimelock { try net.wait(hours: 47) }
        let cancellation = try net.approve(.cancelQueued(spend))
        try #require(try net.proposal(cancellation).status == .queued)
        switch evasion {
        case .reopenCancellation: try net.petition(.reopen, cancellation, signers: 2)
        case .reopenTarget: #expect(try net.petition(.reopen, spend, signers: 2) == "ok")
        case .outlastTimelock: break
        }
        #expect(try net.outcome(of: spend) == (revision == .two ? .executed : .cancelled))
    }

    @Test(
        arguments: versions,
        [
            Decision.setting(.warmUp, to: 12 * Milliseconds.hour), .setting(.maxValidators, to: 30),
        ])
    func `founders cannot change the rules before new stake votes`(
        revision: Revision, change: Decision
    ) throws {
        let net = try Mainnet(revision, age: 0)
        let id = try net.propose([change])
        try net.wait(days: 3)
        try net.send(
            .staking(.delegate(validator: Community.operators[0], amount: .whole(900_000))))
        try net.wait(for: id, toLeave: .deposit)
        let electorate = try #require(try net.proposal(id).vote).totalPower / Community.token
        #expect(revision == .two ? electorate == 1_200_000 : electorate > 2_100_000)
    }

    @Test(arguments: versions)
    func `a proposal cannot store text without a deposit`(revision: Revision) throws {
        let net = try Mainnet(revision, age: 0)
        let id = ProposalID(1)
        let submission = try net.submission([], body: String(repeating: "x", count: 48 * 1_024))
        #expect(try net.attempt(submission, .cancelProposal(id), .claimDeposit(id)) == "ok")
        #expect(State(over: net.chain.state).contains(.proposalContent(id)) == (revision == .two))
        try net.wait(days: 1)
    }

    @Test(arguments: versions, [0, 6])
    func `cancelling a vote spares an accomplice's deposit no penalty`(
        revision: Revision, vetoes: Int
    ) throws {
        let net = try Mainnet(revision, age: 0)
        let id = try net.propose([], deposit: .whole(20))
        try net.send(.addDeposit(proposal: id, amount: .whole(100_000)), from: Mainnet.bob)
        try net.vote(BallotWeights(veto: 10_000), on: id, by: Community.operators.prefix(vetoes))
        try net.send(.cancelProposal(id))
        _ = try net.attempt(.claimDeposit(id), from: Mainnet.bob)
        let lost = 999_999 - net.tokens(of: Mainnet.bob)
        #expect(lost == (revision == .two ? 0 : vetoes == 0 ? 20_000 : 100_000))
        try net.chain.audit()
    }

    @Test(
        arguments: versions,
        [
            Decision.setting(.minSelfBond, to: 150_000 * Community.token),
            .setting(.minDelegation, to: 1_500 * Community.token), .setting(.byteDeposit, to: 0),
            .setting(.general(.priceFloor), to: Ratio(0, 1)),
        ])
    func `a parameter vote cannot close the electorate or abolish fees`(
        revision: Revision, change: Decision
    ) throws {
        let net = try Mainnet(revision, age: 0)
        #expect(
            try net.attempt(net.submission([change]))
                == (revision == .two ? "ok" : "gov.parameter_invalid"))
    }

    @Test(arguments: versions)
    func `a quarter of the stake cannot unseat validators`(revision: Revision) throws {
        let net = try Mainnet(revision)
        let id = try net.propose([.setting(.maxValidators, to: 4)])
        try net.vote(.allYes, on: id, by: Community.members.prefix(3))
        #expect(try net.outcome(of: id) == (revision == .two ? .executed : .rejected))
    }
}
