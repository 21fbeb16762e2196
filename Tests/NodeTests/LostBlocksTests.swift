import Chain
import Cryptography
import Testing

@testable import Node

@Suite struct LostBlocksTests {
    private static let block = Digest(.block, [1])

    private func lost(
        validators count: UInt8 = 1, key: UInt8 = 0, at height: UInt64 = 0, _ kind: VoteKind? = nil,
        forgotten: View = .zero, isSilent: Bool = false, hasBlock: Bool = false
    ) throws -> LostBlocks? {
        let keys = (0..<count).map { TestNetwork.consensusKey($0).publicKey }
        let instance = Instance(
            chainID: try #require(ChainID("lone")), epoch: Epoch(3),
            base: BlockSummary(
                hash: Digest(.block, [0]), height: .genesis, view: .zero, timestamp: Timestamp(0)),
            validators: try ValidatorSet(keys.map { Validator(key: $0, power: 1) }),
            boundary: Height(100), previousSeed: .zero, revision: .newest)
        let candidate = kind == .nullify ? nil : Candidate(parentView: .zero, blockHash: Self.block)
        let vote = kind.flatMap { Statement(kind: $0, candidate: candidate) }.map {
            Vote(
                epoch: Epoch(3), view: View(9), signer: 0, statement: $0,
                signature: TestNetwork.consensusKey(0).sign([1]))
        }
        return LostBlocks(
            TestNetwork.consensusKey(key).publicKey, in: instance, at: Height(height),
            votes: vote.map { [$0] } ?? [], forgotten: forgotten, isSilent: isSilent
        ) { hasBlock && $0 == Self.block }
    }

    @Test(arguments: [0, 70] as [UInt64])
    func `a block that the only validator made final and does not have is lost`(
        height: UInt64
    ) throws {
        let found = try #require(try lost(at: height, .finalize))
        #expect(found.height == Height(height))
        #expect(found.view == View(9))
        #expect(try lost(at: height, .finalize, hasBlock: true) == nil)
        #expect(try lost(at: height, .notarize) == nil, "it may have given the view up")
        #expect(try lost(at: height, .nullify) == nil)
        #expect(try lost(at: height) == nil)
    }

    @Test func `nothing is lost where others have the blocks`() throws {
        #expect(try lost(validators: 2, .finalize) == nil)
        #expect(try lost(key: 1, .finalize) == nil)
    }

    @Test func `what the record has forgotten was final`() throws {
        #expect(try lost(forgotten: View(5_000)) != nil)
        #expect(try lost(at: 5, forgotten: View(5_000)) == nil, "its end may be here")
        #expect(try lost(at: 5, forgotten: View(.max)) != nil, "the record knows a later epoch")
    }

    @Test func `a validator without its record and its blocks waits for an epoch that never comes`()
        throws
    {
        #expect(try lost(isSilent: true) != nil)
        #expect(try lost(at: 5, isSilent: true) == nil)
    }
}
