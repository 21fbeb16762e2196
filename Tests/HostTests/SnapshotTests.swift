import Chain
import Codec
import Consensus
import Cryptography
import Ledger
import LightClient
import Replica
import StateTree
import Testing

@testable import Host
@testable import Simulator

extension ServedChain {
    /// Makes blocks that each pay a new account.
    mutating func grow(to height: UInt64) throws {
        while head.value < height {
            let account = Address(Digest(.address, encoding: head).bytes)
            let payment = Action.transfer(to: account, asset: .native, amount: Amount(1 << 20))
            try makeBlock(of: [(0, payment)], isSigned: true)
        }
    }

    /// Of the newest state, in a folder of its own.
    func snapshot(chunkBytes: Int = 1_024) throws -> SnapshotShelf<NodeDisk>.Entry {
        let head = try #require(blocks.finalizedHead(at: head))
        let folder = SnapshotFolder(path: "made", on: NodeDisk())
        var maker = try SnapshotMaker(
            state, after: head.header, head.certificate.value, into: folder,
            chunkBytesMax: chunkBytes)
        return (try maker.finish(), folder)
    }

    var proofs: [EpochProof] {
        blocks.epochProofs(from: genesis.firstEpoch, limit: 100, over: state)
    }

    /// Has all chunks of the newest state, and has not finished.
    func installer(on disk: NodeDisk) throws -> SnapshotInstaller<NodeDisk> {
        let (manifest, folder) = try snapshot()
        var installer = SnapshotInstaller(manifest, into: BlockStore(disk))
        for index in manifest.prefixes.indices {
            let isTaken = installer.add(try #require(folder.chunk(index)))
            #expect(isTaken)
        }
        return installer
    }
}

@Suite struct SnapshotTests {
    private static let now = Timestamp(Cast.originMilliseconds + 1_000_000)

    private static func chain(height: UInt64) throws -> ServedChain {
        var chain = try ServedChain(epochLength: 16)
        try chain.grow(to: height)
        return chain
    }

    @Test func `an epoch's proof is served as soon as its last block is committed`() throws {
        let chain = try Self.chain(height: 32)
        let stored = chain.proofs
        #expect(stored.map { $0.end?.header.height } == [Height(16), Height(32), nil])
        // The node publishes the state first, and stores the proof after the next disk sync.
        chain.blocks.tables.write([.delete(.certificates, [UInt8(ascii: "e")] + bigEndian(1))])
        #expect(!chain.blocks.hasProof(of: Epoch(1)))
        #expect(chain.proofs == stored)
    }

    @Test(arguments: [5, 32, 37] as [UInt64])
    func `a node goes on from a snapshot, within an epoch and at its end`(height: UInt64) throws {
        var chain = try Self.chain(height: height)
        let disk = NodeDisk(isServed: true)
        var installer = try chain.installer(on: disk)
        installer.add(Array(chain.proofs.prefix(Int(height - 1) / 16)))
        #expect(disk.state() == nil)
        let isTaken = installer.finish()
        #expect(isTaken)
        var new = try ServedChain(chain.cast, disk).crashed()
        #expect(new.blocks.lowest == Height(height + 1))
        #expect(new.index.completeFrom == Height(height + 1))
        #expect(!new.index.isShort)
        try chain.grow(to: 50)
        try new.grow(to: 50)
        #expect(new.blocks.hash(at: Height(50)) == chain.blocks.hash(at: Height(50)))
        #expect(new.proofs == chain.proofs)
        #expect(try new.blocks.checkBlocks(of: new.genesis) == 50 - height)
    }

    @Test func `piles that go to files give the same entries, and leave no file behind`() throws {
        let chain = try Self.chain(height: 80)
        let (manifest, folder) = try chain.snapshot(chunkBytes: 100)
        let chunks = manifest.prefixes.indices.compactMap(folder.chunk).compactMap(manifest.open)
        let all = chain.state.entries(from: [], to: [.max], limit: .max)
        #expect(all.reduce(0) { $0 + $1.key.count } > 32 * 100)
        #expect(Set(chunks.flatMap(\.entries)) == Set(all))
        #expect(folder.disk.names(in: folder.path).count == manifest.prefixes.count + 1)
    }

