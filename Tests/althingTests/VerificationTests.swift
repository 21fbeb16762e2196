import API
import AlthingClient
import ArgumentParser
import Chain
import Codec
import Cryptography
import Foundation
import KeyTool
import LightClient
import Terminal
import TestScale
import Testing

@testable import CommandSupport

/// What the CLI accepts from a node.
@Suite(.live) struct VerificationTests {
    /// The chain of <doc:Proofs#Worked-example>, with proofs that hold and others.
    private struct Vectors: Decodable {
        struct Wrong: Decodable {
            let what: String
            let proof: ProofJSON
        }

        let chainID: String
        let genesis: HexJSON
        let epochs: HexJSON
        let checkpoint: String
        let valid: [ProofJSON]
        let wrong: [Wrong]

        static func read() throws -> Vectors {
            let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
                .appendingPathComponent("../LightClientTests/Vectors/proofs.json")
            return try JSONDecoder().decode(Vectors.self, from: Data(contentsOf: file))
        }
    }

    /// A node that says of a parameter that it is 7, with the next of these proofs each time.
    private static func node(_ vectors: Vectors, proofs: [ProofJSON?]) throws -> StubNode {
        let chain = try Sample.text(
            ChainJSON.self,
            TestChain.changes().replacing("test-1", with: vectors.chainID))
        let lies = try proofs.map { proof in
            let proof = proof.map { String(decoding: API.json($0), as: UTF8.self) } ?? "null"
            return try Sample.text(ParameterJSON.self, #"{"text": "7", "proof": \#(proof)}"#)
        }
        return try StubNode { request in
            switch request.line {
            case "GET /v1/chain": .answer(200, chain)
            case "GET /v1/genesis": .bytes(vectors.genesis.bytes)
            case "GET /v1/epochs/0/proof": .bytes(vectors.epochs.bytes)
            case "GET /v1/gov/params/gov.textPlaces": .answer(200, lies[request.count % lies.count])
            default: .answer(404, "{}")
            }
        }
    }

    private static func ask(
        _ node: StubNode, home: ScratchFolder, from checkpoint: Checkpoint? = nil,
        witness: StubNode? = nil
    ) async throws -> String {
        let check = AnswerCheck(
            home: home.path, from: checkpoint,
            witness: try witness.map { Witness(node: try Client(base: $0.address)) })
        let client = try Client(base: node.address, check: check)
        defer { withExtendedLifetime((node, home)) {} }
        return try await client.get(Routes.parameter, "gov.textPlaces").text
    }

    @Test func `what a node proves counts, and not what it says`() async throws {
        let vectors = try Vectors.read()
        let home = try ScratchFolder()
        let rising = try vectors.valid.sorted {
            try $0.block().header.height < $1.block().header.height
        }
        let node = try Self.node(vectors, proofs: rising)
        for _ in vectors.valid { #expect(try await Self.ask(node, home: home) == "20") }
        // The home keeps the validators.
        #expect(node.requests.count { $0 == "GET /v1/epochs/0/proof" } == 1)
    }

    @Test func `a slower command undoes neither a later pin nor a change of chain`() async throws {
        let vectors = try Vectors.read()
        let home = try ScratchFolder()
        defer { withExtendedLifetime(home) {} }
        let pins = PinnedChains(home: home.path)
        var genesis = try Genesis(decoding: vectors.genesis.bytes)
        let slower = try LightClient(genesis)
        _ = try await Self.ask(Self.node(vectors, proofs: [vectors.valid[0]]), home: home)
        let later = try pins.all()
        try #require(later.contains { $0.height > slower.height })
        try pins.advance(to: slower, since: [slower.genesisHash])
        #expect(try pins.all() == later)

        genesis.time = genesis.time.advanced(by: 1)
        let followed = try LightClient(genesis)
        try pins.replace(with: followed)
        try pins.advance(to: later[0], since: [slower.genesisHash])
        #expect(try pins.all().map(\.genesisHash) == [followed.genesisHash])
    }

    @Test func `an invalid proof is refused`() async throws {
        let vectors = try Vectors.read()
        #expect(vectors.wrong.count > 10)
        let all = vectors.wrong.filter { $0.what != "a header ahead of the clock" }
        let node = try Self.node(vectors, proofs: all.map(\.proof))
        for wrong in all {
            let home = try ScratchFolder()
            let error = await #expect(throws: CommandError.self, "\(wrong.what)") {
                _ = try await Self.ask(node, home: home)
            }
            #expect(error?.code == "proof.refused", "\(wrong.what)")
            #expect(error?.exit == .refused)
        }
    }

    @Test func `a missing proof is an error`() async throws {
        let vectors = try Vectors.read()
        let home = try ScratchFolder()
        let node = try Self.node(vectors, proofs: [nil])
        let error = await #expect(throws: CommandError.self) {
            _ = try await Self.ask(node, home: home)
        }
        #expect(error?.code == "proof.missing")
    }

