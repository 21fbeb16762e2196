import API
import Chain
import Codec
import Cryptography
import Host
import Logging
import Networking
import Synchronization

/// The encrypted link to a remote signer. It outlives a node that reloads.
public final class SignerConnection: Sendable {
    public struct Failure: Error, Sendable {
        public let message: String
        public var advice = HealthCause.signerDown.advice
    }

    private let client: RequestClient
    private let clientID: PublicKey
    private let last = Mutex<(status: SignerStatus?, failure: Failure?)>((nil, nil))

    public init(to signer: NodeConfiguration.Peer, chain: ChainID, key: consuming SigningKey) {
        clientID = key.publicKey
        client = RequestClient(
            key: key, service: Self.service(of: chain), server: signer.id,
            host: signer.endpoint.host, port: signer.endpoint.port)
    }

    var lastStatus: SignerStatus? { last.withLock { $0.status } }

    /// Nil if the latest request succeeded.
    var failure: Failure? { last.withLock { $0.failure } }

    /// Blocks until the signer replies.
    public func send(
        _ request: SignerRequest, timeoutMilliseconds: Int64 = 2_000
    ) throws(Failure) -> SignerReply {
        do {
            let reply = try exchange(request, timeoutMilliseconds)
            last.withLock { last in
                last.failure = nil
                if case .status(let status) = reply { last.status = status }
            }
            return reply
        } catch {
            last.withLock { $0.failure = error }
            throw error
        }
    }

    private func exchange(_ request: SignerRequest, _ timeout: Int64) throws(Failure) -> SignerReply
    {
        let bytes: [UInt8]
        do {
            bytes = try client.send(request.encoded(), timeoutMilliseconds: timeout)
        } catch {
            switch error {
            case .unreachable: throw Failure(message: "is unreachable")
            case .timedOut: throw Failure(message: "does not respond")
            case .wrongServer:
                throw Failure(
                    message: "has a different ID or serves another chain",
                    advice: "Compare signer.remote with `althing signer status --home HOME`.")
            }
        }
        guard let reply = try? SignerReply(decoding: bytes) else {
            throw Failure(
                message: "sent an invalid reply", advice: "Run the same release on both machines.")
        }
        guard reply != .denied else {
            throw Failure(
                message: "does not allow this node",
                advice: "On the signer, run: althing signer allow NAME \(clientID.hex) --home HOME")
        }
        return reply
    }

    /// The chain ID, unlike the genesis hash, survives a restart of the chain from a snapshot.
    private static func service(of chain: ChainID) -> Digest {
        Digest(.handshake, Array("signer/\(chain.text)".utf8))
    }

    /// The signer's end of the link: answers one request at a time until the task is cancelled.
    public static func serve(
        at endpoint: NodeConfiguration.Endpoint, chain: ChainID, key: consuming SigningKey,
        logger: Logger, onListening: (_ port: Int) -> Void,
        respond: @escaping @Sendable (SignerRequest, _ client: PublicKey) -> SignerReply
    ) async throws {
        let server = RequestServer(key: key, service: service(of: chain)) { bytes, client in
            let reply = (try? SignerRequest(decoding: bytes)).map { respond($0, client) } ?? .denied
            return (reply.encoded(), reply != .denied)
        }
        try await server.run(
            host: endpoint.host, port: endpoint.port, logger: logger, onListening: onListening)
    }
}
