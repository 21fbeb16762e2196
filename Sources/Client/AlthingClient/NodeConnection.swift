import API
import Chain
import Codec
import Foundation
import FoundationNetworking

/// The way to a node's API: it makes requests of routes and brings their answers, of which it
/// understands nothing but that a node was asked too often.
public struct NodeConnection: Sendable {
    /// `http://127.0.0.1:7070`, without a slash at the end.
    public let base: String
    /// Called for each response of a node that is behind, with the number of missing blocks.
    public var onLag: (@Sendable (UInt64) -> Void)?
    /// Called as a response arrives, with the number of decompressed bytes so far.
    public var onProgress: (@Sendable (Int) -> Void)?
    private let components: URLComponents
    private let http: NodeTransport

    /// Nil if the text is no address of an API.
    ///
    /// - Parameter patience: for how many seconds a node may be silent.
    public init?(_ address: String, patience: Int = 30) {
        let text = address.contains("://") ? address : "http://" + address
        base = text.hasSuffix("/") ? String(text.dropLast()) : text
        guard let url = URL(string: text), let scheme = url.scheme, let host = url.host,
            !host.isEmpty, ["http", "https"].contains(scheme),
            let components = URLComponents(string: base)
        else { return nil }
        self.components = components
        http = NodeTransport(timeout: .seconds(patience))
    }

    /// - Parameter names: what stands for each parameter of the path, in order.
    public func request<Answer>(
        _ route: Route<Answer>, _ names: [any CustomStringConvertible] = [],
        _ query: [(String, String)] = []
    ) throws(URLError) -> URLRequest {
        var components = components
        components.path += route.path(names.map(\.description))
        if !query.isEmpty {
            components.queryItems = query.map { URLQueryItem(name: $0.0, value: $0.1) }
        }
        guard let url = components.url else { throw URLError(.badURL) }
        var request = URLRequest(url: url)
        request.setValue("application/json", forHTTPHeaderField: "Accept")
        return request
    }

    /// A request that submits, simulates or looks up a transaction.
    package func request<Answer>(
        _ route: Route<Answer>, carrying transaction: SignedTransaction,
        _ query: [(String, String)] = []
    ) throws(URLError) -> URLRequest {
        var request = try request(route, [], query)
        request.post(transaction.encoded(), as: "application/octet-stream")
        return request
    }

    /// The last answer to a request that a node may have had no time for.
    ///
    /// - Throws: `URLError` if none comes.
    public func reply(to request: URLRequest) async throws -> (status: Int, body: Data) {
        var attempt = 1
        var (head, data) = try await answer(to: request)
        while let seconds = Self.pause(
            status: head.status, retryAfter: head.headers["retry-after"], attempt: attempt)
        {
            try await Task.sleep(for: .seconds(seconds))
            attempt += 1
            (head, data) = try await answer(to: request)
        }
        if let text = head.headers[NodeStatus.lagHeader.lowercased()],
            let lag = UInt64(text)
        {
            onLag?(lag)
        }
        return (head.status, data)
    }

    private func answer(to request: URLRequest) async throws -> (NodeTransport.Head, Data) {
        var request = request
        let path = String((request.url?.path ?? "").trimmingPrefix(components.path))
        for _ in 0...Redirect.hopsMax {
            let (head, body) = try await http.fetch(request) { onProgress?($0) }
            guard Redirect.statuses.contains(head.status), let source = request.url,
                let location = head.headers["location"]
            else { return (head, body) }
            request.url = try Redirect.target(location, from: source, path: path)
        }
        throw URLError(.httpTooManyRedirects, "too many redirects")
    }

    /// For how many seconds to wait before the same request goes out again: a node that was asked
    /// too often has done nothing with it. nil: the answer stands.
    static func pause(status: Int, retryAfter: String?, attempt: Int) -> Int? {
        guard status == 429, attempt < 5 else { return nil }
        return min(5, max(1, retryAfter.flatMap { Int($0) } ?? 1))
    }
}

extension URLRequest {
    /// Path and query, as they stand in a request.
    public var target: String {
        let components = url.flatMap { URLComponents(url: $0, resolvingAgainstBaseURL: true) }
        let query = components?.percentEncodedQuery.map { "?" + $0 } ?? ""
        return (components?.percentEncodedPath ?? "") + query
    }

    /// Makes it one that brings something to the node.
    public mutating func post(_ body: [UInt8], as type: String) {
        httpMethod = "POST"
        httpBody = Data(body)
        setValue(type, forHTTPHeaderField: "Content-Type")
    }
}
