import ArgumentParser
import Chain
import Cryptography
import Foundation
import GenesisTool
import Terminal
import TestScale
import Testing

@testable import API
@testable import OperatorCommands

@Suite(.live) struct ResumeValidatorTests {
    private static let genesis = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
        .deletingLastPathComponent().deletingLastPathComponent()
        .appendingPathComponent("Genesis/devnet.json").path

    /// An epoch ends after the command's first look, and the key moves from seat 0 to seat 1.
    private static func answer(
        _ request: StubNode.Request, on chain: Digest, key: PublicKey, signers: String
    ) throws -> String {
        let epoch = min(request.count, 1)
        if request.line.hasPrefix("GET /v1/validators/") {
            let seat = try Sample.text(
                ValidatorJSON.Seat.self, #"{"index": \#(epoch), "epoch": \#(epoch)}"#)
            return try Sample.text(
                ValidatorJSON.self, #"{"publicKey": "\#(key)", "seat": \#(seat)}"#)
        }
        if request.line == "GET /v1/status" {
            let time = epoch == 0 ? 1 : Timestamp.now.value + 60_000
            return try Sample.text(
                StatusJSON.self,
                #"{"genesisHash": "\#(chain)", "epoch": \#(epoch), "view": 5, "#
                    + #""height": \#(9 * epoch), "timeMs": \#(time)}"#)
        }
        return try Sample.text(
            BlockJSON.self,
            #"{"epoch": 1, "proposer": 3, "timeMs": \#(Timestamp.now.value + 60_000), "#
                + #""finalization": {"view": 4, "signers": \#(signers)}}"#)
    }

    @Test(arguments: [("[0, 2, 3]", nil), ("[1, 2, 3]", "validator.key_in_use")])
    func `a vote counts as the key's by its seat in the epoch of that vote`(
        signers: String, refusal: String?
    ) async throws {
        let folder = try ScratchFolder()
        let home = folder.path + "/home"
        try InitCommand.parse(["--home", home, "--genesis", Self.genesis, "-q"]).run()
        let chain = try GenesisFile.read(Self.genesis).hash
        let key = try NodeHome(home).readKey(.consensus).publicKey
        let node = try StubNode { request in
            (try? Self.answer(request, on: chain, key: key, signers: signers))
                .map { .answer(200, $0) }
                ?? .silence
        }
        let command = try ValidatorCommand.Resume.parse([
            "--node-home", home, "--home", folder.path, "--node", node.address, "--yes", "-q",
        ])
        do {
            try await command.run()
            #expect(refusal == nil)
        } catch let error as CommandError {
            #expect(error.code == refusal, "\(error.message)")
        }
        #expect(node.requests.contains { $0.hasPrefix("GET /v1/blocks/") })
        withExtendedLifetime(folder) {}
    }
}
