import Chain
import Codec
import Cryptography
import StateTree
import TestScale
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Each account has a twelfth of the stake: above a third of most quorums, and below all of them.
@Suite(.slow) struct SecondCallTests {
    private static let no = BallotWeights(no: 10_000)
    private let recall = Decision.recallStream(StreamID(1))
    private let net: Mainnet

    init() throws {
        net = try Mainnet()
        try net.enactQuickly(.budgeting(900, for: Mainnet.carol))
    }

    private func propose(_ decisions: Decision..., voters: Int = 1) throws -> ProposalID {
        let id = try net.propose(decisions)
        try net.vote(.allYes, on: id, by: Community.members.suffix(voters))
        return id
    }

    @Test(arguments: [false, true])
    func `a second call adds a period, and doubles the timelock unless it reaches the quorum`(
        reachesQuorum: Bool
    ) throws {
        let start = net.now
        let id = try propose(recall)
        try net.wait(days: 8)
        #expect(try net.proposal(id).steps.last?.reason?.code == "gov.second_call")
        if reachesQuorum { try net.vote(.allYes, on: id, by: [Mainnet.bob]) }
        #expect(try net.outcome(of: id) == .executed)
        #expect((net.now.value - start.value) / Milliseconds.day == (reachesQuorum ? 16 : 18))
        #expect(try net.proposal(id).deposit.refund == .all)
    }

    @Test(arguments: [(2_000, .executed), (2_001, .rejected)] as [(UInt16, ProposalStatus)])
    func `it needs four fifths of the votes`(no: UInt16, outcome: ProposalStatus) throws {
        let id = try propose(recall)
        try net.wait(days: 8)
        try net.vote(
            BallotWeights(yes: 10_000 - no, no: no), on: id, by: Community.members.suffix(1))
        #expect(try net.outcome(of: id) == outcome)
    }

    /// Remedy for ALT-03.
    @Test(arguments: [6, 13] as [UInt64])
    func `a last-minute No leaves time to respond in either period`(day: UInt64) throws {
        let id = try propose(recall)
        try net.wait(days: day, hours: 23)
        try net.vote(Self.no, on: id, by: [Mainnet.bob])
        try net.wait(hours: 12)
        #expect(try net.proposal(id).status == .voting)
        #expect(try net.outcome(of: id) == .rejected)
    }

    @Test func `a petition that matches the Yes power cancels it`() throws {
        let plan = UpgradePlan(name: "next", version: ProtocolVersion.hash(of: "next"))
        let id = try propose(.upgrade(plan), voters: 2)
        try net.wait(for: id, toLeave: .voting)
        let signature = Action.signPetition(PetitionSignature(proposal: id, kind: .cancel))
        try net.send(signature, from: Community.operators[0])
        #expect(try net.proposal(id).status == .queued)
        try net.send(signature, from: Community.operators[1])
        #expect(try net.proposal(id).status == .cancelled)
    }

    @Test(arguments: [Revision.one, .two])
    func `an upgraded chain has none until it votes for it`(old: Revision) throws {
        let net = try Mainnet(old, age: 0)
        let plan = UpgradePlan(
            name: "3", version: Revision.newest.version, firstEpoch: Epoch(1), lastEpoch: Epoch(999)
        )
        try net.outcome(of: net.approve(.upgrade(plan)))
        // Proposals open in every block, including the first one of the new version.
        var early: [ProposalID] = []
        while net.chain.parameters.revision != .newest {
            try #require(early.count < 64)
            let withdrawal = early.last.map(Action.cancelProposal) ?? .staking(.claim)
            #expect(try net.attempt(withdrawal, net.submission([])) == "ok")
            early.append(GovernanceQueries.lastProposal(over: net.chain.state))
        }
        #expect(
            try early.dropLast().allSatisfy { try net.proposal($0).vote?.allowsSecondCall == false }
        )
        let change = try net.approve(.setting(.secondCall, to: 1))
        for outcome in [ProposalStatus.rejected, .executed] {
            let id = try net.propose([])
            try net.vote(.allYes, on: id, by: [Mainnet.bob])
            #expect(try net.outcome(of: id) == outcome)
            try net.outcome(of: change)
        }
    }
}
