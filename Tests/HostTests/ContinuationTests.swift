import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import LightClient
import StateTree
import TestScale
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

    @Test(arguments: [3, 16, 31] as [UInt64], Revision.newestTwo)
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

    @Test func `format 2 has another hash, and its derived fields are verified`() throws {
        let old = try Self.old(height: 20)
        let header = try #require(old.blocks.header(at: old.head))
        var genesis = Ledger.genesis(
            after: header, without: old.cast.members[2...].map(\.operatorAddress),
            terms: Continuation.Terms(), at: header.timestamp.advanced(by: 1), over: old.state)
        #expect(try genesis.hash != Self.genesis(after: old).hash)
        #expect(try Genesis(decoding: genesis.encoded()) == genesis)
        #expect(genesis.lineage.map(\.genesisHash) == [old.genesis.hash])
        _ = try Self.found(genesis, on: old)
        // It would overstate the power that the restart keeps.
        genesis.continuation?.terms?.lostSeats.removeLast()
        #expect(throws: ContinuationProblem.self) { try Self.found(genesis, on: old) }
    }

    @Test(arguments: [1_024, 1 << 20])
    func `a kept snapshot proves every key and every absence`(chunkBytes: Int) throws {
        let old = try Self.old(height: 20)
        let folder = try old.snapshot(chunkBytes: chunkBytes).folder
        let present = old.state.entries(from: [], to: [.max], limit: .max).map(\.key)
        for key in present.prefix(60) + (0..<40).map({ [0xEE, UInt8($0)] }) {
            let record = try #require(folder.record(of: key)).record
            #expect(record.value == old.state.value(for: key))
            #expect(record.holds(under: old.state.root))
        }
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
        #expect(checked.header.stateRoot == new.state.root)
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

    /// What a forger may do to the state of block 20, which lies in epoch 1.
    private static func forgeries(of old: ServedChain) throws -> [StateWrite] {
        let needed: [StateKey] = [
            .chainFacts, .parameters, .asset(.native), .supply(.native), .currentEpoch,
            .epoch(Epoch(1)), .epoch(Epoch(2)), .validatorSet(Epoch(1)), .validatorSet(Epoch(2)),
        ]
        let member = old.cast.members[0]
        let optional: [StateKey] = [
            .pauses, .upgrades(.version), .revisions, .chainClock,
            .validator(member.operatorAddress), .operatorOfKey(try #require(member.consensusKey)),
        ]
        let plans = [(40, 33), (0, .max), (33, .max)].map {
            EpochRecord(first: Height($0), last: Height($1))
        }
        return needed.map { StateWrite(key: $0.bytes, value: nil) }
            + (needed + optional).map { StateWrite(key: $0.bytes, value: [0xFF]) }
            + plans.map { StateWrite(key: StateKey.epoch(Epoch(2)).bytes, value: $0.encoded()) }
    }

    @Test func `a forged state is refused though a forged genesis names it`() throws {
        let old = try Self.old(height: 20)
        var genesis = try Self.genesis(after: old)
        let real = try #require(genesis.continuation)
        var header = try #require(old.blocks.header(at: old.head))
        for write in try Self.forgeries(of: old) {
            let disk = NodeDisk(old.disk.memory)
            disk.commit(StateTree.apply([write], version: 21, over: old.state), with: [])
            let state = try #require(disk.state())
            header.stateRoot = state.root
            genesis.continuation = Continuation(
                genesisHash: real.genesisHash, height: real.height, blockHash: header.hash,
                stateRoot: header.stateRoot, firstEpoch: real.firstEpoch, seats: real.seats,
                absent: real.absent)
            let problem = #expect(throws: ContinuationProblem.self, "\(write)") {
                try Ledger.found(genesis, after: header, over: state)
            }
            #expect(problem?.path == "continues.stateRoot", "\(write)")
        }
    }

    /// The state of a forgery as a snapshot, whose finalization nobody checks here.
    private static func snapshot(
        of old: ServedChain, with write: StateWrite
    ) throws -> SnapshotShelf<NodeDisk>.Entry {
        let head = try #require(old.blocks.finalizedHead(at: old.head))
        let disk = NodeDisk(old.disk.memory)
        disk.commit(StateTree.apply([write], version: 21, over: old.state), with: [])
        let state = try #require(disk.state())
        var header = head.header
        header.stateRoot = state.root
        let folder = SnapshotFolder(path: "fetched", on: NodeDisk())
        var maker = try SnapshotMaker(state, after: header, head.certificate.value, into: folder)
        try folder.write(EpochProofs([old.proofs[0]]), as: "epochs-0")
        return (try maker.finish(), folder)
    }

    @Test func `a node does not take a state without its frame though validators sign it`() throws {
        let old = try Self.old(height: 20)
        // An epoch that ends with the last number is a frame; only a new chain has no room there.
        let endless = EpochRecord(first: Height(33), last: Height(.max)).encoded()
        let more = [
            StateWrite(key: StateKey.epoch(.zero).bytes, value: [0xFF]),
            StateWrite(key: StateKey.validatorSet(.zero).bytes, value: [0xFF]),
        ]
        for write in try Self.forgeries(of: old).filter({ $0.value != endless }) + more {
            let (manifest, folder) = try Self.snapshot(of: old, with: write)
            let error = #expect(throws: StorageError.self, "\(write)") {
                try folder.install(manifest, of: old.genesis, into: BlockStore(NodeDisk()))
            }
            #expect(error?.description.contains("forged") == true && folder.manifest == nil)
        }
    }

    @Test func `a genesis is made of a state of which nothing but the frame can be read`() throws {
        let old = try Self.old(height: 20)
        let header = try #require(old.blocks.header(at: old.head))
        let genesis = try Self.genesis(after: old)
        var refused = 0
        for entry in old.state.entries(from: [], to: [.max], limit: .max) {
            let disk = NodeDisk(old.disk.memory)
            let write = StateWrite(key: entry.key, value: [0xFF])
            disk.commit(StateTree.apply([write], version: 21, over: old.state), with: [])
            let state = try #require(disk.state())
            guard Ledger.hasFrame(state, after: header) else {
                refused += 1
                continue
            }
            let absent = try #require(genesis.continuation).absent
            #expect(
                Ledger.genesis(after: header, without: absent, at: genesis.time, over: state)
                    == genesis)
        }
        #expect(refused > 10)
    }

    @Test func `a genesis cannot begin where the numbers end`() throws {
        var genesis = try Self.genesis(after: try Self.old(height: 3))
        let real = try #require(genesis.continuation)
        genesis.continuation = Continuation(
            genesisHash: real.genesisHash, height: Height(.max), blockHash: real.blockHash,
            stateRoot: real.stateRoot, firstEpoch: Epoch(1 << 62), seats: real.seats, absent: [])
        #expect(genesis.check().map(\.path) == ["continues.height", "continues.firstEpoch"])
    }

    @Test func `a genesis that continues a state adds nothing to it`() throws {
        let old = try Self.old(height: 3)
        var genesis = try Self.genesis(after: old)
        genesis.accounts = old.genesis.accounts
        #expect(genesis.check().map(\.path) == ["accounts"])
    }
}
