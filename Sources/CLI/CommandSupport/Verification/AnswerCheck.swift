import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import LightClient
import StateTree
import Synchronization
import Terminal

/// Finds out by this program what a node should have answered: from records of the state that a
/// quorum of the validators signed (<doc:Proofs>). So the word of the node counts for nothing.
package actor AnswerCheck {
    /// How far a node's newest state may be behind the epochs that this home has followed.
    private static let lagEpochsMax: UInt64 = 8

    private let home: String
    /// Whether the person asked for it: then an answer without a proof is an error.
    private let isDemanded: Bool
    private let checkpoint: Checkpoint?
    private let witness: Witness?
    private var chain: FollowedChain?
    private let signs: Bool
    private let said = Mutex<Set<String>>([])
    private var lastState: ProvenState?
    private var reportedHeight: Height?
    /// The highest block that this command has verified.
    private(set) var newest: Header?
    /// How long the chain has stood still, which turns its deadlines into dates.
    private(set) var stood: UInt64?
    /// Whether this command has accepted a response without a proof.
    private(set) var lacksProof = false
    /// Whether it has accepted an old state as the newest, whose rules may have been replaced.
    private(set) var hasOldState = false

    init(
        home: String, isDemanded: Bool, signs: Bool = false, from checkpoint: Checkpoint?,
        witness: Witness? = nil
    ) {
        self.home = home
        self.isDemanded = isDemanded
        self.signs = signs
        self.checkpoint = checkpoint
        self.witness = witness
    }

    /// What stands at a path by the state that the node proves.
    ///
    /// - Parameters:
    ///   - body: the node's answer, with its proof.
    ///   - target: path and query of the request, for messages.
    ///   - floor: the height of `newest` when the request was sent.
    ///   - node: without checks of its own.
    /// - Returns: nil if the node gives no proof that this program understands, and nobody asked
    ///   for one.
    func answer<Answer>(
        in body: JSON?, to request: StateRequest<Answer>, at target: String, floor: Height,
        through node: Client
    ) async throws -> StateRequest<Answer>.Outcome? {
        guard let proof = body?["proof"], !proof.isNull else {
            return try giveUp("it returned no proof for \(target)")
        }
        let state: ProvenState
        let block: CheckedBlock
        let given: ProofJSON
        do {
            given = try JSONDecoder().decode(ProofJSON.self, from: Data(proof.compact.utf8))
            (block, state) = try await verify(given, through: node)
            try block.header.check(answers: request.query, floor: floor)
            if !request.query.contains(where: { $0.0 == "at" }) { try checkAge(of: block.header) }
        } catch is BlockTrustError {
            throw CommandError(
                "proof.stale", "the node proved an outdated or wrong block for \(target)",
                hint: "try again, or use another node", exit: .refused)
        } catch  where !(error is CommandError) {
            return try giveUp("its proof for \(target) has an unsupported format")
        }
        let derived = await request.derive(from: state, after: block.header, given)
        guard let derived else { throw Self.missing("its proof for \(target) is incomplete") }
        lastState = state
        report(block, for: request.route.description.path, at: target)
        if derived.hasLists, isDemanded {
            say("each list entry is verified, but the node could have omitted entries")
        }
        if derived.usesArchive {
            say("not verified: the timeline, effects and ballots of archived proposals")
        }
        return derived.outcome
    }

    private func checkAge(of header: Header) throws(BlockTrustError) {
        guard header.epoch.advanced(by: Self.lagEpochsMax) >= chain?.client.nextEpoch ?? .zero
        else { throw .staleBlock(header.height) }
        if header.timestamp.advanced(by: Header.ageMax) < .now { hasOldState = true }
    }

    /// A record from the proof of the last response; nil if its absence is proven.
    func lastProven(_ key: StateKey) throws -> [UInt8]? {
        guard let entry = lastState?.entry(for: key.bytes) else {
            throw Self.missing("its proof is incomplete")
        }
        return entry.value
    }

    /// - Throws: `DecodeError` for an unknown format, and otherwise `CommandError`.
    func verify(_ proof: ProofJSON, through node: Client) async throws -> (
        block: CheckedBlock, state: ProvenState
    ) {
        do {
            var chain = try await opened(through: node)
            let trusted = chain
            let block = try await chain.check(try proof.block(), through: node)
            // A witness proves blocks through their state, which it keeps only for recent ones.
            if !proof.records.isEmpty || block.header.height > newest?.height ?? .genesis {
                try await witness?.confirm(block, from: trusted, home: home)
            }
            let state = try chain.state(of: try proof.stateRecords(), after: block)
            self.chain = chain
            if block.header.height >= newest?.height ?? .genesis {
                newest = block.header
                stood = state.proven(.chainClock, as: ChainClock.self)?.stood ?? stood
            }
            return (block, state)
        } catch let error as LightClientError {
            if case .otherChain = error, let known = chain?.client.genesisHash,
                (try? await node.offeredGenesis())?.continues(known) == true
            {
                throw CommandError.unconfirmedRestart
            }
            throw CommandError(
                "proof.refused", "invalid proof from \(node.displayedBase): \(error.sentence)",
                hint: error.advice, exit: .refused)
        }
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
        guard !isDemanded, !signs else { throw AnswerCheck.missing(reason) }
        lacksProof = true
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

    private func report(_ block: CheckedBlock, for route: String, at target: String) {
        let height = block.header.height
        guard let client = chain?.client, reportedHeight == nil else {
            if isDemanded, height != reportedHeight {
                say("verified: \(target.prefix { $0 != "?" }) at block \(height)", oncePer: route)
            }
            return
        }
        reportedHeight = height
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
        if block.header.timestamp.advanced(by: Header.ageMax) < .now {
            Console.note("warning: that block is from \(WhenText.time(block.header.timestamp))")
        }
    }

    nonisolated func say(_ line: String, oncePer key: String? = nil) {
        if said.withLock({ $0.insert(key ?? line).inserted }) { Console.note(line) }
    }
}
