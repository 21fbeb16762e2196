import Cryptography

/// The part of the schema that streams are kept under; see `StateKey`.
public enum StreamKey: Hashable, Sendable {
    /// `StreamID`: the last one given.
    case lastStream
    /// `StreamRecord`, until all of it is paid or it is recalled.
    case stream(StreamID)
    /// `StreamID`: those that an account receives or manages.
    case streamOfRecipient(Address, StreamID)

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .lastStream: writer.kind(64)
        case .stream(let id): writer.kind(65, id)
        case .streamOfRecipient(let account, let id): writer.kind(66, account, id)
        }
    }
}

extension StateKeyRange {
    public static let streams = StateKeyRange(.governance, kind: 65)

    public static func streams(of account: Address) -> StateKeyRange {
        StateKeyRange(.governance, kind: 66, account)
    }
}
