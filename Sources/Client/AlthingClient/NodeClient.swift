import API
import Chain
import Codec
import Cryptography
import Foundation
import FoundationNetworking
import LightClient
import Synchronization

/// Why a node's answer is not what was asked for. Where none comes at all, the error is a
/// `URLError`; where a proof does not hold, a `LightClientError`.
public enum NodeClientError: Error, Sendable {
    /// The text is no address of an API.
    case address(String)
    /// The node's genesis has this hash, and not the one that was named.
    case otherChain(Digest)
    /// The node says no; programs compare the problem's `code`.
    case refused(ProblemJSON)
    /// An answer that is none of a node, or not of this version, by its HTTP status.
    case unreadable(status: Int)
    /// The transaction would not succeed now, so that nothing was signed.
    case wouldFail(SimulationJSON)
    /// The node asks for more than the limit.
    case feeTooHigh(Amount)
    /// The node built another transaction than requested, or one with an implausible sequence or
    /// expiry.
    case otherTransaction
    /// The node's proof is missing or incomplete. After a submission, the outcome is unknown.
    case unproven
}

/// A program's way to one chain, through any of its nodes (<doc:AlthingClient>).
///
/// `get` takes the node's word. What is signed is compared with what was asked for, and what
/// `verified` returns is checked against the validators' signatures.
public final class NodeClient: Sendable {
    public let genesis: Genesis
    let genesisHash: Digest
    let connection: NodeConnection
    let followed: Mutex<LightClient>
    /// How long the chain has been stalled, which turns its deadlines into dates.
    let stood = Mutex<UInt64>(0)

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

    /// Asks for what stands at a path.
    ///
    /// - Parameter names: what stands for each parameter of the path, in order.
    public func get<Answer>(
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
