import API
import APIServer
import AlthingClient
import CommandSupport
import Foundation
import FoundationNetworking

/// Passes the page's questions on to a node, and the node's answers back as they come.
struct NodeForwarder {
    /// An event stream sends something at least every 15 seconds.
    private let http = NodeTransport(timeout: .seconds(90))
    private let base: String

    init(_ node: Client) {
        base = node.base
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
        let isStream = request.url?.path.hasSuffix(Routes.stream.path([])) == true
        let (head, body) = try await http.stream(request, hasDeadline: !isStream)
        return PageServer.Answer(status: head.status, headers: head.headers, body: body)
    }
}
