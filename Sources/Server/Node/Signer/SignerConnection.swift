import API
import Chain
import Codec
import Consensus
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

    /// What the signer last said.
    private struct Last {
        var status: SignerStatus?
        var failure: Failure?
        var isKeyInUse = false
        var failsOver = false
        var keyProblem: String?
        /// When the signer found every reported vote in its record, without interruption.
        var checked: ClosedRange<Instant>?
    }

    /// A longer pause interrupts the duplicate-key check. It leaves time for a reload.
    private static let checkGapMilliseconds: UInt64 = 10_000

    private let client: RequestClient
    private let clientID: PublicKey
    private let last = Mutex(Last())

    public init(to signer: NodeConfiguration.Peer, chain: ChainID, key: consuming SigningKey) {
        clientID = key.publicKey
        client = RequestClient(
            key: key, service: Self.service(of: chain), server: signer.id,
            host: signer.endpoint.host, port: signer.endpoint.port)
    }

    var lastStatus: SignerStatus? { last.withLock { $0.status } }

    /// Nil if the latest request succeeded.
    var failure: Failure? { last.withLock { $0.failure } }

    var isKeyInUse: Bool { last.withLock { $0.isKeyInUse } }

    var failsOver: Bool { last.withLock { $0.failsOver } }

    /// Why the signer's HSM cannot sign with a current or pending key.
    var keyProblem: String? { last.withLock { $0.failure == nil ? $0.keyProblem : nil } }

    /// For how long the continuous duplicate-key check has been passing.
    var checkedMilliseconds: UInt64 {
        last.withLock { Self.current($0.checked) }.map {
            $0.upperBound.milliseconds - $0.lowerBound.milliseconds
        } ?? 0
    }

    private static func current(_ check: ClosedRange<Instant>?) -> ClosedRange<Instant>? {
        check.flatMap {
            MonotonicClock.now() < $0.upperBound.advanced(byMilliseconds: checkGapMilliseconds)
                ? $0 : nil
        }
    }

    /// - Parameter isObserving: whether the node sees the votes in new blocks.
    /// - Returns: `status` or `fenced`.
    func heartbeat(session: Digest?, _ report: NodeReport, isObserving: Bool) throws(Failure)
        -> SignerReply
    {
        let now = MonotonicClock.now()
        let reply = try send(.report(session: session, report))
        guard case .reported(let status, let isKeyInUse, let failsOver, let problem) = reply else {
            return reply
        }
        last.withLock { last in
            (last.status, last.isKeyInUse, last.failsOver) = (status, isKeyInUse, failsOver)
            last.keyProblem = problem
            let since = Self.current(last.checked)?.lowerBound ?? now
            last.checked = isObserving && !isKeyInUse ? since...now : nil
        }
        return .status(status)
    }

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
                advice: "On the signer, run: althing signer allow NAME \(clientID.hex) --home HOME"
            )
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
            let request = try? SignerRequest(decoding: bytes)
            let reply = if let request { respond(request, client) } else { SignerReply.denied }
            return (reply.encoded(), reply != .denied)
        }
        try await server.run(
            host: endpoint.host, port: endpoint.port, logger: logger, onListening: onListening)
    }
}
