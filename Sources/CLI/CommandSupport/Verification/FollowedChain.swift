import API
import AlthingClient
import Chain
import Codec
import Cryptography
import LightClient
import StateTree
import Terminal

/// One command's light client, which starts from the home directory's pin.
struct FollowedChain {
    private let pins: PinnedChains
    private(set) var client: LightClient
    /// The newest block that earlier commands have verified.
    let pinnedHeight: Height
    /// Whether the user must hear of the pin, because it rests on this node's word.
    private(set) var isTrustedOnFirstUse = false
    /// Nil until a time check needs it.
    private var isDevnet: Bool?
    /// The pinned genesis hashes at the start; nil if the user's checkpoint replaces the pin.
    private var earlier: [Digest]?

    private init(_ client: LightClient, _ pins: PinnedChains) {
        (self.client, self.pins, pinnedHeight) = (client, pins, client.height)
        earlier = ((try? pins.all()) ?? []).map(\.genesisHash)
    }

    /// - Parameters:
    ///   - hash: the genesis hash of the node's chain, as the node claims it.
    ///   - checkpoint: a block that the user trusts, which replaces the pinned block.
    /// - Throws: `light.other_chain` or `light.restarted` if the home trusts another chain.
    static func open(
        _ hash: Digest, home: String, checkpoint: Checkpoint?, through node: Client
    ) async throws -> FollowedChain {
        let pins = PinnedChains(home: home)
        let known = try await known(hash, pins, through: node)
        if let checkpoint {
            let client = try await start(at: checkpoint, of: known?.client.chainID, through: node)
            guard client.genesisHash == hash else {
                throw LightClientError.otherCheckpoint(found: checkpoint.hash)
            }
            var chain = FollowedChain(client, pins)
            chain.earlier = nil
            return chain
        }
        guard var chain = known else {
            let genesis = try await node.genesis(hash, home: home)
            var chain = FollowedChain(try LightClient(genesis), pins)
            (chain.isTrustedOnFirstUse, chain.isDevnet) = (true, genesis.kind == .development)
            return chain
        }
        // An operator's node has kept up with the chain while the CLI was not used.
        if !chain.client.isTrusted(at: .now), let own = pins.ownCheckpoint(),
            let client = try? await start(at: own, of: chain.client.chainID, through: node),
            client.genesisHash == hash, client.isTrusted(at: .now)
        {
            chain.client = client
        }
        return chain
    }

    /// Nil if the home trusts no chain yet.
    private static func known(_ hash: Digest, _ pins: PinnedChains, through node: Client)
        async throws -> FollowedChain?
    {
        let pinned = try pins.all()
        if let client = pinned.first(where: { $0.genesisHash == hash }) {
            return FollowedChain(client, pins)
        }
        // Installing a genesis is the user's own choice, unless `genesis follow` has overridden it.
        let own = pins.ownGenesis()
        let followed = pinned.map(\.genesisHash).filter(pins.isConfirmed)
        if let own, own.hash == hash, followed.allSatisfy(own.continues) {
            var chain = FollowedChain(try LightClient(own), pins)
            chain.isDevnet = own.kind == .development
            return chain
        }
        guard let name = pinned.first?.chainID ?? own?.chainID else { return nil }
        let hashes = pinned.map(\.genesisHash) + (own.map { [$0.hash] } ?? [])
        if let offered = try? await node.offeredGenesis(), hashes.contains(where: offered.continues)
        {
            throw CommandError.unconfirmedRestart
        }
        throw CommandError(
            "light.other_chain",
            "\(node.displayedBase) does not serve \(name), the chain that \(pins.home) trusts",
            hint: "check --node, or use a separate --home for each chain. To switch this home to "
                + "the node's chain: " + NextCommand.text(["genesis", "follow"]), exit: .refused)
    }

    private static func start(at checkpoint: Checkpoint, of known: ChainID?, through node: Client)
        async throws -> LightClient
    {
        let name = if let known { known.text } else { try await node.get(Routes.chain).chainID }
        guard let chainID = ChainID(name) else {
            throw CommandError(
                "node.answer", "the node returned an invalid chain ID", exit: .notReached)
        }
        return try await LightClient(checkpoint, of: chainID) {
            try await proofs(from: $0, limit: 1, through: node).first
        }
    }

    static func proofs(
        from epoch: Epoch, limit: Int = EpochProofs.countMax, through node: Client
    ) async throws -> [EpochProof] {
        let bytes = try await node.bytes(
            Routes.epochProof, "\(epoch)", query: [("limit", "\(limit)")])
        return try EpochProofs(decoding: bytes).items
    }

    /// Whether the pinned genesis is a devnet's, whose clock can stop and jump. The state does not
    /// count, because former validators could forge it.
    mutating func skipsTimeChecks(through node: Client) async -> Bool {
        if isDevnet == nil,
            let genesis = try? await node.genesis(client.genesisHash, home: pins.home)
        {
            isDevnet = genesis.kind == .development
        }
        return isDevnet == true
    }

    /// Checks that a block is final, and follows the validators as far as that needs. Afterwards,
    /// `client.isForgeable` says whether the pin had expired.
    ///
    /// - Throws: `LightClientError`, `DecodeError`, or what the node refuses.
    mutating func check(
        _ block: BlockProof, through node: Client
    ) async throws -> CheckedBlock {
        // A devnet may have been warped since this command started.
        DevnetClock.adopt(home: pins.home)
        let (now, signed) = (Timestamp.now, (block.descendants.last ?? block.header).timestamp)
        let isAhead = signed > now.advanced(by: LightClient.driftMilliseconds)
        if isAhead || !client.isTrusted(at: now) { _ = await skipsTimeChecks(through: node) }
        let (isFirst, isUntimed) = (client.isAtGenesis, isDevnet == true)
        let checked = try await client.check(block, at: isUntimed ? signed : now) {
            try await FollowedChain.proofs(from: $0, through: node)
        }
        if isFirst, client.isForgeable, !isUntimed { isTrustedOnFirstUse = true }
        if isFirst || isUntimed { client.renewTrust() }
        return checked
    }

    /// - Returns: the part of the state after a block that records prove.
    mutating func state(
        of records: [StateRecord], after block: CheckedBlock
    ) throws(LightClientError) -> ProvenState {
        let state = try client.state(of: records, after: block)
        // Commands sign for the chain that this record names. A node can introduce a chain of its
        // own under a new ID, whose state must not pass for that of a trusted chain.
        if let facts = state.proven(.chainFacts, as: ChainFacts.self),
            facts.chainID != client.chainID || facts.genesisHash != client.genesisHash
        {
            throw .notInState(key: StateKey.chainFacts.bytes)
        }
        return state
    }

    /// Moves the home's pin to the newest verified block.
    func pin() throws {
        guard let earlier else { return try pins.save(client) }
        try pins.advance(to: client, since: earlier)
    }
}
