/// Runs the independent jobs of a pure computation. The shell may supply threads for them, and no
/// result depends on whether it does.
public protocol Workers: Sendable {
    /// The results of `job` for `0..<count`, in that order.
    func map<Result: Sendable>(_ count: Int, _ job: @Sendable (Int) -> Result) -> [Result]
}

/// Runs every job on the caller's thread.
public struct SerialWorkers: Workers {
    public init() {}

    public func map<Result: Sendable>(_ count: Int, _ job: @Sendable (Int) -> Result) -> [Result] {
        (0..<count).map(job)
    }
}
