import Codec
import Cryptography

/// Native tokens that vest linearly. Durations are milliseconds from the stream's creation.
public struct VestingPlan: CanonicalCodable, Hashable, Sendable {
    public let recipient: Address
    public let amount: Amount
    public let cliff: UInt64
    public let over: UInt64

    public init(recipient: Address, amount: Amount, cliff: UInt64 = 0, over: UInt64) {
        self.recipient = recipient
        self.amount = amount
        self.cliff = cliff
        self.over = over
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (recipient, amount, cliff, over) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(recipient, amount, cliff, over)
    }

    public var stream: StreamPlan {
        StreamPlan(
            recipient: recipient,
            afterExecution: .linear(
                amount: amount, start: Timestamp(0), cliff: Timestamp(cliff), end: Timestamp(over)))
    }
}
