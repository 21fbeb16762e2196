/// What a request is charged for (<doc:HTTPInterface#Rate-limits>).
public enum Work: Sendable {
    /// The unit of rate limits.
    case request
    case seek, row
    /// A deleted row that a seek has to step over.
    case tombstone
    /// Read and decoded, as for a block.
    case storedByte
    /// An event, transaction or index entry that is looked at in memory.
    case scannedItem
    /// One that is converted for a response.
    case item
    /// A query to the consensus thread.
    case roundTrip
    case gas, signature
    /// Of a request or response body.
    case transferredByte
    case encodedJSONByte, parsedJSONByte

    /// Nominal CPU time. `Tests/EndToEnd/Requests/benchmark` checks the proportions.
    public var nanoseconds: Int {
        switch self {
        case .request: 250_000
        case .seek: 10_000
        case .row: 3_000
        case .tombstone: 300
        case .storedByte: 20
        case .scannedItem: 400
        case .roundTrip: 50_000
        case .item: 16_000
        case .gas: 2
        case .signature: 100_000
        case .transferredByte: 20
        case .encodedJSONByte: 50
        case .parsedJSONByte: 3_000
        }
    }
}
