import Chain
import Codec
import Cryptography
import Ledger
import LightClient
import StateTree
import Testing

@testable import Host
@testable import Simulator

/// A chain of four validators that is founded anew without two of them.
@Suite struct ContinuationTests {
    private static func old(height: UInt64, _ revision: Revision = .newest) throws -> ServedChain {
        var chain = try ServedChain(epochLength: 16, validators: 4, revision: revision)
        try chain.grow(to: height)
        return chain
    }

    private static func genesis(after chain: ServedChain) throws -> Genesis {
        let header = try #require(chain.blocks.header(at: chain.head))
        return Ledger.genesis(
            after: header, without: chain.cast.members[2...].map(\.operatorAddress),
            at: header.timestamp.advanced(by: 1), over: chain.state)
    }

    private static func found(_ genesis: Genesis, on chain: ServedChain) throws -> ServedChain {
        let disk = NodeDisk(isServed: true)
        var installer = try chain.installer(on: disk)
        try installer.finish(founding: genesis)
        return try ServedChain(chain.cast, disk, genesis: genesis)
    }

    @Test(arguments: [3, 16, 31] as [UInt64], Revision.allCases)
    func `the new chain has all balances and stake, and goes on through epochs`(
        height: UInt64, revision: Revision
    ) throws {
        let old = try Self.old(height: height, revision)
        let genesis = try Self.genesis(after: old)
        #expect(genesis.check().isEmpty)
        #expect(try Genesis(decoding: genesis.encoded()) == genesis)
        var new = try Self.found(genesis, on: old)
        #expect(new.head == Height(height + 1))
        #expect(Queries.chainFacts(over: new.state).genesisHash == genesis.hash)
        for client in old.cast.clients.map(\.address) {
            #expect(
                Queries.account(client, over: new.state) == Queries.account(client, over: old.state)
            )
        }
        #expect(Queries.bondedTotal(over: new.state) >= Queries.bondedTotal(over: old.state))
        for _ in 0..<3 {
            let seats = Queries.currentEpoch(over: new.state).validators.validators.map(\.key)
            #expect(Set(seats) == Set(old.cast.members[..<2].compactMap(\.consensusKey)))
            #expect(Invariants.violations(over: new.state).isEmpty)
            try new.grow(to: new.head.value + 16)
        }
        let gone = Queries.validator(operator: old.cast.members[3].operatorAddress, over: new.state)
        #expect(gone?.status == .jailed)
        #expect(try new.blocks.checkBlocks(of: genesis) == 48)
    }

    @Test func `a client follows the new chain from its genesis`() throws {
        let old = try Self.old(height: 20)
        var new = try Self.found(try Self.genesis(after: old), on: old)
        try new.grow(to: 60)
        var client = try LightClient(new.genesis)
        #expect(try !client.follow(new.proofs, signatures: ToySignature.check))
        let proof = try #require(new.blocks.proof(of: new.head))
        let checked = try client.check(
            proof, at: proof.header.timestamp, signatures: ToySignature.check)
        #expect(checked.header.stateRoot == new.state.root.hash)
    }

    @Test func `a genesis that says anything else than the state is refused`() throws {
        let old = try Self.old(height: 20)
        let genesis = try Self.genesis(after: old)
        let real = try #require(genesis.continuation)
        var (early, changed, fewer) = (genesis, genesis, genesis)
        early.time = old.genesis.time
        try changed.parameters.set("consensus.blockInterval", to: .integer(7))
        fewer.continuation = Continuation(
            genesisHash: real.genesisHash, height: real.height, blockHash: real.blockHash,
            stateRoot: real.stateRoot, firstEpoch: real.firstEpoch, seats: [real.seats[0]],
            absent: real.absent)
        let other = try Self.genesis(after: try Self.old(height: 19))
        for (genesis, path) in [
            (early, "time"), (changed, "parameters"), (fewer, "continues"), (other, "continues"),
        ] {
            let problem = #expect(throws: ContinuationProblem.self) {
                try Self.found(genesis, on: old)
            }
            #expect(problem?.path == path)
        }
    }

    @Test func `a genesis that continues a state adds nothing to it`() throws {
        let old = try Self.old(height: 3)
        var genesis = try Self.genesis(after: old)
        genesis.accounts = old.genesis.accounts
        #expect(genesis.check().map(\.path) == ["accounts"])
    }
}