    /// Proofs come from the tree's hashes down to the piles at depth 6, and from the entries below.
    @Test(
        arguments: [
            (1, 11, 0...0), (3, 11, 2...63), (300, 4_000, 0...0), (300, 1_000, 2...5),
            (300, 60, 7...12), (300, 11, 13...63),
        ] as [(UInt64, Int, ClosedRange<Int>)])
    func `chunks and proofs verify for shallow and deep cuts`(
        keys: UInt64, chunkBytes: Int, deepest: ClosedRange<Int>
    ) throws {
        let head = try #require(try Self.chain(height: 1).blocks.finalizedHead(at: Height(1)))
        // Each entry takes 11 bytes.
        let state = StoredTree(keys: keys).state
        var header = head.header
        header.stateRoot = state.root
        let folder = SnapshotFolder(path: "made", on: NodeDisk())
        var maker = try SnapshotMaker(
            state, after: header, head.certificate.value, into: folder, chunkBytesMax: chunkBytes)
        let manifest = try maker.finish()
        #expect(deepest.contains(try #require(manifest.prefixes.map(\.bits).max())))
        let disk = NodeDisk()
        var hashes = HashTrie.empty
        for index in manifest.prefixes.indices {
            let chunk = try #require(folder.chunk(index))
            #expect(chunk.bytes.count <= chunkBytes)
            hashes = disk.stage(try #require(manifest.open(chunk)))
            guard !chunk.proof.isEmpty else { continue }
            var proof = chunk.proof
            proof[index % chunk.proof.count] ^= 1
            #expect(manifest.open(Chunk(index: index, bytes: chunk.bytes, proof: proof)) == nil)
        }
        disk.commit(StateChanges(version: 1, staged: hashes), with: [])
        disk.tree.close()
        let installed = try #require(disk.state())
        #expect(installed.root == state.root && disk.tree.recoveries == 1)
        #expect(installed.entries(from: [], to: [.max], limit: .max) == state.memory.entries)
        try installed.checkTree()
    }

    @Test func `a state whose values do not give its root makes no snapshot`() throws {
        let chain = try Self.chain(height: 3)
        chain.disk.write([.put(.values, [9, 9], [1])])
        #expect(throws: StorageError.self) { try ServedChain(chain.cast, chain.disk).snapshot() }
    }

    @Test func `a damaged chunk is not served, and its snapshot is offered no more`() throws {
        let chain = try Self.chain(height: 16)
        let (manifest, folder) = try chain.snapshot()
        let disk = NodeDisk()
        for name in folder.disk.names(in: "made") {
            disk.store(folder.disk.read("made/\(name)") ?? [], at: "all/made-16/\(name)")
        }
        var answers = SnapshotAnswers(SnapshotShelf(root: "all", on: disk), chain.blocks)
        let question = ChunkMessage.question(ChunkQuestion(set: manifest.id, index: 1))
        #expect(answers.answer(question) == folder.chunk(1).map { .chunk(set: manifest.id, $0) })
        #expect(answers.answer(.snapshotsQuestion(above: Height(15))) == .snapshots([manifest]))
        #expect(answers.answer(.snapshotsQuestion(above: Height(16))) == .snapshots([]))
        disk.memory.damage("all/made-16/1", bit: 300)
        #expect(answers.answer(question) == nil)
        #expect(answers.answer(.snapshotsQuestion(above: .genesis)) == .snapshots([]))
    }

    // MARK: Trust

    private static func trust(
        _ manifest: SnapshotManifest, _ chain: ServedChain, _ checkpoints: [Checkpoint] = []
    ) throws -> SnapshotTrust {
        try SnapshotTrust(
            manifest, of: chain.genesis, checkpoints: checkpoints, signatures: ToySignature.check)
    }

    @Test func `a snapshot is final once the epochs up to its own and its checkpoint are followed`()
        throws
    {
        var chain = try Self.chain(height: 32)
        let manifest = try chain.snapshot().manifest
        try chain.grow(to: 70)
        let proofs = chain.proofs
        let hash = try #require(chain.blocks.hash(at: Height(64)))
        var trust = try Self.trust(manifest, chain, [Checkpoint(epoch: Epoch(3), hash: hash)])
        #expect(try trust.follow(Array(proofs[..<3]), at: Self.now) == [proofs[0]])
        #expect(trust.nextEpoch == Epoch(3))
        #expect(try trust.follow(Array(proofs[3...]), at: Self.now) == [])
        #expect(trust.nextEpoch == nil)
    }

    @Test(arguments: [(0, false), (3, false), (4, true)] as [(UInt64, Bool)])
    func `a history without the checkpoint is refused`(epoch: UInt64, isAhead: Bool) throws {
        var chain = try Self.chain(height: 32)
        let checkpoint = Checkpoint(epoch: Epoch(epoch), hash: .zero)
        var trust = try Self.trust(try chain.snapshot().manifest, chain, [checkpoint])
        try chain.grow(to: 70)
        #expect(throws: isAhead ? SnapshotTrust.Problem.incomplete : .otherCheckpoint(checkpoint)) {
            try trust.follow(chain.proofs, at: Self.now)
        }
    }

