import Terminal

/// What the chain refused to some of the accounts that were to send the same.
struct GroupFailures {
    /// How many were to send.
    private let count: Int
    private var failures: [(sender: String, error: CommandError)] = []

    init(of count: Int) {
        self.count = count
    }

    /// Does something for one of the accounts, and remembers what the chain has against it.
    ///
    /// - Parameter isUnderway: whether others have sent already, so that no error ends it here.
    /// - Throws: what is no matter of the account: no node answers, or there is no such key. And
    ///   whatever goes wrong for somebody who sends alone.
    mutating func collect(
        of sender: String, isUnderway: Bool = false, _ body: () async throws -> Void
    ) async throws {
        do {
            try await body()
        } catch let error as CommandError where count > 1 && (isUnderway || error.exit == .failed) {
            failures.append((sender, error))
        }
    }

    /// One for each account.
    var lines: [String] { failures.map { "\($0.sender): \($0.error.message)" } }

    func check() throws(CommandError) {
        guard failures.isEmpty else { throw error }
    }

    /// With the code of the first unknown outcome, or else of the first failure. What is the same
    /// for all is said once.
    ///
    /// - Precondition: somebody failed.
    var error: CommandError {
        let open = failures.first { $0.error.exit == .timedOut || $0.error.isOutage }?.error
        guard let first = open ?? failures.first?.error else {
            preconditionFailure("an error is of somebody")
        }
        let isSame = failures.allSatisfy { $0.error.message == first.message }
        guard !isSame || failures.count < count else { return first }
        let message =
            "the command failed for \(failures.count) of \(count) accounts:\n  "
            + lines.joined(separator: "\n  ")
        // Any other hint is for one of them, and may say that nothing was sent.
        return CommandError(first.code, message, hint: open?.hint, exit: first.exit)
    }
}
