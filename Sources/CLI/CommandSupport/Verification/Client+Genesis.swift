import API
import Chain
import Codec
import Cryptography
import Foundation
import KeyTool
import Synchronization
import Terminal

// A genesis grows with the membership, so a home downloads a large one only once.
extension Client {
    /// A smaller genesis is neither announced nor cached.
    private static let largeGenesisBytes = 100_000

    /// The chains that this one continues. They are as trustworthy as its genesis hash.
    package func lineage(of chain: ChainInfo, home: String?) async throws
        -> [Continuation.Ancestor]
    {
        try await genesis(chain.genesisHash, home: Home.path(home)).lineage
    }

    /// The genesis with this hash: from the home's cache or genesis file, or else from the node.
    func genesis(_ hash: Digest, home: String) async throws -> Genesis {
        let pins = PinnedChains(home: home)
        let cached = FileManager.default.contents(atPath: pins.genesisFile(hash))
        if let genesis = cached.flatMap({ try? Genesis(decoding: Array($0)) }), genesis.hash == hash
        {
            return genesis
        }
        let genesis: Genesis
        if let own = pins.ownGenesis(), own.hash == hash {
            genesis = own
        } else {
            genesis = try await offeredGenesis()
        }
        guard genesis.hash == hash else {
            throw CommandError(
                "proof.refused", "the node's genesis does not match the chain's genesis hash",
                hint: "do not trust this node; use another one", exit: .refused)
        }
        Self.cache(genesis, home: home)
        return genesis
    }

    /// Unverified until its hash is compared.
    func offeredGenesis() async throws -> Genesis {
        let bytes = try await genesisBytes()
        guard let genesis = try? Genesis(decoding: bytes) else {
            throw CommandError(
                "node.answer", "the node's genesis is invalid, or of a newer release",
                hint: "update this binary, or use another node", exit: .notReached)
        }
        return genesis
    }

    /// Shows its progress in a terminal.
    package func genesisBytes() async throws -> [UInt8] {
        let isShown = Atomic(false)
        defer { if isShown.load(ordering: .relaxed) { Console.showInPlace("") } }
        return try await reporting { received in
            guard received > Self.largeGenesisBytes else { return }
            isShown.store(true, ordering: .relaxed)
            Console.showInPlace("downloading the genesis: \(sizeText(bytes: received))")
        }.bytes(Routes.genesis)
    }

    /// The cache is optional, so a read-only home is no error.
    static func cache(_ genesis: Genesis, home: String) {
        let bytes = genesis.encoded()
        guard bytes.count > largeGenesisBytes else { return }
        let pins = PinnedChains(home: home)
        try? pins.write(bytes, to: pins.genesisFile(genesis.hash))
    }
}

extension TransactionBuilder {
    package func lineage() async throws -> [Continuation.Ancestor] {
        try await client.lineage(of: chain, home: options.client.home)
    }
}
