import Chain
import Codec
import Cryptography
import Ledger
import StateTree
import Testing

@testable import LightClient

/// A client without a node of its own believes what validators sign, and nothing else.
@Suite struct LightClientTests {
    private let chain: SignedChain

    init() throws {
        chain = try SignedChain.ofThreeEpochs()
    }

    @Test func `from the genesis on, each epoch shows the next one's validators`() throws {
        var client = try LightClient(chain.genesis)
        #expect(client.nextEpoch == .zero)
        let isMore = try client.follow(chain.epochs)
        #expect(!isMore)
        #expect(client.nextEpoch == Epoch(2))
        let block = try client.check(try #require(chain.blocks.last), at: chain.head.timestamp)
        #expect(block.header.height == Height(11))
        #expect(chain.instance.validators.isQuorum(block.power))
        #expect(block.totalPower == 4_006_000_000 + 77_000_000)
    }

    @Test(arguments: [0, 1])
    func `a checkpoint's own block is verified, under the right chain ID only`(epoch: Int) throws {
        let end = try #require(chain.ended[epoch].end?.header)
        let block = try #require(chain.blocks.first { $0.header == end })
        func check(on chainID: ChainID) throws -> Header {
            var client = try LightClient(
                Checkpoint(epoch: end.epoch, hash: end.hash), chain.epochs[epoch],
                base: chain.ended[..<epoch].last?.end?.header.hash, of: chainID)
            return try client.check(block, at: chain.head.timestamp).header
        }
        #expect(try check(on: chain.genesis.chainID) == end)
        let other = try #require(ChainID("other"))
        #expect(throws: LightClientError.self) { try check(on: other) }
    }
}
