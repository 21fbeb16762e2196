import API
import ArgumentParser
import Chain
import Codec
import Consensus
import Cryptography
import Foundation
import GenesisTool
import Host
import Terminal
import TestScale
import Testing

@testable import OperatorCommands
@testable import Simulator

/// What `althing node join` asks of the person before it makes a home.
@Suite(.live) struct TrustRootTests {
    private static let day: UInt64 = 86_400_000

    /// Of a chain whose stake is bound for 21 days.
    private static func genesis() -> Genesis {
        var genesis = Cast(WorldPlan(seed: 1, validators: 4)).genesis
        genesis.parameters = Parameters(kind: .test)
        return genesis
    }

    @Test(arguments: [(0, true), (1, false)] as [(UInt64, Bool)])
    func `a genesis and a checkpoint vouch for two thirds of the unbonding time`(
        late: UInt64, isRecent: Bool
    ) throws {
        let genesis = Self.genesis()
        let root = TrustRoot(genesis: genesis, now: genesis.time.advanced(by: 14 * Self.day + late))
        #expect(root.isGenesisEnough == isRecent)
        var end = try Self.proof(endedAt: genesis.time).end.header
        #expect(((try? root.checkAge(of: end)) != nil) == isRecent)
        end.timestamp = end.timestamp.advanced(by: 1)
        try root.checkAge(of: end)
    }

    @Test func `the trusting period follows a vote, has a cap, and is configurable`() throws {
        var genesis = Self.genesis()
        try genesis.parameters.set(.general(.unbonding), to: .integer(120 * Self.day))
        var root = TrustRoot(genesis: genesis, now: genesis.time.advanced(by: 15 * Self.day))
        #expect(!root.isGenesisEnough)
        root.limit = 100 * Self.day
        #expect(root.isGenesisEnough)
        root.unbonding = 21 * Self.day
        #expect(!root.isGenesisEnough)
    }

    @Test func `the genesis of a chain of development is enough for ever`() {
        let genesis = Cast(WorldPlan(seed: 1, validators: 4)).genesis
        #expect(TrustRoot(genesis: genesis, now: Timestamp(.max)).isGenesisEnough)
    }

    @Test func `a stranger's checkpoint is taken only with a yes`() throws {
        let root = TrustRoot(genesis: Self.genesis(), now: .now)
        for told in [Checkpoint(epoch: .zero, hash: .zero), nil] {
            let error = #expect(throws: CommandError.self) {
                try root.confirm(told, isConfirmed: false, isTerminal: false)
            }
            #expect(error?.code == "confirm.needed" && error?.exit == .refused)
            try root.confirm(told, isConfirmed: true, isTerminal: false)
        }
    }

    private static func proof(
        endedAt time: Timestamp
    ) throws -> (validators: ValidatorSet, end: EpochProof.End) {
        var chain = try ServedChain(epochLength: 16)
        try chain.makeBlock(isSigned: true)
        let head = try #require(chain.blocks.finalizedHead(at: chain.head))
        var header = head.header
        header.timestamp = time
        return (
            try chain.genesis.validatorSet(),
            EpochProof.End(header: header, finalization: head.certificate.value)
        )
    }

    /// The genesis is years old. `GIVEN` stands for the checkpoint of the node at the URL.
    @Test(arguments: [
        (1, "", "confirm.needed"), (15, "--yes", "checkpoint.old"),
        (15, "--checkpoint GIVEN", "checkpoint.old"),
        (1, "--checkpoint 0:" + Digest.zero.hex, "checkpoint.other"),
    ])
    func `a join of an old chain without a recent checkpoint makes no home`(
        days: Int, flags: String, code: String
    ) async throws {
        let genesis = Self.genesis()
        let (validators, end) = try Self.proof(
            endedAt: Timestamp.now.lowered(by: UInt64(days) * Self.day))
        let checkpoint = Checkpoint(epoch: .zero, hash: end.header.hash)
        let status = try Sample.text(
            StatusJSON.self,
            """
            {"genesisHash": "\(genesis.hash.hex)", "oldestHeight": "1",
             "checkpoint": "\(checkpoint)"}
            """)
        let node = try StubNode { request in
            if request.line.hasSuffix("/status") { return .answer(200, status) }
            if request.line.hasSuffix("/genesis") { return .bytes(genesis.encoded()) }
            return .bytes(EpochProofs([EpochProof(validators: validators, end: end)]).encoded())
        }
        let shell = try PastingShell()
        let result = try await shell.run(
            "althing node join \(node.address) --home node --genesis-hash \(genesis.hash.hex) "
                + "--peer-address 127.0.0.1:$PORT --api-address 127.0.0.1:$((PORT + 1)) "
                + flags.replacing("GIVEN", with: "\(checkpoint)"), seconds: 90)
        #expect(result.code == 6 && result.output.contains("error[\(code)]"), "\(result.output)")
        #expect(try await shell.run("test -e node", seconds: 90).code == 1)
        withExtendedLifetime(node) {}
    }
}
