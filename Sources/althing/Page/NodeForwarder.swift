import APIServer
import AlthingClient
import Foundation
import FoundationNetworking
import Synchronization

/// Passes the page's questions on to a node, and the node's answers back as they come.
final class NodeForwarder: Sendable {
    /// A stream of events tells something at least every 15 seconds.
    private static let patienceSeconds: TimeInterval = 90

    private let base: String
    private let receiver = AnswerReceiver()
    private let session: URLSession

    init(_ node: Client) {
        base = node.base
        let configuration = URLSessionConfiguration.ephemeral
        configuration.timeoutIntervalForRequest = NodeForwarder.patienceSeconds
        // As many as a browser has streams and questions open for its windows.
        configuration.httpMaximumConnectionsPerHost = 32
        session = URLSession(
            configuration: configuration, delegate: receiver, delegateQueue: nil)
    }

    func ask(_ question: PageServer.Question) async throws -> PageServer.Answer {
        guard let url = URL(string: base + question.target) else { throw URLError(.badURL) }
        var request = URLRequest(url: url)
        request.httpMethod = question.method
        if question.method != "GET" { request.httpBody = Data(question.body) }
        request.setValue(question.contentType, forHTTPHeaderField: "Content-Type")
        return try await send(request)
    }

    /// The URL to which the node redirects requests, if it does.
    func redirectTarget() async -> String? {
        let path = "/v1/chain"
        guard let url = URL(string: base + path),
            let answer = try? await send(URLRequest(url: url)), (300..<400).contains(answer.status),
            let location = answer.headers["location"],
            let target = URL(string: location, relativeTo: url)?.absoluteString
        else { return nil }
        return target.hasSuffix(path) ? String(target.dropLast(path.count)) : target
    }

    private func send(_ request: URLRequest) async throws -> PageServer.Answer {
        if let plain = PlainRequest(request) { return try await NodeForwarder.whole(plain) }
        return try await receiver.receive(session.dataTask(with: request))
    }

    private static func whole(_ request: PlainRequest) async throws -> PageServer.Answer {
        let (data, response) = try await request.answer()
        let (stream, body) = AsyncThrowingStream.makeStream(of: [UInt8].self)
        body.yield(Array(data))
        body.finish()
        return PageServer.Answer(response, body: stream)
    }
}

extension PageServer.Answer {
    fileprivate init(_ response: URLResponse?, body: AsyncThrowingStream<[UInt8], any Error>) {
        let response = response as? HTTPURLResponse
        var headers: [String: String] = [:]
        for (name, value) in response?.allHeaderFields ?? [:] {
            headers["\(name)".lowercased()] = "\(value)"
        }
        self.init(status: response?.statusCode ?? 502, headers: headers, body: body)
    }
}

/// Hands out an answer when its head is there, and its body in the parts that come.
private final class AnswerReceiver: NSObject, URLSessionDataDelegate, Sendable {
    private struct Open {
        var head: CheckedContinuation<PageServer.Answer, any Error>?
        /// Released with the head, so that a response that nobody reads cancels its request.
        var stream: AsyncThrowingStream<[UInt8], any Error>?
        let body: AsyncThrowingStream<[UInt8], any Error>.Continuation
    }

    /// By the number of their task.
    private let open = Mutex<[Int: Open]>([:])

    func receive(_ task: URLSessionDataTask) async throws -> PageServer.Answer {
        let (stream, body) = AsyncThrowingStream.makeStream(of: [UInt8].self)
        // The browser has left.
        body.onTermination = { _ in task.cancel() }
        return try await withCheckedThrowingContinuation { head in
            open.withLock {
                $0[task.taskIdentifier] = Open(head: head, stream: stream, body: body)
            }
            task.resume()
        }
    }

    func urlSession(
        _ session: URLSession, dataTask: URLSessionDataTask, didReceive response: URLResponse,
        completionHandler: @escaping (URLSession.ResponseDisposition) -> Void
    ) {
        let found = open.withLock { all in
            let found = all[dataTask.taskIdentifier]
            all[dataTask.taskIdentifier]?.head = nil
            all[dataTask.taskIdentifier]?.stream = nil
            return found
        }
        completionHandler(.allow)
        if let head = found?.head, let stream = found?.stream {
            head.resume(returning: PageServer.Answer(response, body: stream))
        }
    }

    /// Following a redirect would let the node send requests to other services on this machine.
    func urlSession(
        _ session: URLSession, task: URLSessionTask,
        willPerformHTTPRedirection response: HTTPURLResponse, newRequest request: URLRequest,
        completionHandler: @escaping (URLRequest?) -> Void
    ) {
        let body = AsyncThrowingStream<[UInt8], any Error> { $0.finish() }
        let found = open.withLock { $0.removeValue(forKey: task.taskIdentifier) }
        completionHandler(nil)
        found?.head?.resume(returning: PageServer.Answer(response, body: body))
    }

    func urlSession(_ session: URLSession, dataTask: URLSessionDataTask, didReceive data: Data) {
        _ = open.withLock { $0[dataTask.taskIdentifier]?.body }?.yield(Array(data))
    }

    func urlSession(
        _ session: URLSession, task: URLSessionTask, didCompleteWithError error: (any Error)?
    ) {
        guard let found = open.withLock({ $0.removeValue(forKey: task.taskIdentifier) }) else {
            return
        }
        found.head?.resume(throwing: error ?? URLError(.badServerResponse))
        found.body.finish(throwing: error)
    }
}
