import Chain
import Codec
import Cryptography
import StateTree
import Testing

@testable import Ledger
@testable import LedgerFixtures

/// Only an election that opened under version 6 has a ratification.
@Suite struct RatificationTests {
    private static let day = Milliseconds.day
    private static let winners = Array(ElectionWorld.nominees.prefix(3))

    /// An election that three of twelve equal voters have passed, and whose timelock has begun.
    private func passed(
        _ plan: Decision = .electing(), boardTerm: UInt64 = 100 * day, delay: UInt64 = 1,
        weights: [UInt64] = [3_400, 3_300, 3_300]
    ) throws -> ElectionWorld {
        let world = try ElectionWorld(
            plan, revision: .six, term: boardTerm, edit: { $0.setCommitteeDelay(days: delay) })
        try world.openVote(candidates: 3)
        for voter in Community.operators.prefix(3) {
            try world.net.send(world.ballot(weights: weights), from: voter)
        }
        try world.net.skip(days: 7)
        try #require(try world.net.proposal(world.id).status == .queued)
        return world
    }

    private func demanded() throws -> (world: ElectionWorld, ratification: ProposalID) {
        let world = try passed()
        try world.net.petition(.reopen, world.id, signers: 1)
        return (world, try #require(try world.net.awaitRatification(of: world.id)))
    }

    @Test func `a regular election seats its winners after at least the delay`() throws {
        let world = try passed(delay: 3)
        let net = world.net
        #expect(try net.proposal(world.id).eta == net.now.advanced(by: 3 * Self.day))
        #expect(try net.awaitRatification(of: world.id) == nil)
        #expect(world.board?.roster.members == Self.winners)
    }

    @Test(
        arguments: [
            (.electing(), 0), (.electing(), 200 * day), (.electing(term: 90 * day), 100 * day),
            (.electing(threshold: 3), 100 * day), (.electing(seats: 2), 100 * day),
        ] as [(Decision, UInt64)])
    func `an irregular election needs a ratification with a quorum`(plan: Decision, term: UInt64)
        throws
    {
        let isPair = [plan].election?.seats == 2
        let world = try passed(
            plan, boardTerm: term, weights: isPair ? [5_000, 5_000] : [3_400, 3_300, 3_300])
        let id = try #require(try world.net.awaitRatification(of: world.id))
        try world.net.vote(.allYes, on: id, by: Community.operators.prefix(2))
        #expect(try world.net.skipToEnd(of: world.id) == .rejected)
        #expect(world.board?.roster == CommitteeWorld.trio)
        #expect(!world.list.candidates.contains { $0.wasSeated })
    }

    @Test func `a demanded ratification needs no quorum, and seats as the election`() throws {
        let (world, id) = try demanded()
        let net = world.net
        #expect(try net.petition(.reopen, world.id, signers: 2) == "gov.petition_closed")
        try net.vote(.allYes, on: id, by: Community.operators.prefix(2))
        try net.vote(BallotWeights(veto: 10_000), on: id, by: [Mainnet.alice])
        #expect(try net.proposal(id).vote?.tally.veto == 0)
        try net.chain.auditRecords()
        #expect(try net.skipToEnd(of: id) == .executed)
        #expect(try net.proposal(world.id).status == .executed)
        #expect(world.list.candidates.allSatisfy { $0.wasSeated })
        let state = State(over: net.chain.state)
        let seating: Committee.Seating? = state.read(.committees(.elected(CommitteeWorld.board)))
        #expect(try seating?.row == world.vote().row)
        #expect(Tenures.find(CommitteeWorld.board, in: state)?.isAppointed == false)
    }

    @Test func `an election that leaves a seat empty is ratified, and records all its seats`()
        throws
    {
        let world = try passed(weights: [5_000, 5_000])
        let id = try #require(try world.net.awaitRatification(of: world.id))
        try world.net.vote(.allYes, on: id, by: Community.operators.prefix(1))
        #expect(try world.net.skipToEnd(of: world.id) == .executed)
        let view = CommitteeQueries.committee(CommitteeWorld.board, over: world.net.chain.state)
        #expect(view?.committee.members.count == 2 && view?.tenure?.seats == 3)
    }

    @Test func `the election stays queued while its ratification is reopened`() throws {
        let (world, id) = try demanded()
        try world.net.vote(.allYes, on: id, by: Community.operators.prefix(2))
        try world.net.skip(days: 7)
        try world.net.petition(.reopen, id, signers: 2)
        try world.net.wait(days: 5)
        #expect(try world.net.proposal(world.id).status == .queued)
        #expect(GovernanceQueries.lastProposal(over: world.net.chain.state) == id)
        #expect(try world.net.skipToEnd(of: world.id) == .executed)
    }

    @Test(arguments: [[0], [1], [0, 1]])
    func `a restart that cancels either proposal ends both`(targets: [Int]) throws {
        let (world, id) = try demanded()
        try world.net.restart(cancelling: targets.map { [world.id, id][$0] })
        for each in [world.id, id] { #expect(try world.net.proposal(each).status == .cancelled) }
        try world.net.chain.auditRecords()
    }

    @Test func `a petition that cancels the election ends its ratification`() throws {
        let (world, id) = try demanded()
        try world.net.petition(.cancel, world.id, signers: 4)
        #expect(try world.net.proposal(id).status == .cancelled)
        try world.net.chain.auditRecords()
    }

    @Test func `a passed cancellation of the election holds its ratification`() throws {
        let (world, id) = try demanded()
        let net = world.net
        try net.vote(.allYes, on: id, by: Community.operators.prefix(2))
        try net.skip(days: 7)
        try net.sendNext(at: #require(try net.proposal(id).eta).lowered(by: 1_800_000))
        let cancellation = try net.propose([.cancelQueued(world.id)])
        for voter in Community.accounts {
            _ = try net.attempt(net.ballot(on: cancellation), from: voter)
        }
        try net.sendNext(at: net.now.advanced(by: 2_400_000))
        try net.append([])
        #expect(try net.outcome(of: id) == .cancelled)
    }

    /// The third winner has less than the minimum share of version 5.
    @Test func `the archive restores an election with the fixed minimum share`() throws {
        let world = try passed(weights: [4_650, 4_650, 700])
        let net = world.net
        #expect(try net.skipToEnd(of: world.id) == .executed)
        let full = try #require(GovernanceQueries.proposal(world.id, over: net.chain.state))
        let bytes = try #require(ArchivedProposal(full)).encoded()
        for _ in 0..<4 { try net.skip(days: 45) }
        let receipt = try #require(GovernanceQueries.proposal(world.id, over: net.chain.state))
        let restored = try ArchivedProposal(decoding: bytes).restoring(receipt)
        #expect(receipt.proposal.isReceipt && restored?.proposal.vote?.winners == [0, 1, 2])
    }

    @Test func `a seating after the election opened expires its ratification`() throws {
        let world = try passed()
        let appointment = try world.net.approve(.appointing())
        try world.net.petition(.reopen, world.id, signers: 1)
        let id = try #require(try world.net.awaitRatification(of: world.id))
        try world.net.vote(.allYes, on: id, by: Community.operators)
        #expect(try world.net.skipToEnd(of: world.id) == .expired)
        #expect(try world.net.proposal(appointment).status == .executed)
    }

    @Test func `no ballot raises the minimum share`() throws {
        let world = try ElectionWorld(revision: .six)
        try world.openVote(candidates: 4)
        try world.cast(8_000, 2_000, by: 0..<2)
        // A twelfth of the 20 % quorum.
        let minimum = try world.vote().totalPower.dividedUp(by: 60)
        try world.cast(10_000, by: 2..<12)
        #expect(try world.vote().election?.minimumVotes == minimum)
        #expect(try world.vote().election?.leaders == [0, 1])
    }

    @Test func `votes that were open at the upgrade keep the rules of version 5`() throws {
        let net = try CommitteeWorld(term: 0, revision: .five).net
        let upgrade = try net.approveUpgrade()
        try net.skip(days: 14)
        try net.skip(days: 4)
        try net.send(.community(.propose(.of([[.electing()]]), discussion: Self.day)))
        let id = GovernanceQueries.lastProposal(over: net.chain.state)
        for member in Community.members.suffix(3) {
            try net.send(.committee(.stand(id, deposit: .whole(100))), from: member)
        }
        try net.wait(hours: 25)
        try net.activate(upgrade)
        let view = try #require(GovernanceQueries.proposal(id, over: net.chain.state))
        for voter in Community.operators { try net.send(view.approval, from: voter) }
        // Under version 6, an election in mid-term would need a ratification.
        #expect(try net.awaitRatification(of: id) == nil)
        #expect(try net.proposal(id).status == .executed)
    }
}
