import CIndexer
import Foundation

/// Reads a node's API over one connection. Errors omit the URL, which may contain a password.
final class NodeClient {
    private static let responseBytesMax = 128 << 20
    private static let rateLimitRetriesMax = 10

    private let url: String
    private let handle = curl_easy_init()
    private var body = Data()

    init(url: String) {
        self.url = url.hasSuffix("/") ? url : url + "/"
    }

    deinit { curl_easy_cleanup(handle) }

    func get(_ path: String) throws(IndexerError) -> Response {
        var result = request(path)
        // Retrying here keeps the caller's position in a long list.
        for _ in 0..<Self.rateLimitRetriesMax where result.status == 429 {
            sleep(UInt32(min(max(result.retryAfterSeconds, 1), 60)))
            result = request(path)
        }
        let reason = String(cString: curl_easy_strerror(result.code))
        switch result.code {
        case CURLE_OK: break
        case CURLE_WRITE_ERROR: throw .fatal("The response to /v1/\(path) is too large.")
        case CURLE_URL_MALFORMAT, CURLE_PEER_FAILED_VERIFICATION:
            throw .fatal("Cannot use the node: \(reason). Check --node.")
        default: throw .outage("Cannot reach the node: \(reason).")
        }
        guard result.status == 200 else { throw failure(of: path, status: result.status) }
        replaceNulEscapes()
        return Response(path: path, body: body)
    }

    /// Passes each page of a list to `store`.
    func list(_ path: String, query: String = "", store: (String) throws -> Void) throws {
        struct Page: Decodable { let next: String? }
        var cursor = ""
        while true {
            let response = try get("\(path)?limit=100\(query)\(cursor)")
            let next = try response.decode(Page.self).next
            try store(response.text)
            guard let next = next?.addingPercentEncoding(withAllowedCharacters: .alphanumerics)
            else { return }
            cursor = "&cursor=\(next)"
        }
    }

    private func request(_ path: String) -> HTTPResult {
        body = Data()
        // Safe because the callback only runs during this call.
        let context = Unmanaged.passUnretained(self).toOpaque()
        return http_get(handle, "\(url)v1/\(path)", context) { bytes, _, count, context in
            guard let bytes, let context else { return 0 }
            let client = Unmanaged<NodeClient>.fromOpaque(context).takeUnretainedValue()
            client.body.append(UnsafeBufferPointer(start: bytes, count: count))
            return client.body.count <= NodeClient.responseBytesMax ? count : 0
        }
    }

    private func failure(of path: String, status: Int) -> IndexerError {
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
    private func replaceNulEscapes() {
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