    /// A finalization by the keys of an epoch whose stake is free.
    private static func signed(
        _ header: Header, by set: ValidatorSet, on base: Digest, of chain: ServedChain
    ) -> Certificate {
        let statement = Statement.finalize(header.candidate)
        let instance = Instance.id(
            of: chain.genesis.chainID, header.epoch, base: base, validators: set.hash)
        let message = statement.signBytes(instance: instance, view: header.view)
        var bitmap = SignerBitmap(count: 1)
        bitmap.insert(0)
        return Certificate(
            epoch: header.epoch, view: header.view, statement: statement, isPartial: false,
            bitmap: bitmap, signatures: [ToySignature.sign(message, with: set.validators[0].key)])
    }

    @Test func `former validators cannot give a block of their epoch a later time`() throws {
        let chain = try Self.chain(height: 40)
        var header = try #require(chain.blocks.header(at: Height(10)))
        header.stateRoot = .zero
        header.timestamp = Self.now
        let finalization = Self.signed(
            header, by: chain.proofs[0].validators.set, on: chain.genesis.hash, of: chain)
        var trust = try Self.trust(
            SnapshotManifest(header: header, finalization: finalization, prefixes: [.whole]), chain,
            [try #require(chain.checkpoint)])
        #expect(throws: SnapshotTrust.Problem.otherHistory(.zero)) {
            try trust.follow(chain.proofs, at: Self.now)
        }
    }

    @Test func `former validators cannot lead to the checkpoint through a set of their own`() throws
    {
        let chain = try Self.chain(height: 40)
        let founders = chain.proofs[0].validators.set
        let own = try ValidatorSet([Validator(key: chain.cast.clients[0].key, power: 1)])
        var forged = try #require(chain.blocks.header(at: Height(16)))
        (forged.stateRoot, forged.nextSetHash) = (.zero, own.hash)
        let first = Self.signed(forged, by: founders, on: chain.genesis.hash, of: chain)
        let real = try #require(chain.blocks.header(at: Height(32)))
        let second = Self.signed(real, by: own, on: forged.hash, of: chain)
        var trust = try Self.trust(
            SnapshotManifest(header: forged, finalization: first, prefixes: [.whole]), chain,
            [Checkpoint(epoch: Epoch(1), hash: real.hash)])
        let proofs = [
            EpochProof(validators: founders, end: .init(header: forged, finalization: first)),
            EpochProof(validators: own, end: .init(header: real, finalization: second)),
        ]
        #expect(throws: SnapshotTrust.Problem.otherHistory(Epoch(1))) {
            try trust.follow(proofs, at: Self.now)
        }
    }

