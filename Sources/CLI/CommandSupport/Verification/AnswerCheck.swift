import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import Ledger
import LightClient
import StateTree
import Synchronization
import Terminal

/// Derives each response from state records that a validator quorum signed (<doc:Proofs>), or
/// fails. It is silent when it succeeds.
package actor AnswerCheck {
    /// An error that an honest node recovers from within moments, such as a lag of one block.
    struct Transient: Error {
        let error: CommandError
    }

    private let home: String
    private let needsFreshBlock: Bool
    private let checkpoint: Checkpoint?
    private let witness: Witness?
    private var chain: FollowedChain?
    private let said = Mutex<Set<String>>([])
    private var lastState: ProvenState?
    /// The state of the last response, if the chain has no block yet.
    private var launchState: MemoryState?
    /// The highest block that this command has verified.
    private(set) var newest: Header?
    /// How long the chain has stood still, which turns its deadlines into dates.
    private(set) var stood: UInt64?
    /// Whether it has accepted an old state as the newest, whose rules may have been replaced.
    private(set) var hasOldState = false

    /// - Parameter needsFreshBlock: false turns a stale block and an expired pin into a warning.
    init(
        home: String, needsFreshBlock: Bool = true, from checkpoint: Checkpoint? = nil,
        witness: Witness? = nil
    ) {
        self.home = home
        self.needsFreshBlock = needsFreshBlock
        self.checkpoint = checkpoint
        self.witness = witness
    }

    /// The response to a request, derived from the state that the node proves.
    ///
    /// - Parameters:
    ///   - body: the node's response, with its proof.
    ///   - floor: the height of `newest` when the request was sent.
    ///   - node: without checks of its own.
    /// - Throws: `CommandError` or `Transient`.
    func answer<Answer>(
        in body: JSON?, to request: StateRequest<Answer>, floor: Height, through node: Client
    ) async throws -> StateRequest<Answer>.Outcome {
        let isLatest = !request.query.contains { $0.0 == "at" }
        guard let proof = body?["proof"], !proof.isNull else {
            guard isLatest, body?["code"]?.shown == ProblemKind.blockNotFound.code else {
                throw Self.missing("it returned no proof")
            }
            return try await answerBeforeLaunch(request, floor: floor, through: node)
        }
        let state: ProvenState
        let header: Header
        let given: ProofJSON
        do {
            given = try JSONDecoder().decode(ProofJSON.self, from: Data(proof.compact.utf8))
            let verified = try await verify(given, isLatest: isLatest, through: node)
            (header, state) = (verified.block.header, verified.state)
            try header.check(answers: request.query, floor: floor)
        } catch is BlockTrustError {
            throw Transient(error: Self.stale("the node proved an outdated or wrong block"))
        } catch let error as CommandError where error.code == ProblemKind.epochProofPruned.code {
            // A node rebuilds the validator sets that its home lacks.
            throw Transient(error: Self.missing(error.message))
        } catch  where !(error is CommandError || error is Transient) {
            throw Self.missing("its proof has an unsupported format")
        }
        let derived = await request.derive(from: state, after: header, given)
        guard let derived else { throw Self.missing("its proof is incomplete") }
        (lastState, launchState) = (state, nil)
        if derived.usesArchive, request.route.description.path == Routes.proposal.description.path {
            say("not verified: the timeline, effects and ballots of an archived proposal")
        }
        return derived.outcome
    }

    /// Before the first block there is nothing to sign, but the genesis defines the whole state.
    private func answerBeforeLaunch<Answer>(
        _ request: StateRequest<Answer>, floor: Height, through node: Client
    ) async throws -> StateRequest<Answer>.Outcome {
        let hash = try await node.get(Routes.chain).genesisHash
        var chain: FollowedChain
        do {
            chain = try await opened(hash, through: node)
        } catch let error as LightClientError {
            throw Self.refused(error, by: node)
        } catch  where !(error is CommandError) {
            throw Self.missing("its proof has an unsupported format")
        }
        let genesis = try await node.genesis(chain.client.genesisHash, home: home)
        guard floor == .genesis, genesis.continuation == nil, genesis.check().isEmpty else {
            throw Transient(error: Self.stale("the node has no block of this chain yet"))
        }
        var state = launchState ?? MemoryState()
        if state.version == nil { state.apply(Ledger.genesis(genesis).changes) }
        let header = Header(launching: genesis, stateRoot: state.root)
        if try await isFresh(header, on: &chain, through: node) { pin(chain) }
        guard let outcome = await request.derive(fromWhole: state, after: header) else {
            throw Self.missing("the chain has no block yet")
        }
        (self.chain, launchState, newest) = (chain, state, newest ?? header)
        return outcome
    }

    /// A record from the proof of the last response; nil if its absence is proven.
    func lastProven(_ key: StateKey) throws -> [UInt8]? {
        if let launchState { return launchState.value(for: key.bytes) }
        guard let entry = lastState?.entry(for: key.bytes) else {
            throw Self.missing("its proof is incomplete")
        }
        return entry.value
    }

    /// - Parameter isLatest: whether the node offers this block as the chain's newest.
    /// - Throws: `DecodeError` for an unknown format, `Transient` only if `isLatest`, and otherwise
    ///   `CommandError`.
    func verify(_ proof: ProofJSON, isLatest: Bool = false, through node: Client) async throws -> (
        block: CheckedBlock, state: ProvenState
    ) {
        let offered = try proof.block()
        do {
            var chain = try await opened(offered.header.genesisHash, through: node)
            let trusted = chain
            let block = try await chain.check(offered, through: node)
            // A witness proves blocks through their state, which it keeps only for recent ones.
            if !proof.records.isEmpty || block.header.height > newest?.height ?? .genesis {
                try await witness?.confirm(block, from: trusted, home: home)
            }
            let state = try chain.state(of: try proof.stateRecords(), after: block)
            // A first pin needs a recent block.
            var mayPin = !trusted.client.isAtGenesis && (needsFreshBlock || !hasOldState)
            if isLatest { mayPin = try await isFresh(block.header, on: &chain, through: node) }
            if chain.client.isForgeable {
                try refuseUnlessTolerated(expired)
            } else if mayPin {
                pin(chain)
            }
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
            throw Self.refused(error, by: node)
        }
    }

    private func opened(_ hash: Digest, through node: Client) async throws -> FollowedChain {
        if let chain { return chain }
        let new = try await FollowedChain.open(
            hash, home: home, checkpoint: checkpoint, through: node)
        // Another request may have been as quick.
        if let chain { return chain }
        chain = new
        return new
    }

    /// Whether a block can be the chain's newest. If not, throws unless the command tolerates it.
    private func isFresh(_ header: Header, on chain: inout FollowedChain, through node: Client)
        async throws -> Bool
    {
        if header.height < chain.pinnedHeight {
            let error = Self.stale(
                "the node is at block \(header.height), but you have already verified block "
                    + "\(chain.pinnedHeight)")
            guard !needsFreshBlock else { throw Transient(error: error) }
            try refuseUnlessTolerated(error)
            return false
        }
        guard header.timestamp.advanced(by: Header.ageMax) < .now else { return true }
        hasOldState = true
        if await chain.skipsTimeChecks(through: node) { return true }
        let cause = await node.haltCause().map { "; \($0)" } ?? ""
        let error = CommandError(
            "proof.stale",
            "the node's newest block is from \(WhenText.time(header.timestamp))" + cause,
            hint: "check this machine's clock and `node status`, or use another node. To read the "
                + "last state of a stalled chain, pass --no-verify", exit: .refused)
        // A chain that launches late makes its first block at once.
        guard !needsFreshBlock || header.height > .genesis else { throw Transient(error: error) }
        try refuseUnlessTolerated(error)
        return false
    }

    private func refuseUnlessTolerated(_ error: CommandError) throws {
        guard !needsFreshBlock else { throw error }
        hasOldState = true
        say("warning: \(error.message)", oncePer: error.code)
    }

    private func pin(_ chain: FollowedChain) {
        // An unwritable pin still holds until it expires.
        let isSaved = (try? chain.pin()) != nil
        guard chain.isTrustedOnFirstUse else { return }
        let name = "\(chain.client.chainID) at block \(chain.client.height)"
        let start = isSaved ? "pinned \(name)" : "warning: cannot write \(home) to pin \(name)"
        say(
            "\(start); compare its genesis hash with a trusted source: "
                + chain.client.genesisHash.hex, oncePer: "pin")
    }

    /// Prints a line once for each command.
    nonisolated func say(_ line: String, oncePer key: String? = nil) {
        if said.withLock({ $0.insert(key ?? line).inserted }) { Console.note(line) }
    }

    // MARK: Errors

    private var expired: CommandError {
        CommandError(
            "light.expired",
            "\(checkpoint == nil ? "the last block that you verified" : "the checkpoint") is older "
                + "than the trusting period, so former validators could have forged later blocks",
            hint: "repeat this command with a current --checkpoint EPOCH:HASH, which `althing node "
                + "status` prints for a node that you trust", exit: .refused)
    }

    private static func stale(_ message: String) -> CommandError {
        CommandError("proof.stale", message, hint: "try again, or use another node", exit: .refused)
    }

    private static func refused(_ error: LightClientError, by node: Client) -> CommandError {
        CommandError(
            "proof.refused", "invalid proof from \(node.displayedBase): \(error.sentence)",
            hint: error.advice, exit: .refused)
    }

    static func missing(_ reason: String) -> CommandError {
        CommandError(
            "proof.missing", "cannot verify the node's response: \(reason)",
            hint: "try again, or use another node. If you trust this one, pass --no-verify",
            exit: .refused)
    }
}

extension Header {
    /// Stands in for block 0, which nobody signs.
    fileprivate init(launching genesis: Genesis, stateRoot: Digest) {
        self.init(
            genesisHash: genesis.hash, epoch: .zero, height: .genesis, view: .zero,
            parentView: .zero, parentHash: .zero, timestamp: genesis.time, proposer: 0,
            transactionsRoot: .zero, stateRoot: stateRoot, receiptsRoot: .zero, setHash: .zero,
            nextSetHash: .zero, evidenceRoot: .zero, participationRoot: .zero, gasUsed: 0,
            gasLimit: 0)
    }
}
