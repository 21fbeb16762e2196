import API
import Cryptography

/// The parts of a request's path that stand for its route's parameters.
package struct PathParameters: Sendable {
    package let values: [(key: Substring, value: Substring)]

    package init(_ values: [(key: Substring, value: Substring)] = []) { self.values = values }

    /// - Parameter names: one for each parameter of the route's path, in order.
    package init(_ route: RouteDescription, _ names: [String]) {
        let keys = route.path.split(separator: "/").filter { $0.hasPrefix(":") }
        values = zip(keys, names).map { ($0.dropFirst(), $1[...]) }
    }

    /// Empty for a name that the route's path does not have.
    package func parameter(_ name: String) -> String {
        String(values.first { $0.key == name }?.value ?? "")
    }

    package func digest(_ name: String) throws(Problem) -> Digest {
        try Digest(parameter: name, parameter(name))
    }

    package func number(_ name: String) throws(Problem) -> UInt64 {
        guard let value = UInt64(decimal: parameter(name)) else {
            throw .badParameter(name, "\(name) must be a non-negative integer.")
        }
        return value
    }
}

extension Digest {
    package init(parameter name: String, _ text: String) throws(Problem) {
        guard let digest = Digest(hex: text) else {
            throw .badParameter(name, "A hash must be 64 lower-case hexadecimal digits.")
        }
        self = digest
    }
}
