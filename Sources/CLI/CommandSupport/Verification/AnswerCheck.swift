import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import LightClient
import StateTree
import Terminal

/// Finds out by this program what a node should have answered: from records of the state that a
/// quorum of the validators signed (<doc:Proofs>). So the word of the node counts for nothing.
package actor AnswerCheck {
    private let home: String
    /// Whether the person asked for it: then an answer without a proof is an error.
    private let isDemanded: Bool
    private let checkpoint: Checkpoint?
    private let witness: Witness?
    private var chain: FollowedChain?
    private var said: Set<String> = []

    init(home: String, isDemanded: Bool, from checkpoint: Checkpoint?, witness: Witness? = nil) {
        self.home = home
        self.isDemanded = isDemanded
        self.checkpoint = checkpoint
        self.witness = witness
    }

    /// What stands at a path by the state that the node proves.
    ///
    /// - Parameters:
    ///   - body: the node's answer, with its proof.
    ///   - target: path and query of the request, for messages.
    ///   - node: without checks of its own.
    /// - Returns: nil if the node gives no proof that this program understands, and nobody asked
    ///   for one.
    func answer<Answer>(
        in body: JSON?, to request: StateRequest<Answer>, at target: String, through node: Client
    ) async throws -> StateRequest<Answer>.Outcome? {
        guard let proof = body?["proof"], !proof.isNull else {
            return try giveUp("it returned no proof for \(target)")
        }
        let state: ProvenState
        let block: CheckedBlock
        let given: ProofJSON
        do {
            given = try JSONDecoder().decode(ProofJSON.self, from: Data(proof.compact.utf8))
            var chain = try await opened(through: node)
            let trusted = chain
            block = try await chain.check(try given.block(), through: node)
            try await witness?.confirm(block, from: trusted, home: home)
            state = try chain.state(of: try given.stateRecords(), after: block)
            self.chain = chain
        } catch let error as LightClientError {
            throw CommandError(
                "proof.refused",
                "invalid proof from \(node.displayedBase): \(error.sentence)",
                hint: error.advice, exit: .refused)
        } catch  where !(error is CommandError) {
            return try giveUp("its proof for \(target) has an unsupported format")
        }
        let derived = await request.derive(
            from: state, after: block.header, archived: given.archived)
        guard let derived else { throw Self.missing("its proof for \(target) is incomplete") }
        report(block, hasLists: derived.hasLists)
        if derived.usesArchive {
            say("not verified: the timeline, effects and ballots of archived proposals")
        }
        return derived.outcome
    }

    /// Says of an answer that follows from no state that the node's word is all there is.
    func noteUnproven(_ path: String) {
        guard isDemanded else { return }
        say("not verified: \(path) is not part of the chain state, so the node cannot prove it")
    }

    private func opened(through node: Client) async throws -> FollowedChain {
        if let chain { return chain }
        let new = try await FollowedChain.open(home: home, checkpoint: checkpoint, through: node)
        // Another question may have been as quick.
        if let chain { return chain }
        chain = new
        return new
    }

    private func giveUp<Value>(_ reason: String) throws -> Value? {
        guard !isDemanded else { throw AnswerCheck.missing(reason) }
        say("warning: not verified: \(reason)")
        return nil
    }

    private static func missing(_ reason: String) -> CommandError {
        CommandError(
            "proof.missing", "cannot verify the node's response: \(reason)",
            hint: "the node may run a different version; --no-verify skips verification",
            exit: .refused)
    }

    // MARK: What the person reads, each once

    private func report(_ block: CheckedBlock, hasLists: Bool) {
        guard let client = chain?.client, said.insert("block").inserted else {
            if hasLists { sayListsMayLack() }
            return
        }
        let share = PercentText.print(block.power, of: block.totalPower)
        let origin =
            switch client.origin {
            case .genesis: "genesis \(client.genesisHash.hex.prefix(8))…"
            case .checkpoint(let checkpoint): "checkpoint of epoch \(checkpoint.epoch)"
            }
        Console.note(
            "verified: \(share) of the voting power of \(client.chainID) signed block "
                + "\(block.header.height), traced from its \(origin)")
        if let witness {
            Console.note("verified: \(witness.node.displayedBase) has the same block")
        }
        if client.isForgeable {
            Console.note(
                "warning: the trusting period has expired, so former validators could have forged "
                    + "this response. Pass a current --checkpoint from `althing node status` "
                    + "on a trusted node.")
        }
        if hasLists { sayListsMayLack() }
    }

    private func sayListsMayLack() {
        guard isDemanded else { return }
        say("each list entry is verified, but the node could have omitted entries")
    }

    private func say(_ line: String) {
        if said.insert(line).inserted { Console.note(line) }
    }
}
