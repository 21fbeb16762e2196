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
}
