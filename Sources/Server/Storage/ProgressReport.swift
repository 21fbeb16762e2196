import Synchronization

/// Tells the operator about long storage work, and about failures that the node survives.
public final class ProgressReport: Sendable {
    public static let silent = ProgressReport { _ in }

    private let write: @Sendable (String) -> Void
    private let last = Mutex(ContinuousClock.now)

    public init(_ write: @escaping @Sendable (String) -> Void) { self.write = write }

    func say(_ text: String) {
        last.withLock { $0 = .now }
        write(text)
    }

    /// Reports only after five seconds of silence.
    func update(_ text: @autoclosure () -> String) {
        if last.withLock({ $0.duration(to: .now) }) >= .seconds(5) { say(text()) }
    }
}
