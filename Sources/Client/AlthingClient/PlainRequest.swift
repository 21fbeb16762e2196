import Foundation
import FoundationNetworking

/// For programs written against release 0.2. `NodeConnection` supports IPv6 addresses itself.
public struct PlainRequest: Sendable {
    private let request: URLRequest

    /// Nil unless the request is plain HTTP to an IPv6 address.
    public init?(_ request: URLRequest) {
        guard request.url?.scheme == "http", request.url?.host?.contains(":") == true else {
            return nil
        }
        self.request = request
    }

    public func answer() async throws -> (Data, HTTPURLResponse?) {
        let (head, body) = try await NodeTransport(timeout: .seconds(30)).fetch(request)
        let response = request.url.flatMap {
            HTTPURLResponse(
                url: $0, statusCode: head.status, httpVersion: nil, headerFields: head.headers)
        }
        return (body, response)
    }
}
