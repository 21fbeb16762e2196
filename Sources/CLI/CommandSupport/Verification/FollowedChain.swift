import API
import AlthingClient
import Chain
import Codec
import Cryptography
import Foundation
import GenesisTool
import HomeDirectory
import LightClient
import StateTree
import Terminal

/// The validators of a chain as this home has followed them, from its genesis or a checkpoint on.
///
/// They are kept in the home, so that no node can show it another chain of the same name later.
struct FollowedChain {
    private let home: String
    private(set) var client: LightClient

    /// - Parameters:
    ///   - checkpoint: what the person trusts; the home begins anew with it.
    ///   - node: any node; nothing that it says is taken for true but on the first contact
    ///     with a chain whose genesis the home does not have.
    /// - Throws: `CommandError`.
    static func open(
        home: String, checkpoint: Checkpoint?, through node: Client
    ) async throws -> FollowedChain {
        guard let chainID = ChainID(try await node.get(Routes.chain).chainID) else {
            throw CommandError(
                "node.answer", "the node returned an invalid chain ID", exit: .notReached)
        }
        if let checkpoint {
            let client = try await LightClient(checkpoint, of: chainID) {
                try await proofs(from: $0, limit: 1, through: node).first
            }
            return FollowedChain(home: home, client: client)
        }
        if let client = try pinned(chainID, home: home) {
            return FollowedChain(home: home, client: client)
        }
        let genesis = try await firstGenesis(of: chainID, through: node)
        Client.cache(genesis, home: home)
        return FollowedChain(home: home, client: try LightClient(genesis))
    }

    static func file(of chainID: ChainID, home: String) -> String {
        "\(HomeEntry.lightClients.path(in: NodeHome(home).path))/\(chainID)"
    }

    /// What the home has followed so far, or else its own genesis.
    static func pinned(_ chainID: ChainID, home: String) throws -> LightClient? {
        let (file, files) = (file(of: chainID, home: home), NodeHome(home))
        if let kept = FileManager.default.contents(atPath: file) {
            guard let client = try? LightClient(decoding: Array(kept)) else {
                throw CommandError(
                    "light.damaged", "\(file) is corrupt",
                    hint: "delete it, and pass --checkpoint EPOCH:HASH", exit: .storage)
            }
            return client
        }
        guard files.exists(files.genesis), let own = try? GenesisFile.readChecked(files.genesis),
            own.chainID == chainID
        else { return nil }
        return try LightClient(own)
    }

    static func pin(_ client: LightClient, home: String) throws {
        try write(client.encoded(), to: file(of: client.chainID, home: home), home: home)
    }

    /// An empty file, which says that the user has entered this restart's genesis hash.
    static func confirmation(of genesis: Digest, home: String) -> String {
        "\(HomeEntry.lightClients.path(in: NodeHome(home).path))/confirmed-\(genesis.hex)"
    }

    static func write(_ bytes: [UInt8], to file: String, home: String) throws {
        guard FileManager.default.contents(atPath: file) != Data(bytes) else { return }
        do {
            try HomeEntry.lightClients.createDirectory(in: NodeHome(home).path)
            try DurableFile.replace(file, with: bytes, access: HomeEntry.lightClients.access)
        } catch {
            throw CommandError("file.write", "cannot write \(file): \(error)", exit: .storage)
        }
    }

    private static func firstGenesis(of chainID: ChainID, through node: Client) async throws
        -> Genesis
    {
        let bytes = try await node.genesisBytes()
        guard let genesis = try? Genesis(decoding: bytes), genesis.chainID == chainID else {
            throw LightClientError.invalidGenesis
        }
        Console.note(
            "first connection to \(chainID): the node reports the genesis hash "
                + "\(genesis.hash.hex); compare it with a trusted source")
        return genesis
    }

    static func proofs(
        from epoch: Epoch, limit: Int = EpochProofs.countMax, through node: Client
    ) async throws -> [EpochProof] {
        let bytes = try await node.bytes(
            Routes.epochProof, "\(epoch)", query: [("limit", "\(limit)")])
        return try EpochProofs(decoding: bytes).items
    }

    /// Checks that a block is final, and follows the validators as far as that needs.
    ///
    /// - Throws: `LightClientError`, `DecodeError`, or what the node refuses.
    mutating func check(
        _ block: BlockProof, through node: Client
    ) async throws -> CheckedBlock {
        // A devnet may have been warped since this command started.
        DevnetClock.adopt(home: home)
        return try await client.check(block, at: .now) {
            try await FollowedChain.proofs(from: $0, through: node)
        }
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
        // A home that cannot be written follows the chain again the next time.
        try? Self.pin(client, home: home)
        return state
    }
}
