import Chain
import Codec
import Consensus
import Cryptography
import GenesisTool
import Host
import Ledger
import StateTree
import TestScale
import Testing

@testable import OperatorCommands
@testable import Simulator

/// The real program gets a state and a genesis that a forger has made for each other, in a home
/// that has no other genesis to hold them against.
@Suite(.live, .serialized) struct ForgedStateTests {
    enum Forgery: CaseIterable {
        case noEpoch
        /// The founding block reads it, and cannot.
        case unreadablePool
        /// Rewards are added to it.
        case fullSupply
        /// No block reads it before its owner pays.
        case unreadableBalance
        case tokensFromNothing

        func write(on cast: Cast) -> (key: StateKey, value: [UInt8]?) {
            let balance = StateKey.balance(cast.clients[1].address, .native)
            return switch self {
            case .noEpoch: (.currentEpoch, nil)
            case .unreadablePool: (.staking(.pool(cast.members[0].operatorAddress)), [0xFF])
            case .fullSupply: (.supply(.native), Amount(.max).encoded())
            case .unreadableBalance: (balance, [0xFF])
            case .tokensFromNothing: (balance, Amount(1 << 60).encoded())
            }
        }

        var words: String {
            switch self {
            case .noEpoch: "epochs are missing"
            case .unreadablePool, .unreadableBalance: "its records are unreadable"
            case .fullSupply: "unusable state"
            case .tokensFromNothing: "all balances sum to"
            }
        }
    }

    /// Writes `last.snapshot` and `new.json`.
    private static func write(_ forgery: Forgery?, into folder: String) throws {
        var old = try ServedChain(epochLength: 16, validators: 4)
        for _ in 0..<20 { try old.makeBlock(isSigned: true) }
        let head = try #require(old.blocks.finalizedHead(at: old.head))
        var header = head.header
        var genesis = Ledger.genesis(
            after: header, without: [old.cast.members[3].operatorAddress],
            at: header.timestamp.advanced(by: 1), over: old.state)
        if let (key, value) = forgery?.write(on: old.cast) {
            let write = StateWrite(key: key.bytes, value: value)
            old.disk.commit(StateTree.apply([write], version: 21, over: old.state), with: [])
        }
        let (state, real) = (try #require(old.disk.state()), try #require(genesis.continuation))
        header.stateRoot = state.root
        genesis.continuation = Continuation(
            genesisHash: real.genesisHash, height: real.height, blockHash: header.hash,
            stateRoot: header.stateRoot, firstEpoch: real.firstEpoch, seats: real.seats,
            absent: real.absent)
        try GenesisFile.write(genesis, to: folder + "/new.json")
        let chunks = SnapshotFolder(path: "made", on: NodeDisk())
        var maker = try SnapshotMaker(state, after: header, head.certificate.value, into: chunks)
        let manifest = try maker.finish()
        try SnapshotFile.write(manifest, to: folder + "/last.snapshot") { add in
            for index in manifest.prefixes.indices {
                try add(.chunk(set: manifest.id, try #require(chunks.chunk(index))))
            }
        }
    }

    /// - Returns: what the command says, and what the home's data are afterwards.
    private static func restore(
        _ forgery: Forgery?
    ) async throws -> (result: PastingShell.Result, data: String) {
        let (folder, shell) = (try ScratchFolder(), try PastingShell())
        try write(forgery, into: folder.path)
        let prepared = try await shell.run(
            "cd '\(folder.path)' && althing init --home late --genesis new.json -q", seconds: 90)
        try #require(prepared.code == 0, "\(prepared.output)")
        let result = try await shell.run(
            "althing snapshot restore last.snapshot --home late", seconds: 90)
        let data = try await shell.run("ls '\(folder.path)/late/data'", seconds: 90).output
        withExtendedLifetime(folder) {}
        return (result, data)
    }

    @Test func `a true state is taken`() async throws {
        let (result, data) = try await Self.restore(nil)
        #expect(result.code == 0, "\(result.output)")
        #expect(data.contains("db") && !data.contains("rehearsal"))
    }

    @Test(arguments: Forgery.allCases)
    func `a forged state is refused with a sentence, and leaves nothing`(
        _ forgery: Forgery
    ) async throws {
        let (result, data) = try await Self.restore(forgery)
        #expect(result.code == 6, "\(result.output)")
        #expect(result.output.contains("error[snapshot.forged]"), "\(result.output)")
        #expect(result.output.contains(forgery.words), "\(result.output)")
        #expect(!data.contains("db") && !data.contains("rehearsal"))
    }
}
