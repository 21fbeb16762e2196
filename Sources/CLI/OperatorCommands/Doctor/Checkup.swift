import API
import Terminal

/// What was looked at, and what was found.
struct Finding: JSONConvertible, Equatable {
    enum State: String {
        case fine, wrong
        /// Undetermined or worth a look, but not a fault.
        case unknown
    }

    let check: String
    let state: State
    let message: String
    /// The command that mends it, or what to do where no command can.
    var cure: String?

    var json: JSON {
        .object([
            "check": .string(check), "state": .string(state.rawValue), "message": .string(message),
            "cure": cure.map { .string($0) },
        ])
    }
}

/// A list that all checks write into, in the order in which they are made.
struct Checkup {
    private(set) var findings: [Finding] = []

    var faults: [Finding] { findings.filter { $0.state == .wrong } }

    mutating func fine(_ check: String, _ message: String) {
        findings.append(Finding(check: check, state: .fine, message: message))
    }

    mutating func unknown(_ check: String, _ message: String) {
        findings.append(Finding(check: check, state: .unknown, message: message))
    }

    mutating func wrong(_ check: String, _ message: String, cure: String?) {
        findings.append(Finding(check: check, state: .wrong, message: message, cure: cure))
    }

    /// A critical problem is a fault, and so is one that becomes critical at the launch.
    mutating func add(_ problem: HealthJSON.Issue) {
        let isFault =
            problem.isCritical || HealthCause(rawValue: problem.cause)?.isIsolation == true
        findings.append(
            Finding(
                check: printable(problem.cause), state: isFault ? .wrong : .unknown,
                message: printable(problem.message), cure: printable(problem.advice)))
    }

    mutating func removeFault(_ check: String) {
        findings.removeAll { $0.check == check && $0.state == .wrong }
    }

    func has(_ cause: HealthCause) -> Bool { findings.contains { $0.check == cause.rawValue } }

    /// What another command would say of it.
    mutating func wrong(_ check: String, _ error: any Error) {
        let error = error as? CommandError
        wrong(check, error?.message ?? "cannot be checked", cure: error?.hint)
    }
}

extension HealthCause {
    fileprivate var isIsolation: Bool { self == .peers || self == .validatorsUnreachable }
}
