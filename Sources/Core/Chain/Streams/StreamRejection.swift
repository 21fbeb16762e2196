/// Why the ledger refuses something that concerns a stream.
public enum StreamRejection: Hashable, Sendable {
    case trancheCount(UInt64)
    case trancheOrder
    case streamTimes
    case streamTooLong
    case streamEnded
    case streamOverflow
    case unknownStream(StreamID)
    case duplicateRecall(StreamID)
    case notStreamRecipient(StreamID)
    case nothingDue(StreamID, next: Timestamp)

    var reason: Reason {
        switch self {
        case .trancheCount(let count): Reason("gov.tranche_count", ["count": .number(count)])
        case .trancheOrder: Reason("gov.tranche_order")
        case .streamTimes: Reason("gov.stream_times")
        case .streamTooLong: Reason("gov.stream_too_long")
        case .streamEnded: Reason("gov.stream_ended")
        case .streamOverflow: Reason("gov.stream_overflow")
        case .unknownStream(let id): Reason("gov.unknown_stream", ["stream": .stream(id)])
        case .duplicateRecall(let id): Reason("gov.duplicate_recall", ["stream": .stream(id)])
        case .notStreamRecipient(let id):
            Reason("gov.not_stream_recipient", ["stream": .stream(id)])
        case .nothingDue(let id, let next):
            Reason("gov.nothing_due", ["stream": .stream(id), "next": .date(next)])
        }
    }

    var mayBeCuredByWaiting: Bool {
        switch self {
        case .streamTooLong, .unknownStream, .nothingDue: true
        case .trancheCount, .trancheOrder, .streamTimes, .streamEnded, .streamOverflow,
            .duplicateRecall, .notStreamRecipient:
            false
        }
    }
}
