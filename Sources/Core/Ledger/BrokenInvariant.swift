import Chain
import Cryptography

/// A ledger bug that execution ran into (<doc:StateAndEncoding#Broken-invariants>).
///
/// Unlike a `Rejection`, it never reaches a receipt or the state: the execution is discarded.
public struct BrokenInvariant: Error, Hashable, Sendable {
    public enum Stage: String, CaseIterable, Sendable {
        case simulation, admission, building, verification
    }

    public typealias Handler = @Sendable (BrokenInvariant, Stage) -> Void

    /// The default handler, so that no test, fuzzer or simulator run can overlook a violation.
    public static let trap: Handler = { preconditionFailure("during \($1): \($0)") }

    /// What clients are told.
    public static let refusal = Refusal(Reason("node.broken_invariant"), mayBeCuredByWaiting: false)

    /// The statement that should have been true.
    public let invariant: String
    /// Nil in a block step.
    public let transaction: Digest?
}

extension BrokenInvariant {
    /// Whatever the ledger throws besides a `Rejection` is a bug.
    public init(_ error: any Error) {
        self = error as? Self ?? Self(invariant: "no error like \(error)", transaction: nil)
    }
}

/// The first invariant that an execution broke. Copies of a `State` share it, so that it survives
/// reverts and discarded dry runs, and so that read-only code can set it.
final class ViolationFlag {
    var invariant: String?
}

extension State {
    var isViolated: Bool { violation.invariant != nil }

    /// Marks the execution as void. The caller then returns early, with any harmless result.
    func violate(_ invariant: String) {
        if !isViolated { violation.invariant = invariant }
    }

    /// Calls `violate` unless the condition holds, and returns the condition.
    @discardableResult
    func require(_ condition: Bool, _ invariant: @autoclosure () -> String) -> Bool {
        if !condition { violate(invariant()) }
        return condition
    }

    /// For queries that execute: whether no invariant broke, which the handler is told otherwise.
    func isSound(_ onViolation: BrokenInvariant.Handler) -> Bool {
        guard let invariant = violation.invariant else { return true }
        onViolation(BrokenInvariant(invariant: invariant, transaction: nil), .simulation)
        return false
    }

    /// Throws the violation, if there was one, and clears it.
    func checkInvariants(of transaction: Digest? = nil) throws(BrokenInvariant) {
        guard let invariant = violation.invariant.take() else { return }
        throw BrokenInvariant(invariant: invariant, transaction: transaction)
    }
}

/// Stops the process, for a row that does not decode or a record that every state has.
func corruptStorage(_ expectation: String) -> Never {
    preconditionFailure("corrupt storage; expected that \(expectation)")
}
