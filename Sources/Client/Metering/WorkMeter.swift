import Synchronization

/// Adds up the work that a node does for one request of a client or peer.
///
/// The meter is task-local, and the database reports to it, so a new route pays for its reads
/// without any code of its own. It counts operations rather than time: a busy machine must not
/// make requests more expensive.
public final class WorkMeter: Sendable {
    @TaskLocal public static var current: WorkMeter?

    private let cost = Atomic(0)
    private let readCount = Atomic(0)

    public init() {}

    /// The estimated CPU time so far.
    public var nanoseconds: Int { cost.load(ordering: .relaxed) }
    public var bytesRead: Int { readCount.load(ordering: .relaxed) }

    public func add(_ count: Int, _ work: Work) {
        cost.add(count * work.nanoseconds, ordering: .relaxed)
        if work == .storedByte { readCount.add(count, ordering: .relaxed) }
    }

    /// Does nothing for the node's own work, which has no meter.
    public static func charge(_ count: Int, _ work: Work) { current?.add(count, work) }

    /// Runs `body` with a meter of its own.
    public static func measure<Value>(_ body: () -> Value) -> (Value, WorkMeter) {
        let meter = WorkMeter()
        return ($current.withValue(meter, operation: body), meter)
    }
}
