import Cryptography

/// What became of a transaction (<doc:HTTPInterface#Transaction-status>).
public struct TransactionStatusJSON: Codable, Sendable {
    public enum Status: String, Codable, CaseIterable, Sendable {
        case pending, succeeded, failed, expired, replaced, unknown
    }

    public let status: Status
    /// The transaction that was executed: this one, a copy, or its replacement.
    @Nullable public var hash: Digest?
    /// True if the transaction is unknown because it was never executed, and has not expired.
    public let unused: Bool
    /// Whether it waits for an earlier sequence of its lane, which the node has not received.
    public let queued: Bool
    /// Present and true if it was replaced, but becomes valid again when its lane expires.
    public var mayRevive: Bool?
    /// What the status means for the sender.
    public let detail: String

    public init(
        _ status: Status, hash: Digest? = nil, unused: Bool = false, queued: Bool = false,
        note: String? = nil
    ) {
        self.status = status
        self.hash = hash
        self.unused = unused
        self.queued = queued
        let order = queued ? "An earlier transaction of its lane must be submitted first." : nil
        let meaning =
            unused ? "It has not been executed, and its sequence is unused." : status.meaning
        detail = [meaning, order, note].compactMap(\.self).joined(separator: " ")
    }
}

extension TransactionStatusJSON.Status: SelfDescribing {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        ["type": "string", "enum": .list(allCases.map { .text($0.rawValue) })]
    }
    public static var sample: Self { .unknown }

    fileprivate var meaning: String {
        switch self {
        case .pending: "It may still be executed. Do not create a new one."
        case .succeeded: "It has already been executed. Do not repeat it."
        case .failed: "It was included in a block and paid its fee, but its actions failed."
        case .expired: "It was not executed and is no longer valid."
        case .replaced:
            "Another transaction used its sequence. Unless that was your cancellation, check it "
                + "first: it may have made the same payment."
        case .unknown:
            "It may have been executed. Before you repeat it, ask an archive node for its "
                + "status, by its file if you have one."
        }
    }
}
