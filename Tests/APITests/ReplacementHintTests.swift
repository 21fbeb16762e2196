import Chain
import Codec
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct ReplacementHintTests {
    @Test func `a replacement that offers too little is told how much gets in`() async throws {
        let chain = FakeChain()
        var refusal = Refusal(Reason("pool.replacement_underpriced"), mayBeCuredByWaiting: false)
        chain.refuse(refusal)
        refusal.leastFee = Amount(11_250)
        chain.object(refusal)
        try await withServer(chain) { client in
            let answer = try await client.post("/v1/txs", chain.transfer().encoded())
            #expect(answer.status == 422)
            #expect(answer.code == "pool.replacement_underpriced")
            #expect(answer.string("hint") == "Offer at least 0.01125 ALT.")
        }
    }
}
