import AlthingClient
import Chain
import Cryptography
import Testing

@testable import LightClient

/// A client verifies blocks from before the epochs that it keeps.
@Suite struct PastEpochTests {
    /// More epochs than one page of proofs holds.
    private static let long = Result {
        var chain = try SignedChain()
        for _ in 0..<445 { try chain.append() }
        return chain
    }

    private let chain: SignedChain

    init() throws { chain = try Self.long.get() }

    private func check(
        _ block: BlockProof, by client: inout LightClient, at now: Timestamp? = nil,
        proofs: [EpochProof]? = nil
    ) async throws -> Header {
        try await client.check(block, at: now ?? chain.head.timestamp) {
            Array((proofs ?? chain.epochs).dropFirst(Int($0.value)).prefix(EpochProofs.countMax))
        }.header
    }

    private func current() async throws -> LightClient {
        var client = try LightClient(chain.genesis)
        _ = try await check(try #require(chain.blocks.last), by: &client)
        return client
    }

    @Test(arguments: [0, 3, 4, 44, 200, 400])
    func `an old block is verified by a current client and by a new one`(index: Int) async throws {
        let block = chain.blocks[index]
        var client = try await current()
        let before = client
        #expect(try await check(block, by: &client) == block.header)
        #expect(client == before)
        client = try LightClient(chain.genesis)
        #expect(try await check(block, by: &client) == block.header)
    }

    @Test func `proofs that skip, swap or lack an epoch are refused`() async throws {
        var (skipping, swapping) = (chain.epochs, chain.epochs)
        skipping.remove(at: 50)
        swapping.swapAt(9, 8)
        for proofs in [skipping, swapping, Array(chain.epochs.prefix(60)), []] {
            var client = try await current()
            await #expect(throws: LightClientError.self) {
                try await check(chain.blocks[41], by: &client, proofs: proofs)
            }
        }
    }

    @Test func `a long unbonding period does not extend trust beyond 14 days`() async throws {
        var client = try await current()
        (client.unbonding, client.isForgeable) = (90 * Milliseconds.day, false)
        let end = client.time.advanced(by: 14 * Milliseconds.day)
        #expect(client.isTrusted(at: end))
        #expect(!client.isTrusted(at: end.advanced(by: 1)))
    }

    @Test func `validators that have left count only within the trusting period`() async throws {
        var client = try await current()
        let key = SigningKey(seed: [UInt8](repeating: 9, count: 32)).publicKey
        let strangers = try ValidatorSet([Validator(key: key, power: 1)])
        client.unbonding = 3_000_000
        let (block, later) = (chain.blocks[41], chain.head.timestamp.advanced(by: 2_000_000))
        var unchanged = client
        #expect(try await check(block, by: &unchanged, at: later) == block.header)
        client.epochs = [FollowedEpoch(client.beginning, strangers, of: client.chainID)]
        #expect(try await check(block, by: &client) == block.header)
        await #expect(throws: LightClientError.self) {
            try await check(block, by: &client, at: later)
        }
    }
}
