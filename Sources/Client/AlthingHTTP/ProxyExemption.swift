import Foundation

/// Keeps requests to this machine away from the proxy that a shell names for the web
/// (`http_proxy`): it could not reach a node that listens here. All others follow `no_proxy`, as
/// with every other program.
public enum ProxyExemption {
    /// Adds a local host to this process's `no_proxy`, for a program's own HTTP client. It is not
    /// thread-safe, and `NodeConnection` does not need it.
    public static func apply(to host: String) {
        let environment = ProcessInfo.processInfo.environment
        let before = environment["no_proxy"] ?? environment["NO_PROXY"]
        guard isThisMachine(host), let after = value(before, with: host) else { return }
        setenv("no_proxy", after, 1)
    }

    /// - Returns: nil if the host is exempt already.
    static func value(_ before: String?, with host: String) -> String? {
        let listed = (before ?? "").split { $0 == "," || $0 == " " }.map(String.init)
        // IPv6 addresses are compared without their brackets, by older libraries with them.
        let forms = Set([host, bare(host), "[\(bare(host))]"])
            .filter { $0 == host || host.contains(":") }.sorted()
        guard listed != ["*"], !forms.allSatisfy(listed.contains) else { return nil }
        return (listed.filter { $0 != "*" } + forms).joined(separator: ",")
    }

    /// Whether a host in an address is this machine: its loopback, one of its own addresses, or its
    /// name. Nothing is looked up.
    public static func isThisMachine(_ host: String) -> Bool {
        let name = bare(host).lowercased()
        let isLoopback =
            name == "localhost" || name.hasSuffix(".localhost") || name == "::1"
            || name.hasPrefix("127.") && name.allSatisfy { $0.isNumber || $0 == "." }
        return isLoopback || name == ProcessInfo.processInfo.hostName.lowercased()
            || addresses.contains(name)
    }

    /// Foundation fills `Host.addresses` without a lock, so concurrent requests must not read it.
    private static let addresses = Host.current().addresses

    private static func bare(_ host: String) -> String {
        host.hasPrefix("[") && host.hasSuffix("]") ? String(host.dropFirst().dropLast()) : host
    }
}
