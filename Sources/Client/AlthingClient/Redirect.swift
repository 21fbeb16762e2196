import Foundation
import FoundationNetworking

/// Which redirects a client follows. The node is untrusted, so it may move its API but may not
/// aim requests at other services.
enum Redirect {
    static let statuses: Set = [301, 302, 303, 307, 308]
    static let hopsMax = 5

    /// - Parameter path: the API path, which the target must end with.
    static func target(_ location: String, from source: URL, path: String) throws(URLError) -> URL {
        let refusal = URLError(.unsupportedURL, "refused a redirect to \(location.prefix(200))")
        guard let url = URL(string: location, relativeTo: source), let host = url.host,
            var target = URLComponents(url: url, resolvingAgainstBaseURL: true),
            target.path.hasSuffix(path), url.scheme == "https" || url.scheme == source.scheme,
            !ProxyExemption.isThisMachine(host) || ProxyExemption.isThisMachine(source.host ?? "")
        else { throw refusal }
        if host == source.host, url.port == source.port || url.scheme != source.scheme {
            target.user = source.user(percentEncoded: false)
            target.password = source.password(percentEncoded: false)
        }
        guard let url = target.url else { throw refusal }
        return url
    }
}
