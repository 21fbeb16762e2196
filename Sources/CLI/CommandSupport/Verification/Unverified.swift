/// A response without a proof. Code can use it only by marking it, or by saying why it need not.
package struct Unverified<Value> {
    package enum Reason {
        /// A false value can only make a transaction fail, wait, or cost what the review shows.
        case ledgerChecksIt
        /// The caller compares it with a hash or a proof.
        case checkedLocally
        /// It only adds a warning, a hint or a progress message.
        case advice
    }

    private let value: Value
    private let mark: @Sendable () -> Void

    init(_ value: Value, mark: @escaping @Sendable () -> Void) {
        self.value = value
        self.mark = mark
    }

    /// For output, never for a signature. A verifying command names its `UnverifiedSubject`.
    package var marked: Value {
        mark()
        return value
    }

    package func unmarked(_ reason: Reason) -> Value { value }
}

extension Unverified: Sendable where Value: Sendable {}
