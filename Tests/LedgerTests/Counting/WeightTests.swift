import Chain
import Codec
import Testing

@testable import Ledger

@Suite struct WeightTests {
    @Test func `a representative has a weight when the stake that it was lent is forgotten`() throws
    {
        var chain = TestChain()
        var world = GovernanceWorld()
        let id = try world.submit([])
        let representative = TestChain.nobody.address
        chain.edit { state in
            state.write(.proposal(id), world.proposal(id))
            state.write(.representation(.retracted(id, representative)), UInt64(7))
        }
        let weight = GovernanceQueries.weight(of: representative, on: id, over: chain.state)
        #expect(weight?.received == 7)
        #expect(weight?.power == 0)
    }

    @Test(arguments: [(UInt64(9), false), (10, true)])
    func `a weight says when its snapshot is below the horizon`(
        _ horizon: UInt64, _ isForgotten: Bool
    ) throws {
        var chain = TestChain()
        var world = GovernanceWorld()
        let id = try world.submit([])
        var proposal: Proposal = world.proposal(id)
        proposal.vote = ProposalVote(
            openedHeight: Height(10), openedAt: Timestamp(0), snapshot: Height(9), totalPower: 1,
            row: Parameters.development.row(proposal.track))
        chain.edit { state in
            state.write(.proposal(id), proposal)
            state.write(.staking(.traceHorizon), Height(horizon))
        }
        let weight = GovernanceQueries.weight(
            of: TestChain.nobody.address, on: id, over: chain.state)
        #expect(weight?.isForgotten == isForgotten)
    }
}
