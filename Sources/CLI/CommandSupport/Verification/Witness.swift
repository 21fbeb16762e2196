import API
import Chain
import Codec
import Cryptography
import Foundation
import HomeDirectory
import LightClient
import Terminal

/// A second node that must prove the same blocks as the first. Signatures alone cannot reveal a
/// fork, because both branches carry a quorum.
struct Witness {
    let node: Client

    /// - Parameter trusted: the light client before it followed the first node to `block`.
    func confirm(_ block: CheckedBlock, from trusted: FollowedChain, home: String) async throws {
        var chain = trusted
        let other: BlockProof
        do {
            other = try await proof(at: block.header.height)
            _ = try await chain.check(other, through: node)
        } catch {
            let cause =
                (error as? CommandError)?.message ?? (error as? LightClientError)?.sentence
                ?? "its proof is malformed"
            throw CommandError(
                "proof.witness",
                "the witness \(node.displayedBase) cannot confirm block \(block.header.height): "
                    + cause, hint: "try again, or use another --witness", exit: .refused)
        }
        if let fork = Disagreement(block.proof, other) { throw report(fork, home: home) }
    }

    private func proof(at height: Height) async throws -> BlockProof {
        let query = [("proof", "1"), ("at", "\(height)")]
        // An honest witness may finalize the block slightly later.
        var retries = 20
        while true {
            do {
                let body = try await node.get(Routes.chain, query: query).json["proof"] ?? .null
                let proof = try JSONDecoder().decode(ProofJSON.self, from: Data(body.compact.utf8))
                let block = try proof.block()
                guard block.header.height == height else {
                    throw CommandError("proof.witness", "it proved a different height")
                }
                return block
            } catch let error as CommandError where error.code == "block.not_found" && retries > 0 {
                retries -= 1
                try await Task.sleep(for: .milliseconds(250))
            }
        }
    }

    private func report(_ fork: Disagreement, home: String) -> CommandError {
        let (first, second) = (fork.first.header, fork.second.header)
        let file = "\(home)/fork-\(first.height).json"
        let evidence = JSON.object([
            "first": .string(fork.first.encoded().hex),
            "second": .string(fork.second.encoded().hex),
            "evidence": .array(fork.evidence.map { .string($0.encoded().hex) }),
        ])
        try? DurableFile.createDirectory(home)
        let isSaved = (try? evidence.compact.save(as: file)) != nil
        // Seat numbers only identify the same validators within one validator set.
        let seats = first.setHash == second.setHash ? fork.signers.map { "\($0)" } : []
        return CommandError(
            "proof.fork",
            "fork detected: blocks \(first.hash) and \(second.hash) are both finalized at height "
                + "\(first.height)"
                + (seats.isEmpty ? "" : "; seats \(seats.joined(separator: ", ")) signed both"),
            hint: "trust neither node, and alert the validators. "
                + (isSaved ? "The evidence is in \(file)" : "Cannot write the evidence to \(file)"),
            exit: .refused)
    }
}
