/// Whether a node's validator should be voting, whether it is, and if not, why. The log, the
/// metrics and the operator's commands all show this one model.
public struct HealthJSON: Codable, Hashable, Sendable {
    public struct Issue: Codable, Hashable, Sendable {
        /// The raw value of a `HealthCause`. Signers and newer nodes also report others.
        public let cause: String
        /// `critical`, `warning` or `info`.
        public let severity: String
        public let message: String
        public let advice: String

        public init(_ cause: HealthCause, _ message: String, advice: String? = nil) {
            self.cause = cause.rawValue
            severity = cause.severity
            self.message = message
            self.advice = advice ?? cause.advice
        }

        package init(cause: String, isCritical: Bool, _ message: String, advice: String) {
            (self.cause, self.message, self.advice) = (cause, message, advice)
            severity = isCritical ? "critical" : "warning"
        }

        public var isCritical: Bool { severity == "critical" }
    }

    /// Whether no problem is critical.
    public let healthy: Bool
    /// `validator`, `standby`, `follower` or `signer`.
    public let role: String
    /// Whether the validator has a seat in the current epoch.
    public let shouldVote: Bool
    public let voting: Bool
    /// Critical problems first.
    public let problems: [Issue]

    public init(
        role: String = "follower", shouldVote: Bool = false, voting: Bool = false,
        problems: [Issue]
    ) {
        healthy = !problems.contains(where: \.isCritical)
        self.role = role
        self.shouldVote = shouldVote
        self.voting = voting
        self.problems = problems.filter(\.isCritical) + problems.filter { !$0.isCritical }
    }
}

extension ReadinessJSON {
    /// The failing checks of a verbose response.
    public var problems: [HealthJSON.Issue] {
        (checks ?? []).filter { !$0.ok }.compactMap { check in
            HealthCause(rawValue: check.name).map { .init($0, check.reason ?? "The check failed.") }
        }
    }
}