    @Test(arguments: [(23_000, true), (24_000, false)] as [(UInt64, Bool)])
    func `a snapshot may be two thirds of the unbonding time older than the checkpoint`(
        unbonding: UInt64, isTooOld: Bool
    ) throws {
        var chain = try Self.chain(height: 16)
        let manifest = try chain.snapshot().manifest
        try chain.grow(to: 40)
        let checkpoint = try #require(chain.checkpoint)
        var trust = try SnapshotTrust(
            manifest, of: chain.genesis, checkpoints: [checkpoint], signatures: ToySignature.check)
        trust.trustingMilliseconds = unbonding / 3 * 2
        if isTooOld {
            #expect(throws: SnapshotTrust.Problem.tooOld(checkpoint)) {
                try trust.follow(chain.proofs, at: Self.now)
            }
        } else {
            _ = try trust.follow(chain.proofs, at: Self.now)
            #expect(trust.isForgeable(at: Self.now))
            #expect(!trust.isForgeable(at: chain.genesis.time.advanced(by: 48_000)))
        }
    }

    @Test func `what was fetched under one checkpoint is not wanted under another`() throws {
        let chain = try Self.chain(height: 16)
        let manifest = try chain.snapshot().manifest
        let folder = SnapshotFolder(path: "fetched", on: NodeDisk())
        try folder.begin(under: chain.checkpoint, isOfNewNode: true)
        try folder.write(manifest, as: "wanted")
        #expect(folder.wanted(under: chain.checkpoint) == manifest)
        #expect(folder.wanted(under: nil) == nil)
        _ = SnapshotSync(.init(genesis: chain.genesis), into: folder, head: .genesis, at: .zero)
        #expect(folder.disk.names(in: "fetched").isEmpty)
    }

    @Test func `a snapshot that its peers have replaced is given up at once`() throws {
        var chain = try Self.chain(height: 16)
        let old = try chain.snapshot().manifest
        try chain.grow(to: 32)
        let new = try chain.snapshot().manifest
        var configuration = SnapshotSync<NodeDisk>.Configuration(genesis: chain.genesis)
        (configuration.signatures, configuration.lead) = (ToySignature.check, 0)
        let folder = SnapshotFolder(path: "fetched", on: NodeDisk())
        var sync = SnapshotSync(configuration, into: folder, head: .genesis, at: .zero)
        func give(_ input: SnapshotSync<NodeDisk>.Input, at seconds: UInt64) throws {
            let now = Instant.zero.advanced(byMilliseconds: 1_000 * seconds)
            var outputs: [SnapshotSync<NodeDisk>.Output] = []
            try sync.handle(input, at: Moment(monotonic: now, wall: Self.now), into: &outputs)
        }
        let peer = PublicKey(Digest.zero.bytes)
        let proofs = ChunkMessage.epochs(from: .zero, EpochProofs(chain.proofs))
        try give(.connected(peer), at: 0)
        try give(.message(.snapshots([old]), from: peer), at: 0)
        for second: UInt64 in [1, 2] { try give(.tick(head: .genesis, nil), at: second) }
        try give(.message(proofs, from: peer), at: 2)
        try give(.tick(head: .genesis, nil), at: 5)
        #expect(folder.wanted == old)
        try give(.message(.snapshots([new]), from: peer), at: 5)
        for second: UInt64 in [6, 7, 8] { try give(.tick(head: .genesis, nil), at: second) }
        try give(.message(proofs, from: peer), at: 8)
        #expect(folder.wanted == new)
    }

    @Test(arguments: [false, true])
    func `a snapshot that was fetched gives way only to an offer that is final`(isFinal: Bool)
        throws
    {
        var chain = try Self.chain(height: 16)
        let (old, folder) = try chain.snapshot()
        let names = folder.disk.names(in: folder.path)
        try chain.grow(to: 32)
        let new = try chain.snapshot().manifest
        let offer = SnapshotManifest(
            header: new.header, finalization: (isFinal ? new : old).finalization,
            prefixes: new.prefixes)
        var configuration = SnapshotSync<NodeDisk>.Configuration(genesis: chain.genesis)
        configuration.signatures = ToySignature.check
        var sync = SnapshotSync(configuration, into: folder, head: old.height, at: .zero)
        var outputs: [SnapshotSync<NodeDisk>.Output] = []
        func give(_ input: SnapshotSync<NodeDisk>.Input, at seconds: UInt64) throws {
            let now = Instant.zero.advanced(byMilliseconds: 1_000 * seconds)
            try sync.handle(input, at: Moment(monotonic: now, wall: Self.now), into: &outputs)
        }
        let peer = PublicKey(Digest.zero.bytes)
        try give(.connected(peer), at: 5)
        try give(.message(.snapshots([offer]), from: peer), at: 5)
        for second: UInt64 in [16, 17] { try give(.tick(head: old.height, nil), at: second) }
        #expect(outputs.contains { if case .send(.epochsQuestion, _) = $0 { true } else { false } })
        #expect(folder.manifest == old)
        try give(.message(.epochs(from: .zero, EpochProofs(chain.proofs)), from: peer), at: 17)
        #expect(folder.manifest == (isFinal ? nil : old) && folder.wanted == (isFinal ? new : nil))
        #expect(isFinal ? folder.chunk(0) == nil : folder.disk.names(in: folder.path) == names)
    }

