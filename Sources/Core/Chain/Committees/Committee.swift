import Codec
import Cryptography

/// An account whose signers are other accounts (<doc:Committees>).
public struct Committee: CanonicalCodable, Hashable, Sendable {
    /// In the account record, which keeps a committee from signing. It outlives a dissolution.
    public static let moduleID: UInt16 = 10
    public static let nameBytesMax = 32
    public static let termMax = 3_650 * Milliseconds.day
    public static let motionsPerMemberMax = 16
    public static let queueMax = Roster.membersMax * motionsPerMemberMax
    /// How many executed motions are remembered, and as many others.
    public static let historyMax = 12
    /// What the deposit pays for: about the largest record, its indexes and a full history.
    public static let depositBytes = 30_000

    public let name: String
    public var control: Control
    public var members: [Member] = []
    public var threshold: UInt8 = 1
    /// In chain time; nil without a term.
    public var termEnd: Timestamp?
    /// The open motions, oldest first. A motion that is not listed here can never execute.
    public var queue: [QueueEntry] = []
    /// Oldest first. Separate lists keep one member from pushing payments out of the history.
    public var executed: [MotionID] = []
    public var discarded: [MotionID] = []

    public init(name: String, control: Control) {
        self.name = name
        self.control = control
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        name = try reader.readString(limit: Self.nameBytesMax)
        control = try reader.read()
        members = try reader.readList(limit: Roster.membersMax, minimumElementSize: 33)
        (threshold, termEnd) = try reader.read()
        queue = try reader.readList(limit: Self.queueMax, minimumElementSize: 9)
        executed = try reader.readList(limit: Self.historyMax, minimumElementSize: 8)
        discarded = try reader.readList(limit: Self.historyMax, minimumElementSize: 8)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(name)
        writer.write(control)
        writer.writeList(members)
        writer.write(threshold, termEnd)
        writer.writeList(queue)
        writer.writeList(executed)
        writer.writeList(discarded)
    }

    /// An elected committee's address follows from its name, which makes the name unique.
    public static func address(electedAs name: String) -> Address {
        Address(Digest(.committee, Array(name.utf8)).bytes)
    }

    /// Lowercase letters, digits and hyphens, starting with a letter.
    public static func isValid(name: String) -> Bool {
        name.utf8.count <= nameBytesMax && name.utf8.first.map(isLowercaseLetter) == true
            && name.utf8.allSatisfy { isLowercaseLetter($0) || "-0123456789".utf8.contains($0) }
    }

    public var roster: Roster { Roster(members.map(\.account), threshold: threshold) }

    public var isElected: Bool {
        if case .elected = control { true } else { false }
    }

    /// The tracks, besides *people*, whose rules apply to a vote on the membership.
    public var tracks: [Track] {
        if case .elected(let tracks) = control { tracks } else { [] }
    }

    /// Whether resignations have left fewer members than the threshold.
    public var isFrozen: Bool { members.count < threshold }

    public func isQueued(_ id: MotionID) -> Bool { queue.contains { $0.motion == id } }
}

extension Committee {
    /// Who changes the members.
    public enum Control: CanonicalCodable, Hashable, Sendable {
        /// The members do. Dissolving refunds the deposit to the creator.
        case selfGoverned(creator: Address, deposit: Amount)
        /// Proposals do. The tracks are ascending.
        case elected(tracks: [Track])

        public init(from reader: inout ByteReader) throws(DecodeError) {
            switch try reader.readULEB128() {
            case 0: self = try reader.read(Self.selfGoverned)
            case 1: self = .elected(tracks: try reader.readList(limit: Track.allCases.count))
            case let tag: throw .unknownTag(type: "Committee.Control", tag: UInt64(tag))
            }
        }

        public func encode(into writer: inout ByteWriter) {
            switch self {
            case .selfGoverned(let creator, let deposit): writer.write(Tag(0), creator, deposit)
            case .elected(let tracks):
                writer.write(Tag(1))
                writer.writeList(tracks)
            }
        }
    }

    /// When an elected committee was last seated, and the rules of that vote.
    public struct Seating: CanonicalCodable, Hashable, Sendable {
        public let height: Height
        public let row: TrackRow

        public init(height: Height, row: TrackRow) {
            self.height = height
            self.row = row
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (height, row) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(height, row)
        }
    }

    public struct Member: CanonicalCodable, Hashable, Sendable {
        public let account: Address
        /// Whether the member was elected or has acted in the committee. Anyone can list an
        /// account, so clients show no task or notification before that.
        public var isActive: Bool

        public init(_ account: Address, isActive: Bool) {
            self.account = account
            self.isActive = isActive
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (account, isActive) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(account, isActive)
        }
    }

    public struct QueueEntry: CanonicalCodable, Hashable, Sendable {
        public let motion: MotionID
        /// An index into `members`. It stays valid, because a change of members empties the queue.
        public let author: UInt8

        public init(_ motion: MotionID, author: UInt8) {
            self.motion = motion
            self.author = author
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (motion, author) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(motion, author)
        }
    }
}
