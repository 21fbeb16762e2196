import API
import HTTPTypes
import HummingbirdCore

/// The web origins that may read the API (CORS). Credentials are never allowed.
public struct CrossOrigins: Sendable {
    private let origins: Set<String>

    /// Allows no origin.
    public init() {
        origins = []
    }

    /// Nil unless each entry is `*` or an origin as browsers send it: no path and no default port.
    public init?(_ entries: [String]) {
        origins = Set(entries.map { $0.lowercased() })
        let origin = #/[a-z][a-z0-9+.\-]*://([a-z0-9._\-]+|\[[0-9a-f:]+\])(:[0-9]{1,5})?/#
        for entry in origins where entry != "*" {
            guard entry.wholeMatch(of: origin) != nil,
                entry.wholeMatch(of: #/http:.*:80|https:.*:443/#) == nil
            else { return nil }
        }
    }

    /// Nil for anything but the preflight request of an allowed origin.
    func preflight(_ request: Request) -> Response? {
        guard request.method == .options, allowedOrigin(of: request) != nil else { return nil }
        return Response(
            status: .noContent,
            headers: [
                .accessControlAllowMethods: "GET, HEAD, POST, PUT",
                .accessControlAllowHeaders: "Content-Type, If-None-Match, Last-Event-ID",
                .accessControlMaxAge: "600",
            ])
    }

    /// For errors too, so that scripts can read them.
    func addHeaders(for request: Request, to headers: inout HTTPFields) {
        guard !origins.isEmpty else { return }
        headers[values: .vary].append("Origin")
        guard let origin = allowedOrigin(of: request) else { return }
        headers[.accessControlAllowOrigin] = origin
        headers[.accessControlExposeHeaders] = "ETag, Retry-After, " + NodeStatus.lagHeader
    }

    private func allowedOrigin(of request: Request) -> String? {
        guard request.uri.path.hasPrefix("/v1/"), let origin = request.headers[.origin] else {
            return nil
        }
        return origins.contains("*") ? "*" : origins.contains(origin) ? origin : nil
    }
}
