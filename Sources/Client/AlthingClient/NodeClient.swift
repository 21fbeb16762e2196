import API
import Chain
import Codec
import Cryptography
import Foundation
import FoundationNetworking
import LightClient
import Synchronization

/// A client of one chain, through any of its nodes (<doc:AlthingClient>).
///
/// State and transaction outcomes are verified against the validators' signatures. Share one
/// client between your tasks: it remembers unsettled transactions, so that none is paid twice.
public final class NodeClient: Sendable {
    public let genesis: Genesis
    let genesisHash: Digest
    let connection: NodeConnection
    let followed: Mutex<LightClient>
    /// How long the chain has been stalled, which turns its deadlines into dates.
    let stood = Mutex<UInt64>(0)
    let journal = Mutex(SentTransactions())

    /// Downloads the genesis, which grows with the membership. To download it only once, save
    /// `genesis.encoded()` and connect with ``init(_:genesis:light:)``.
    ///
    /// - Parameters:
    ///   - genesisHash: from somebody whom you trust; all else follows from it.
    ///   - light: what an earlier run has followed; nil begins with the genesis.
    public init(_ address: String, genesisHash: Digest, light: LightClient? = nil) async throws {
        let genesis = try await Self.downloadGenesis(from: address, hash: genesisHash)
        self.genesis = genesis
        self.genesisHash = genesisHash
        connection = try Self.connection(to: address)
        followed = Mutex(try light ?? LightClient(genesis))
    }

    /// Sends no request.
    ///
    /// - Parameter genesis: a genesis that you trust, such as a saved one.
    public init(_ address: String, genesis: Genesis, light: LightClient? = nil) throws {
        self.genesis = genesis
        genesisHash = genesis.hash
        connection = try Self.connection(to: address)
        followed = Mutex(try light ?? LightClient(genesis))
    }

    /// Downloads the genesis and verifies its hash.
    ///
    /// - Parameter onProgress: receives the bytes so far. The total is `StatusJSON.genesisBytes`.
    public static func downloadGenesis(
        from address: String, hash: Digest, onProgress: (@Sendable (Int) -> Void)? = nil
    ) async throws -> Genesis {
        var connection = try connection(to: address)
        connection.onProgress = onProgress
        let bytes = try await body(of: connection.request(Routes.genesis), connection)
        guard let genesis = try? Genesis(decoding: Array(bytes)) else {
            throw NodeClientError.unreadable(status: 200)
        }
        guard genesis.hash == hash else { throw NodeClientError.otherChain(genesis.hash) }
        return genesis
    }

    private static func connection(to address: String) throws -> NodeConnection {
        guard let connection = NodeConnection(address, patience: 90) else {
            throw NodeClientError.address(address)
        }
        return connection
    }

    /// Starts from a checkpoint, which is required once the genesis is past the trusting period.
    ///
    /// - Parameter checkpoint: from `althing node status` on a node that you trust.
    public convenience init(_ address: String, genesisHash: Digest, checkpoint: Checkpoint)
        async throws
    {
        try await self.init(address, genesisHash: genesisHash)
        let light = try await LightClient(checkpoint, of: genesis.chainID) {
            try await self.epochProofs(from: $0, limit: 1).first
        }
        guard light.genesisHash == genesisHash else {
            throw NodeClientError.otherChain(light.genesisHash)
        }
        followed.withLock { $0 = light }
    }

    /// Reads a route. State, and the result of a single transaction, are verified. Other routes,
    /// such as the node's status and event lists, have no proofs.
    ///
    /// - Parameter names: what stands for each parameter of the path, in order.
    public func get<Answer>(
        _ route: Route<Answer>, _ names: String..., query: [(String, String)] = []
    ) async throws -> Answer {
        if route.description.isOfState { return try await read(route, names, query).value }
        let claim: Answer = try await answer(to: connection.request(route, names, query))
        return try await proving(claim, about: names.first)
    }

    /// Reads a route without verification, so the node can forge the response.
    public func unverified<Answer>(
        _ route: Route<Answer>, _ names: String..., query: [(String, String)] = []
    ) async throws -> Answer {
        try await answer(to: connection.request(route, names, query))
    }

    func answer<Answer: Decodable>(to request: URLRequest) async throws -> Answer {
        let body = try await Self.body(of: request, connection)
        guard let answer = try? JSONDecoder().decode(Answer.self, from: body) else {
            throw NodeClientError.unreadable(status: 200)
        }
        return answer
    }

    static func body(
        of request: URLRequest, _ connection: NodeConnection
    ) async throws -> Data {
        let (status, body) = try await connection.reply(to: request)
        guard !(200..<300).contains(status) else { return body }
        throw (try? JSONDecoder().decode(ProblemJSON.self, from: body))
            .map(NodeClientError.refused) ?? NodeClientError.unreadable(status: status)
    }
}
