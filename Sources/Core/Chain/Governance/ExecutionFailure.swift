import Codec

/// An execution that failed and may be tried again.
public struct ExecutionFailure: CanonicalCodable, Hashable, Sendable {
    /// How often the chain tries by itself: at the decision's time and at three epoch starts.
    public static let attemptsMax: UInt8 = 4

    /// How often the chain has tried by itself.
    public let attempts: UInt8
    public let reason: StoredReason
    public let height: Height
    /// From this time on nobody can try again: the proposal has failed.
    public let until: Timestamp

    public init(attempts: UInt8, reason: StoredReason, height: Height, until: Timestamp) {
        self.attempts = attempts
        self.reason = reason
        self.height = height
        self.until = until
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (attempts, reason, height, until) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(attempts, reason, height, until)
    }
}
