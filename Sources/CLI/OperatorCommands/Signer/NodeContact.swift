import Chain
import Host

/// What a signer knows about one of its nodes. Times count from the signer's start.
struct NodeContact {
    enum State: String, Codable {
        case unreachable, behind, isolated, ready
        /// It sends no reports, because it is starting.
        case connected

        var explanation: String {
            switch self {
            case .unreachable: "is not in contact with the signer"
            case .behind: "is behind the chain or halted"
            case .isolated: "is not connected to a quorum of validators"
            case .connected: "has not reported its state"
            case .ready: "is ready"
            }
        }
    }

    /// Six heartbeats.
    static let timeout = Duration.seconds(3)
    /// Reports are up to two seconds old, which is this many blocks at the shortest interval.
    private static let lagMax: UInt64 = 20

    var seenAt: Duration
    var report: (value: NodeReport, at: Duration)?

    /// - Parameter height: the active node's, since a node without peers believes it is synced.
    func state(at now: Duration, height: Height) -> State {
        guard now < seenAt + Self.timeout else { return .unreachable }
        guard let report, seenAt < report.at + Self.timeout else { return .connected }
        guard report.value.isSynced, report.value.height >= height.lowered(by: Self.lagMax) else {
            return .behind
        }
        return report.value.hasQuorum ? .ready : .isolated
    }
}
