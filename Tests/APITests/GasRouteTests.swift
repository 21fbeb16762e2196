import Chain
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live, .timeLimit(.minutes(10)))
struct GasRouteTests {
    private static func price(_ value: Any?) -> [Int]? {
        (value as? [String: Int]).flatMap { fields in
            ["numerator", "denominator"].compactMap { fields[$0] }
        }
    }

    @Test func `gas has a floor, and a price once somebody paid`() async throws {
        let chain = FakeChain()
        chain.makeBlocks(3)
        try await withServer(chain) { client in
            let quiet = try await client.get("/v1/gas")
            #expect(quiet.keys == ["entering", "least", "paid"])
            #expect(quiet["paid"] is [String: Any] == false)
            #expect(Self.price(quiet["least"]) == [1, 1_000])
            #expect(Self.price(quiet["entering"]) == [1, 1_000])
            chain.makeBlock(of: [chain.transfer(), chain.transfer(sequence: 1)])
            chain.makeBlock()
            let paid = try await client.get("/v1/gas")["paid"] as? [String: Any]
            #expect(paid?["blocks"] as? Int == 1)
            for name in ["low", "middle", "high"] {
                #expect(Self.price(paid?[name]) == [10_000, 1_000_000])
            }
        }
    }

    @Test func `a full pool wants more`() async throws {
        let chain = FakeChain()
        chain.fill(GasOffer(maxFee: Amount(800), gasLimit: 40_000))
        try await withServer(chain) { client in
            let answer = try await client.get("/v1/gas")
            #expect(Self.price(answer["least"]) == [1, 1_000])
            #expect(Self.price(answer["entering"]) == [900, 40_000])
        }
    }

    private static func offer(_ fee: UInt64, _ gas: UInt64) -> GasOffer {
        GasOffer(maxFee: Amount(fee), gasLimit: gas)
    }

    @Test func `prices are compared for each gas, and each block counts once`() throws {
        #expect(PaidPrices(of: [GasOffer]()) == nil)
        #expect(PaidPrices(of: [PaidPrices]()) == nil)
        let full = try #require(
            PaidPrices(of: [Self.offer(5, 1), Self.offer(9, 3), Self.offer(.max, .max)]))
        #expect(
            [full.low, full.middle, full.high]
                == [Self.offer(.max, .max), Self.offer(9, 3), Self.offer(5, 1)])
        let small = try #require(PaidPrices(of: [Self.offer(2, 1)]))
        let all = try #require(PaidPrices(of: [small, full, small]))
        #expect(all.low == Self.offer(.max, .max))
        #expect(all.middle == Self.offer(2, 1))
        #expect(all.high == Self.offer(5, 1))
    }
}
