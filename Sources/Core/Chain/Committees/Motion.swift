import Codec
import Cryptography

/// A motion's number, counted from 1 across all committees and never reused.
public struct MotionID: Quantity {
    public let value: UInt64

    public init(_ value: UInt64) {
        self.value = value
    }
}

public enum MotionStatus: UInt8, CanonicalCodable, CaseIterable, Hashable, Sendable {
    case open, executed, rejected, withdrawn, expired
    /// The committee's members or threshold changed, or it was suspended.
    case voided

    public var name: String {
        switch self {
        case .open: "open"
        case .executed: "executed"
        case .rejected: "rejected"
        case .withdrawn: "withdrawn"
        case .expired: "expired"
        case .voided: "voided"
        }
    }
}

/// A committee's pending transaction (<doc:Committees#Motions>). Its content is a separate record,
/// so that an approval does not rewrite it.
public struct Motion: CanonicalCodable, Hashable, Sendable {
    public static let defaultLifetime = 14 * Milliseconds.day
    public static let lifetimeMax = 30 * Milliseconds.day
    /// What the deposit pays for besides the content: the largest record and its keys.
    public static let overheadBytes = 1_280

    public let id: MotionID
    public let committee: Address
    public let author: Address
    public let title: String
    public let contentHash: Digest
    public let contentBytes: UInt32
    /// Outlives the content, so that clients can warn about a repeated payment.
    public let paymentsHash: Digest?
    public let openedHeight: Height
    /// In chain time. The start of a wait moves it.
    public var expiry: Timestamp
    /// Held until the motion has an `end`.
    public let deposit: Amount
    /// At most one for each member.
    public var votes: [Vote] = []
    public var end: End?

    public init(
        _ content: MotionContent, id: MotionID, author: Address, openedHeight: Height,
        expiry: Timestamp, deposit: Amount
    ) {
        (self.id, self.author, self.openedHeight) = (id, author, openedHeight)
        (self.expiry, self.deposit) = (expiry, deposit)
        (committee, title) = (content.committee, content.title)
        (contentHash, paymentsHash) = (content.hash, content.paymentsHash)
        contentBytes = UInt32(clamping: content.encoded().count)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (id, committee, author) = try reader.read()
        title = try reader.readString(limit: MotionContent.titleBytesMax)
        (contentHash, contentBytes, paymentsHash) = try reader.read()
        (openedHeight, expiry, deposit) = try reader.read()
        votes = try reader.readList(limit: Roster.membersMax, minimumElementSize: 41)
        end = try reader.readOptional()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(id, committee, author)
        writer.writeString(title)
        writer.write(contentHash, contentBytes, paymentsHash)
        writer.write(openedHeight, expiry, deposit)
        writer.writeList(votes)
        writer.writeOptional(end)
    }

    /// Authenticates the votes and the outcome, and through `contentHash` the actions.
    public var recordHash: Digest { Digest(.endedMotion, encoding: self) }

    /// A voided or expired motion has no `end` until the expiry queue reaches it.
    ///
    /// - Parameter committee: nil if it has dissolved.
    public func status(in committee: Committee?, at now: Timestamp) -> MotionStatus {
        if let end { return end.status }
        guard committee?.isQueued(id) == true else { return .voided }
        return now < expiry ? .open : .expired
    }
}

extension Motion {
    public struct Vote: CanonicalCodable, Hashable, Sendable {
        public let member: Address
        public let approves: Bool
        /// The vote is void once the member's rights have another version.
        public let rightsVersion: UInt64

        public init(member: Address, approves: Bool, rightsVersion: UInt64) {
            (self.member, self.approves, self.rightsVersion) = (member, approves, rightsVersion)
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (member, approves, rightsVersion) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(member, approves, rightsVersion)
        }
    }

    public struct End: CanonicalCodable, Hashable, Sendable {
        public let status: MotionStatus
        public let height: Height
        /// The block header's time.
        public let time: Timestamp

        public init(_ status: MotionStatus, height: Height, time: Timestamp) {
            (self.status, self.height, self.time) = (status, height, time)
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (status, height, time) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(status, height, time)
        }
    }
}
