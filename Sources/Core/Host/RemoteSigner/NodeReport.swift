import Chain
import Codec
import Consensus
import Cryptography

/// What a node tells its signer with each heartbeat. It guides failover and monitoring, and never
/// relaxes the signing rules.
public struct NodeReport: CanonicalCodable, Hashable, Sendable {
    /// A notarize vote of the validator that a finalized block records.
    public struct RecordedVote: CanonicalCodable, Hashable, Sendable {
        let instance: Digest
        public let epoch: Epoch
        public let view: View
        let candidate: Candidate

        public init(instance: Digest, epoch: Epoch, view: View, candidate: Candidate) {
            (self.instance, self.epoch, self.view, self.candidate) = (
                instance, epoch, view, candidate
            )
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (instance, epoch, view, candidate) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(instance, epoch, view, candidate)
        }
    }

    /// Keeps a heartbeat within the signer's request limit of 1 KiB.
    public static let votesMax = 8

    public var height = Height.genesis
    /// Whether the node has the latest blocks, and is neither halted nor outdated.
    public var isSynced = false
    /// Whether the connected validators and this one form a quorum.
    public var hasQuorum = false
    /// Whether recent blocks lack the validator's votes.
    public var isMissingVotes = false
    /// Whether the chain is stalled while the validator has a seat.
    public var isStalled = false
    /// Whether the node withholds its votes for the startup check.
    public var isWatching = false
    public var votes: [RecordedVote] = []

    /// The instance in which the node takes part, if it has said so.
    public var instance: Digest? { votes.first?.instance }

    public init() {}

    /// Names the instance even without a vote, by an entry for view 0, which no record lacks.
    public mutating func name(_ instance: Instance) {
        guard votes.isEmpty else { return }
        let none = Candidate(parentView: .zero, blockHash: .zero)
        votes = [.init(instance: instance.id, epoch: instance.epoch, view: .zero, candidate: none)]
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (height, isSynced, hasQuorum, isMissingVotes, isStalled, isWatching) = try reader.read()
        votes = try reader.readList(limit: Self.votesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(height, isSynced, hasQuorum, isMissingVotes, isStalled, isWatching)
        writer.writeList(votes)
    }
}

extension SigningHistory {
    /// Whether the record covers the vote's view without containing the vote. Another host then
    /// signed it, or the record is an old copy.
    public func lacks(_ vote: NodeReport.RecordedVote) -> Bool {
        let pruned = marks.last { $0.instance == vote.instance }?.view ?? .zero
        guard vote.view > max(pruned, resumption?.unknown(in: vote.epoch) ?? .zero) else {
            return false
        }
        return !rows.reversed().contains {
            $0.view == vote.view && $0.instance == vote.instance
                && $0.vote.statement == .notarize(vote.candidate)
        }
    }

    /// Whether the validator voted to nullify its latest view, as it does in every stall.
    ///
    /// - Parameter instance: nil for the one in which it voted last.
    public func endsWithNullify(in instance: Digest? = nil) -> Bool {
        let votes = votes(in: instance)
        let last = votes.map(\.view).max()
        return votes.contains { $0.view == last && $0.statement == .nullify }
    }
}
