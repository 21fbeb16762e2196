import Foundation

/// What `/metrics` of a node says, by the names without the node's namespace.
struct MetricsAnswer: Sendable {
    private let values: [Substring: Substring]

    /// Reads Prometheus' text format. A metric with labels has them in its name, as they are sent.
    init(_ text: String) {
        let lines = text.split(separator: "\n").filter { !$0.hasPrefix("#") }
        let pairs = lines.compactMap { line in
            line.lastIndex(of: " ").map { (line[..<$0], line[line.index(after: $0)...]) }
        }
        let end = "consensus_height"
        let prefix = pairs.first { $0.0.hasSuffix(end) }?.0.dropLast(end.count) ?? ""
        values = Dictionary(
            pairs.map { ($0.0.hasPrefix(prefix) ? $0.0.dropFirst(prefix.count) : $0.0, $0.1) }
        ) { first, _ in first }
    }

    /// A whole number; what stands behind the point is left out.
    func integer(_ name: String) -> Int64? {
        values[name[...]].flatMap { Int64($0.prefix { $0 != "." }) }
    }

    /// Seconds with three decimals, as a node writes them, in milliseconds.
    func milliseconds(_ name: String) -> Int64? {
        guard let text = values[name[...]] else { return nil }
        let parts = text.split(separator: ".", maxSplits: 1)
        let decimals = parts.count > 1 ? String(parts[1].prefix(3)) : ""
        let padding = String(repeating: "0", count: 3 - decimals.count)
        return Int64((parts.first ?? "") + decimals + padding)
    }
}
