import Chain
import Host
import Ledger
import Testing

@testable import Simulator

@Suite struct CommunityWorkloadTests {
    @Test func `validators agree on elections and streams, and archive the debate`() {
        var plan = WorldPlan(seed: 1, validators: 4)
        plan.revision = .newest
        plan.milliseconds = 40_000
        plan.load = WorldPlan.Load(perSecondThousandths: 8_000, accounts: 4)
        plan.load.communityPermille = 1_000
        let world = World(plan)
        #expect(world.run().violations.isEmpty)
        for node in world.nodes {
            let (state, archive) = (node.published, GovernanceArchive(BlockStore(node.disk)))
            let proposals = GovernanceQueries.proposals(limit: 100, over: state).map(\.proposal)
            #expect(proposals.contains { $0.status == .executed && $0.winner != nil })
            #expect(proposals.contains { $0.revisions.count > 1 && $0.comments.count > 1 })
            for proposal in proposals {
                let thread = (0..<proposal.comments.count).compactMap {
                    archive.comment($0 + 1, on: proposal.id)?.header
                }
                #expect(thread.count == proposal.comments.count)
                #expect(proposal.comments.ends(with: Array(thread.reversed())))
            }
            let streams = Queries.streams(limit: 100, at: node.head.timestamp, over: state)
            #expect(streams.contains { $0.record.claimed > .zero })
            #expect(streams.contains { $0.record.advanced ?? .zero > .zero })
        }
    }

    @Test func `validators agree on an elected committee and its motions`() {
        var plan = WorldPlan(seed: 1, validators: 4)
        plan.revision = .newest
        plan.milliseconds = 30_000
        plan.load = WorldPlan.Load(perSecondThousandths: 8_000, accounts: 4)
        plan.load.committeePermille = 1_000
        let world = World(plan)
        #expect(world.run().violations.isEmpty)
        for node in world.nodes {
            let all = CommitteeQueries.committees(.all, limit: 100, over: node.published)
                .map(\.committee)
            #expect(all.contains { $0.isElected && !$0.executed.isEmpty })
            #expect(all.contains { !$0.isElected && !$0.executed.isEmpty })
            #expect(all.contains { !$0.discarded.isEmpty })
        }
    }
}
