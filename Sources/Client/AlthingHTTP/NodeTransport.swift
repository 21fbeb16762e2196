import Foundation
import FoundationNetworking
import Synchronization

/// The HTTP client of the library, the CLI, `althing open` and the indexer.
/// It throws `URLError`s and follows no redirects.
public struct NodeTransport: Sendable {
    public typealias Body = AsyncThrowingStream<[UInt8], any Error>

    public struct Head: Sendable {
        public let status: Int
        /// By lowercase name.
        public let headers: [String: String]
    }

    private static let bodyBytesMax = 256 << 20
    /// With this many unread chunks, a transfer waits for its reader.
    private static let bufferedChunksMax = 256

    private let timeout: Duration

    public init(timeout: Duration) {
        self.timeout = timeout
    }

    public func fetch(_ request: URLRequest) async throws -> (head: Head, body: Data) {
        try await fetch(request) { _ in }
    }

    /// - Parameter onProgress: receives the number of decompressed bytes so far.
    public func fetch(_ request: URLRequest, onProgress: (Int) -> Void) async throws -> (
        head: Head, body: Data
    ) {
        let (head, chunks) = try await stream(request, hasDeadline: true)
        var body = Data()
        for try await chunk in chunks {
            body.append(contentsOf: chunk)
            guard body.count <= Self.bodyBytesMax else {
                throw URLError(.dataLengthExceedsMaximum, "the response is too large")
            }
            onProgress(body.count)
        }
        // Cancellation ends a stream without an error.
        guard !Task.isCancelled else { throw URLError(.cancelled) }
        return (head, body)
    }

    /// Returns as soon as the head arrives. Dropping the body cancels the request.
    ///
    /// - Parameter hasDeadline: false for an event stream, which times out only if it is silent.
    public func stream(
        _ request: URLRequest, hasDeadline: Bool
    ) async throws -> (head: Head, body: Body) {
        guard !Task.isCancelled else { throw URLError(.cancelled) }
        let (heads, headSink) = AsyncThrowingStream.makeStream(of: Head.self)
        let (body, bodySink) = Body.makeStream(
            bufferingPolicy: .bufferingOldest(Self.bufferedChunksMax))
        let isAbandoned = Atomic(false)
        bodySink.onTermination = { _ in isAbandoned.store(true, ordering: .relaxed) }
        // libcurl blocks, so it stays off the cooperative thread pool.
        Thread.detachNewThread {
            CurlTransfer(
                head: headSink, body: bodySink, timeout: timeout, hasDeadline: hasDeadline,
                isAbandoned: { isAbandoned.load(ordering: .relaxed) }
            ).perform(request)
        }
        for try await head in heads { return (head, body) }
        throw URLError(.cancelled)
    }
}

extension URLError {
    package init(_ code: Code, _ cause: String) {
        self.init(code, userInfo: [NSLocalizedDescriptionKey: cause])
    }
}