    @Test func `the library derives a value, and only at the asked height`()
        async throws
    {
        let vectors = try Vectors.read()
        let stub = try Self.node(vectors, proofs: [vectors.valid[0], vectors.valid[0], nil])
        defer { withExtendedLifetime(stub) {} }
        let node = try await NodeClient(
            stub.address, genesisHash: Genesis(decoding: vectors.genesis.bytes).hash)
        let found = try await node.verified(Routes.parameter, "gov.textPlaces")
        #expect(found.value.text == "20")
        await #expect(throws: BlockTrustError.wrongHeight(found.header.height)) {
            try await node.verified(Routes.parameter, "gov.textPlaces", at: Height(9_999))
        }
        let checkpoint = try #require(Checkpoint(vectors.checkpoint))
        let proof = try EpochProofs(decoding: vectors.epochs.bytes).items[
            Int(checkpoint.epoch.value)]
        let anchor = try StubNode {
            .bytes(
                $0.line == "GET /v1/genesis"
                    ? vectors.genesis.bytes : EpochProofs([proof]).encoded())
        }
        defer { withExtendedLifetime(anchor) {} }
        let anchored = try await NodeClient(
            anchor.address, genesisHash: node.genesis.hash, checkpoint: checkpoint)
        #expect(anchored.light.origin == .checkpoint(checkpoint))
        await #expect(throws: NodeClientError.self) {
            try await node.verified(Routes.parameter, "gov.textPlaces")
        }
    }

    @Test func `a checkpoint that the person trusts takes the place of the genesis`() async throws {
        let vectors = try Vectors.read()
        let home = try ScratchFolder()
        let checkpoint = try #require(Checkpoint(vectors.checkpoint))
        let other = Checkpoint(epoch: checkpoint.epoch, hash: .zero)
        let node = try Self.node(vectors, proofs: [vectors.valid[0]])
        await #expect(throws: CommandError.self) {
            _ = try await Self.ask(node, home: home, from: other)
        }
        #expect(!node.requests.contains("GET /v1/genesis"))
    }

    /// The same validators sign a second block for the same view.
    private static func fork(of block: BlockProof, _ vectors: Vectors) throws -> BlockProof {
        let bytes = block.header.encoded()
            .replacing(block.header.stateRoot.encoded(), with: Digest.zero.encoded())
        let header = try Header(decoding: bytes)
        let epochs = try EpochProofs(decoding: vectors.epochs.bytes).items
        let index = Int(header.epoch.value)
        let set = epochs[index].validators.set
        let instance = Instance.id(
            of: try #require(ChainID(vectors.chainID)), header.epoch,
            base: epochs[..<index].last?.end?.header.hash ?? header.genesisHash,
            validators: set.hash)
        return try finalize(header, by: block.finalization.bitmap, of: set, instance: instance)
    }

    private static func finalize(
        _ header: Header, by bitmap: SignerBitmap, of set: ValidatorSet, instance: Digest
    ) throws -> BlockProof {
        let statement = Statement.finalize(header.candidate)
        let seeds = (0..<4).map { [UInt8](repeating: 77, count: 31) + [UInt8($0)] }
        let signatures = try bitmap.signers.map { seat in
            let seed = seeds.first {
                SigningKey(seed: $0).publicKey == set.validators[Int(seat)].key
            }
            return SigningKey(seed: try #require(seed))
                .sign(statement.signBytes(instance: instance, view: header.view))
        }
        return BlockProof(
            header: header,
            finalization: Certificate(
                epoch: header.epoch, view: header.view, statement: statement, isPartial: false,
                bitmap: bitmap, signatures: signatures))
    }

    @Test func `a witness exposes a fork, but cannot invent one`() async throws {
        let vectors = try Vectors.read()
        let proof = try #require(vectors.valid.first { $0.descendants.isEmpty })
        let block = try proof.block()
        let fork = try Self.fork(of: block, vectors)
        let node = try Self.node(vectors, proofs: [proof])
        let home = try ScratchFolder()
        func ask(witnessing block: BlockProof) async throws -> String {
            let proof = String(decoding: API.json(ProofJSON([], block)), as: UTF8.self)
            let chain = try Sample.text(ChainJSON.self, #"{"proof": \#(proof)}"#)
            let witness = try StubNode {
                $0.line == "GET /v1/chain" ? .answer(200, chain) : .bytes(vectors.epochs.bytes)
            }
            defer { withExtendedLifetime(witness) {} }
            return try await Self.ask(node, home: home, witness: witness)
        }
        let unsigned = BlockProof(header: fork.header, finalization: block.finalization)
        for (shown, code) in [(unsigned, "proof.witness"), (fork, "proof.fork")] {
            let error = await #expect(throws: CommandError.self) {
                try await ask(witnessing: shown)
            }
            #expect(error?.code == code)
        }
        #expect(!FileManager.default.fileExists(atPath: home.path + "/light"))
        let file = URL(fileURLWithPath: "\(home.path)/fork-\(block.header.height).json")
        #expect(try JSON(parsing: Array(Data(contentsOf: file)))["evidence"]?.items?.count == 3)
        #expect(try await ask(witnessing: block) == "20")
    }

    @Test func `a node's own chain cannot pass for the trusted chain`() async throws {
        let vectors = try Vectors.read()
        let home = try ScratchFolder()
        #expect(try await Self.ask(Self.node(vectors, proofs: vectors.valid), home: home) == "20")

        // The decoy's validators sign a state with the trusted chain's identity record.
        var decoy = try Genesis(decoding: vectors.genesis.bytes)
        decoy.chainID = try #require(ChainID("decoy"))
        let set = try decoy.validatorSet()
        let honest = try vectors.valid[0].block()
        var header = honest.header
        (header.genesisHash, header.epoch) = (decoy.hash, .zero)
        let block = try Self.finalize(
            header, by: honest.finalization.bitmap, of: set,
            instance: Instance.id(of: decoy.chainID, .zero, base: decoy.hash, validators: set.hash))
        let epochs = EpochProofs([EpochProof(validators: set, end: nil)])
        let forged = Vectors(
            chainID: "decoy", genesis: HexJSON(decoy.encoded()), epochs: HexJSON(epochs.encoded()),
            checkpoint: "", valid: [ProofJSON(try vectors.valid[0].stateRecords(), block)],
            wrong: [])
        let node = try Self.node(forged, proofs: forged.valid)
        let other = await #expect(throws: CommandError.self) {
            try await Self.ask(node, home: home)
        }
        #expect(other?.code == "light.other_chain")
        let empty = try ScratchFolder()
        let error = await #expect(throws: CommandError.self) {
            try await Self.ask(node, home: empty)
        }
        #expect(error?.message.hasSuffix("does not match the signed state") == true)
        for each in [home, empty] {
            #expect(!FileManager.default.fileExists(atPath: each.path + "/light/decoy"))
        }
    }

    /// With status 200, the error answers the light client's own request instead.
    @Test(arguments: [200, 400, 410])
    func `an error cannot replace a proof of absence`(status: Int) async throws {
        let proof = String(decoding: API.json(try Vectors.read().valid[0]), as: UTF8.self)
        let body = #"{"code": "committee.not_found", "proof": \#(proof)}"#
        let node = try StubNode { .answer($0.line == "GET /v1/genesis" ? 404 : status, body) }
        let error = await #expect(throws: CommandError.self) {
            try await Self.ask(node, home: ScratchFolder())
        }
        #expect(error?.code == "proof.missing")
        #expect(error?.exit == .refused)
    }

    @Test func `every node is verified unless the user opts out`() throws {
        func isChecked(_ words: String...) throws -> Bool {
            try ClientOptions.parse(words).client().isChecked
        }
        #expect(try isChecked("--node", "http://127.0.0.1:7070"))
        #expect(try isChecked("--node", "http://127.0.0.1:7070", "--verify"))
        #expect(try isChecked("--node", "https://node.example.org"))
        #expect(try !isChecked("--node", "https://node.example.org", "--no-verify"))
    }
}
