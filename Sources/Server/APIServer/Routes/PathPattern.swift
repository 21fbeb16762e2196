import Foundation
import StateQueries

/// The path of a route, like `/v1/blocks/:id`, in which a colon begins the name of a parameter.
struct PathPattern: Sendable {
    private let parts: [Substring]

    init(_ path: String) {
        parts = PathPattern.parts(of: path)
    }

    /// A slash too many changes no path.
    static func parts(of path: String) -> [Substring] {
        path.utf8.split(separator: UInt8(ascii: "/")).map(Substring.init)
    }

    /// What a path is about, like `blocks`. No route has a parameter there.
    static func subject(of parts: [Substring]) -> Substring? {
        parts.count > 1 ? parts[1] : parts.first
    }

    var subject: Substring? { PathPattern.subject(of: parts) }

    /// What stands for the parameters in the parts of a request's path; nil for another path.
    func parameters(in asked: [Substring]) -> PathParameters? {
        guard parts.count == asked.count else { return nil }
        var parameters: [(key: Substring, value: Substring)] = []
        for (own, part) in zip(parts, asked) {
            if own.hasPrefix(":") {
                // Generated clients escape the colon of a key.
                parameters.append((own.dropFirst(), part.removingPercentEncoding?[...] ?? part))
            } else if own != part {
                return nil
            }
        }
        return PathParameters(parameters)
    }
}
