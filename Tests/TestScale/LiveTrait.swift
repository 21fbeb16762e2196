import Testing

/// Delays a suite with real sockets or clocks until the test runner has a free thread.
///
/// `swift test` starts all tests at once, and those that compute for minutes would make this
/// suite's requests time out.
public struct LiveTrait: SuiteTrait, TestScoping {
    /// Ends once timers fire on time.
    private static let freeThread: Task<Void, any Error> = Task {
        var onTime: Int = 0
        while onTime < 10 {
            let start = ContinuousClock.now
            try await Task.sleep(for: .milliseconds(50))
            onTime = ContinuousClock.now - start < .milliseconds(250) ? onTime + 1 : 0
        }
    }

    public func provideScope(
        for test: Test, testCase: Test.Case?,
        performing function: @concurrent @Sendable () async throws -> Void
    ) async throws {
        try await Self.freeThread.value
        try await function()
    }
}

extension Trait where Self == LiveTrait {
    public static var live: Self { LiveTrait() }
}
