import API
import HTTPTypes
import Synchronization

/// Tells clients in every response that this node's data is out of date.
final class LagHeader: Sendable {
    /// The node's status is too costly to read for every request.
    private static let lifetime = Duration.milliseconds(250)

    private let node: NodeAccess
    private let cached = Mutex<(lag: UInt64, expiry: ContinuousClock.Instant)?>(nil)

    init(_ node: NodeAccess) {
        self.node = node
    }

    func add(to headers: inout HTTPFields) async {
        let lag = await lag()
        guard lag > NodeStatus.lagMax, let name = HTTPField.Name(NodeStatus.lagHeader) else {
            return
        }
        headers[name] = String(lag)
    }

    private func lag() async -> UInt64 {
        if let known = cached.withLock({ $0 }), .now < known.expiry { return known.lag }
        let lag = await node.status().lag
        cached.withLock { $0 = (lag, .now + Self.lifetime) }
        return lag
    }
}
