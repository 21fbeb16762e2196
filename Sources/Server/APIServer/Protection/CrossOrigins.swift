import API
import HTTPTypes
import HummingbirdCore
import StateQueries

/// The web origins that may use the API (CORS). Credentials are never allowed.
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

    /// Refuses a write from a foreign page. CORS alone only hides the response: browsers send a
    /// form or a `text/plain` POST without a preflight.
    func checkWrite(_ request: Request) throws(Problem) {
        guard ![.get, .head, .options].contains(request.method), !Self.isSameOrigin(request),
            allowedOrigin(of: request) == nil
        else { return }
        throw Problem(
            .foreignOrigin, "Requests from this web origin are not allowed.",
            hint: "Add the origin to api.corsOrigins in althing.toml, and restart the node.")
    }

    /// Also true for clients other than browsers, which name no origin.
    private static func isSameOrigin(_ request: Request) -> Bool {
        guard let origin = request.headers[.origin]?.lowercased() else { return true }
        // Browsers send this to HTTPS and loopback URLs. Unlike `Host`, it survives every proxy.
        if let site = request.headers.values(of: "Sec-Fetch-Site").first {
            return site == "same-origin"
        }
        guard let host = request.head.authority?.lowercased(),
            let scheme = ["http://", "https://"].first(where: origin.hasPrefix)
        else { return false }
        let authority = String(origin.dropFirst(scheme.count))
        // nginx's `$host` omits the port.
        return host == authority || host == HostRule.withoutPort(authority)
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
