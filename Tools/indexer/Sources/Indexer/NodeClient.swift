import AlthingHTTP
import Foundation
import FoundationNetworking

/// Reads a node's API. Errors omit the URL, which may contain a password.
struct NodeClient {
    private static let rateLimitRetriesMax = 10

    private let url: String
    private let http = NodeTransport(timeout: .seconds(30))

    init(url: String) {
        self.url = url.hasSuffix("/") ? url : url + "/"
    }

    func get(_ path: String) async throws -> Response {
        guard let response = try await find(path) else {
            throw failure(of: path, status: 404, Data())
        }
        return response
    }

    /// Nil if the node lacks the record or the route.
    func find(_ path: String) async throws -> Response? {
        var (head, body) = try await request(path)
        // Retrying here keeps the caller's position in a long list.
        for _ in 0..<Self.rateLimitRetriesMax where head.status == 429 {
            let seconds = head.headers["retry-after"].flatMap { Int($0) } ?? 0
            try await Task.sleep(for: .seconds(min(max(seconds, 1), 60)))
            (head, body) = try await request(path)
        }
        guard head.status != 404 else { return nil }
        guard head.status == 200 else { throw failure(of: path, status: head.status, body) }
        Self.replaceNulEscapes(in: &body)
        return Response(path: path, body: body)
    }

    /// Passes each page of a list to `store`.
    func list(_ path: String, query: String = "", store: (String) throws -> Void) async throws {
        struct Page: Decodable { let next: String? }
        var cursor = ""
        while true {
            let response = try await get("\(path)?limit=100\(query)\(cursor)")
            let next = try response.decode(Page.self).next
            try store(response.text)
            guard let next = next?.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
            else { return }
            cursor = "&cursor=\(next)"
        }
    }

    private func request(_ path: String) async throws -> (NodeTransport.Head, Data) {
        guard let url = URL(string: "\(url)v1/\(path)") else {
            throw IndexerError.fatal("Cannot use the node: the URL is malformed. Check --node.")
        }
        do {
            return try await http.fetch(URLRequest(url: url))
        } catch let error as URLError {
            let reason = error.localizedDescription.printable
            switch error.code {
            case .dataLengthExceedsMaximum:
                throw IndexerError.fatal("The response to /v1/\(path) is too large.")
            case .badURL, .serverCertificateUntrusted:
                throw IndexerError.fatal(
                    "Cannot use the node: \(reason). Check --node, or set SSL_CERT_FILE for a "
                        + "private CA.")
            default: throw IndexerError.outage("Cannot reach the node: \(reason).")
            }
        }
    }

    private func failure(of path: String, status: Int, _ body: Data) -> IndexerError {
        struct Problem: Decodable {
            let detail: String
            let details: [String: String]
        }
        let problem = try? JSONDecoder().decode(Problem.self, from: body)
        if status == 410, let oldest = problem?.details["oldestHeight"].flatMap({ UInt64($0) }) {
            return .pruned(oldestHeight: oldest)
        }
        let message =
            "The node returned HTTP \(status) for /v1/\(path)."
            + (problem.map { " " + $0.detail.printable } ?? "")
        if status == 408 || status == 429 || status >= 500 { return .outage(message) }
        return .fatal("\(message) Check --node, and that the node runs a current release.")
    }

    /// PostgreSQL cannot store U+0000, so one memo could otherwise stop the indexer permanently.
    private static func replaceNulEscapes(in body: inout Data) {
        body.withUnsafeMutableBytes { (bytes: UnsafeMutableRawBufferPointer) in
            var start = 0
            while let escape = bytes.dropFirst(start).firstIndex(of: UInt8(ascii: "\\")) {
                if bytes[escape...].starts(with: #"\u0000"#.utf8) {
                    bytes[escape..<escape + 6].copyBytes(from: #"\ufffd"#.utf8)
                }
                // The escaped character may itself be a backslash.
                start = escape + 2
            }
        }
    }
}

struct Response {
    let path: String
    let body: Data

    var text: String { String(decoding: body, as: UTF8.self) }

    func decode<Value: Decodable>(_ type: Value.Type) throws(IndexerError) -> Value {
        guard let value = try? JSONDecoder().decode(type, from: body) else {
            throw .fatal("Unexpected response to /v1/\(path). Check that --node is a node's API.")
        }
        return value
    }
}
