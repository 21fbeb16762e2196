import Codec
import Cryptography

/// The part of the schema about what becomes of proposals, and work on them; see `StateKey`.
public enum ProposalKey: Hashable, Sendable {
    /// `DryRun`: the latest one of a proposal.
    case dryRun(ProposalID)
    /// `ProposalID`: an open or queued proposal, by the height whose stake votes on it.
    case snapshot(Height, ProposalID)
    /// `ProposalID`: a proposal whose dry run is to be made.
    case dryRunDue(ProposalID)
    /// `ProposalID`: a queued proposal whose execution failed and is tried at the next epoch start.
    case retry(ProposalID)
    /// `ProposalID`: a queued proposal whose execution failed, by the time at which it is given up.
    case surrender(Timestamp, ProposalID)
    /// `UInt64`: the power with which an account signed a petition.
    case petition(ProposalID, PetitionKind, Address)
    /// `ProposalRound`: how far the work of an epoch's start has come.
    case round
    /// `ProposalID`: a proposal in voting, least deposit first; none that revision one opened.
    case openDeposit(Track, deposit: Amount, ProposalID)
    /// `ProposalDocuments`; absent for a proposal without any.
    case documents(ProposalID)
    /// `UInt64`: the lengths of all documents together; absent for none.
    case documentBytes
    /// `Ratio`: the value that a threshold had until a second call lowered it at this time.
    case thresholdBeforeCut(ParameterID, Timestamp)
    /// `UInt64`: the milliseconds by which pauses extend the opening delay; absent for none.
    case openingDelayExtension

    /// The height within the key of a snapshot.
    public static func snapshotHeight(_ key: [UInt8]) -> Height {
        Height(UInt64(keyField: key.dropLast(8).suffix(8)))
    }

    /// The deposit within the key of one that is open.
    public static func openDeposit(_ key: [UInt8]) -> Amount {
        Amount(UInt64(keyField: key.dropLast(8).suffix(8)))
    }

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .dryRun(let id): writer.kind(32, id)
        case .snapshot(let height, let id): writer.kind(33, height, id)
        case .dryRunDue(let id): writer.kind(34, id)
        case .retry(let id): writer.kind(35, id)
        case .surrender(let time, let id): writer.kind(36, time, id)
        case .petition(let id, let kind, let signer): writer.kind(37, id, kind.rawValue, signer)
        case .round: writer.kind(38)
        case .openDeposit(let track, let deposit, let id):
            writer.kind(43, UInt64(track.rawValue), deposit.value, id)
        case .documents(let id): writer.kind(96, id)
        case .documentBytes: writer.kind(97)
        case .thresholdBeforeCut(let id, let time): writer.kind(98, UInt64(id.rawValue), time)
        case .openingDelayExtension: writer.kind(99)
        }
    }
}

extension StateKeyRange {
    /// Open and queued proposals by the height whose stake votes on them.
    public static let snapshots = StateKeyRange(.governance, kind: 33)
    public static let dueDryRuns = StateKeyRange(.governance, kind: 34)
    public static let retries = StateKeyRange(.governance, kind: 35)
    public static let documents = StateKeyRange(.governance, kind: 96)

    /// Proposals of a track that are in voting, least deposit first.
    public static func openDeposits(of track: Track) -> StateKeyRange {
        StateKeyRange(
            from: .proposals(.openDeposit(track, deposit: .zero, ProposalID(0))),
            to: .proposals(.openDeposit(track, deposit: Amount(.max), ProposalID(.max))))
    }

    /// The signatures under the petitions about a proposal.
    public static func petitions(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.governance, kind: 37, id)
    }
}

/// The work of an epoch's start that is spread over its blocks: only a few steps fit one block.
public struct ProposalRound: CanonicalCodable, Hashable, Sendable {
    /// The last epoch whose start was seen.
    public var epoch: Epoch
    /// Of that start.
    public var height: Height
    /// The time of that start; the treasury's integrals reach up to it.
    public var startedAt: Timestamp
    /// The open or queued proposal after which dry runs go on; nil if all have theirs.
    public var dryRunsAfter: Place?
    /// The id after which retries go on; nil if all were tried.
    public var retriesAfter: ProposalID?

    /// A proposal's place in the order of snapshots.
    public struct Place: CanonicalCodable, Hashable, Sendable {
        public let snapshot: Height
        public let id: ProposalID

        public init(snapshot: Height, id: ProposalID) {
            self.snapshot = snapshot
            self.id = id
        }

        public init(from reader: inout ByteReader) throws(DecodeError) {
            (snapshot, id) = try reader.read()
        }

        public func encode(into writer: inout ByteWriter) {
            writer.write(snapshot, id)
        }
    }

    public init(
        epoch: Epoch, height: Height, startedAt: Timestamp, dryRunsAfter: Place? = nil,
        retriesAfter: ProposalID? = nil
    ) {
        self.epoch = epoch
        self.height = height
        self.startedAt = startedAt
        self.dryRunsAfter = dryRunsAfter
        self.retriesAfter = retriesAfter
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (epoch, height, startedAt, dryRunsAfter, retriesAfter) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(epoch, height, startedAt, dryRunsAfter, retriesAfter)
    }
}