    /// Block 32, the snapshot's, is 32 s after the genesis, and block 16 half as long.
    @Test(
        arguments: [(40, false, true), (39, false, false), (24, true, true), (23, true, false)]
            as [(UInt64, Bool, Bool)])
    func `a snapshot is taken only while the genesis or a checkpoint is recent`(
        trustingSeconds: UInt64, hasCheckpoint: Bool, isTaken: Bool
    ) throws {
        var chain = try Self.chain(height: 16)
        var configuration = SnapshotSync<NodeDisk>.Configuration(genesis: chain.genesis)
        (configuration.signatures, configuration.lead) = (ToySignature.check, 0)
        configuration.trustingMilliseconds = 1_000 * trustingSeconds
        configuration.checkpoint = hasCheckpoint ? chain.checkpoint : nil
        try chain.grow(to: 32)
        let manifest = try chain.snapshot().manifest
        let folder = SnapshotFolder(path: "fetched", on: NodeDisk())
        var sync = SnapshotSync(configuration, into: folder, head: .genesis, at: .zero)
        let peer = PublicKey(Digest.zero.bytes)
        let inputs: [SnapshotSync<NodeDisk>.Input] = [
            .connected(peer), .message(.snapshots([manifest]), from: peer),
            .tick(head: .genesis, nil), .tick(head: .genesis, nil),
            .message(.epochs(from: .zero, EpochProofs(chain.proofs)), from: peer),
        ]
        var outputs: [SnapshotSync<NodeDisk>.Output] = []
        for (second, input) in inputs.enumerated() {
            let now = Moment(
                monotonic: Instant.zero.advanced(byMilliseconds: 1_000 * UInt64(second)),
                wall: chain.genesis.time.advanced(by: 40_000))
            try sync.handle(input, at: now, into: &outputs)
        }
        #expect(folder.wanted == (isTaken ? manifest : nil))
        #expect(outputs.contains { if case .forgeable = $0 { true } else { false } } == !isTaken)
    }

    @Test func `a header that the finalization does not name is refused`() throws {
        let chain = try Self.chain(height: 32)
        let real = try chain.snapshot().manifest
        var header = real.header
        header.stateRoot = .zero
        var trust = try Self.trust(
            SnapshotManifest(header: header, finalization: real.finalization, prefixes: [.whole]),
            chain)
        #expect(throws: SnapshotTrust.Problem.unproven(.otherFinalization(header))) {
            try trust.follow(chain.proofs, at: Self.now)
        }
    }

    @Test(
        arguments: [
            (96, nil, false), (112, nil, true), (128, 112, false), (208, 112, true),
            (224, 96, true),
        ] as [(UInt64, UInt64?, Bool)])
    func `a snapshot is due at the first end of an epoch behind each multiple`(
        boundary: UInt64, newest: UInt64?, isDue: Bool
    ) {
        let genesis = Cast(WorldPlan(seed: 1, validators: 1)).genesis
        let (boundary, newest) = (Height(boundary), newest.map { Height($0) })
        #expect(
            SnapshotSchedule(interval: 100).isDue(at: boundary, newest: newest, on: genesis)
                == isDue)
        #expect(!SnapshotSchedule(interval: 0).isDue(at: boundary, newest: newest, on: genesis))
    }
}
