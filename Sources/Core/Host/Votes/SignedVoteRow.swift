import Chain
import Codec
import Cryptography

/// One vote that the signer gave away, so that asking for the same again returns the same bytes.
///
/// The whole vote is kept instead of the hash of its sign bytes (<doc:VoteDurability#Signer>),
/// because a restarted engine takes its own votes from here when the log is lost.
public struct SignedVoteRow: CanonicalCodable, Hashable, Sendable {
    public let instance: Digest
    public let vote: Vote

    public init(instance: Digest, vote: Vote) {
        self.instance = instance
        self.vote = vote
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (instance, vote) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(instance, vote)
    }

    public var view: View { vote.view }
}

/// The durable floor below which the signer knows nothing any more and so refuses everything.
public struct PruneMark: CanonicalCodable, Hashable, Sendable {
    public let instance: Digest
    /// The last view that is refused.
    public let view: View

    public init(instance: Digest, view: View) {
        self.instance = instance
        self.view = view
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (instance, view) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(instance, view)
    }
}

/// Since when nothing is known of what the signer signed before: its record was lost.
public struct LossMark: CanonicalCodable, Hashable, Sendable {
    /// The wall clock as the new record was begun.
    public let time: Timestamp

    public init(time: Timestamp) {
        self.time = time
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        time = try Timestamp(from: &reader)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(time)
    }
}

/// Where a key votes again though its record ends before its last votes: nothing before `first`,
/// and up to `last` only what cannot contradict them (`Consensus.Resumption`).
public struct ResumeMark: CanonicalCodable, Hashable, Sendable {
    public let epoch: Epoch
    public let first: View
    public let last: View

    public init(epoch: Epoch, first: View, last: View) {
        self.epoch = epoch
        self.first = first
        self.last = last
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (epoch, first, last) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(epoch, first, last)
    }

    /// Whether it was made no later than another.
    func isCovered(by other: ResumeMark) -> Bool {
        (epoch, last) <= (other.epoch, other.last)
    }
}
