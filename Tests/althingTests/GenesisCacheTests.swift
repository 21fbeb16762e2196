import API
import Chain
import Codec
import Cryptography
import Foundation
import GenesisTool
import Testing

@testable import CommandSupport

@Suite struct GenesisCacheTests {
    private static func genesis(holders: UInt64) throws -> Genesis {
        let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
            .appendingPathComponent("../../Genesis/devnet.json")
        var genesis = try GenesisFile.read(file.path)
        genesis.accounts += (0..<holders).map {
            GenesisAccount(
                address: Address(module: 999, number: $0),
                balances: [AssetBalance(amount: Amount(1_000_000))])
        }
        return genesis
    }

    @Test(arguments: [(10, 3), (4_000, 2)] as [(UInt64, Int)])
    func `a large genesis is downloaded again only if its copy is damaged`(
        holders: UInt64, downloads: Int
    ) async throws {
        let (genesis, home) = (try Self.genesis(holders: holders), try ScratchFolder())
        let node = try StubNode { _ in .bytes(genesis.encoded()) }
        let chain = try ChainInfo(ChainJSON(ChainDescription(genesis), genesis.parameters))
        let client = try Client(base: node.address)
        for _ in 0..<2 { #expect(try await client.lineage(of: chain, home: home.path).isEmpty) }
        let other = try Self.genesis(holders: 1).encoded()
        try? Data(other).write(
            to: URL(fileURLWithPath: "\(home.path)/light/genesis-\(genesis.hash.hex)"))
        #expect(try await client.lineage(of: chain, home: home.path).isEmpty)
        #expect(node.requests.count == downloads)
    }
}
