import Codec
import Cryptography

extension ProposalKey {
    /// The height within the key of a snapshot.
    public static func snapshotHeight(_ key: [UInt8]) -> Height {
        Height(UInt64(keyField: key.dropLast(8).suffix(8)))
    }

    /// The deposit within the key of one that is open.
    public static func openDeposit(_ key: [UInt8]) -> Amount {
        Amount(UInt64(keyField: key.dropLast(8).suffix(8)))
    }
}

extension StateKeyRange {
    /// Open and queued proposals by the height whose stake votes on them.
    public static let snapshots = StateKeyRange(.snapshot)
    public static let dueDryRuns = StateKeyRange(.dryRunDue)
    public static let retries = StateKeyRange(.retry)
    public static let documents = StateKeyRange(.documents)

    /// Proposals of a track that are in voting, least deposit first.
    public static func openDeposits(of track: Track) -> StateKeyRange {
        StateKeyRange(
            from: .proposals(.openDeposit(track, deposit: .zero, ProposalID(0))),
            to: .proposals(.openDeposit(track, deposit: Amount(.max), ProposalID(.max))))
    }

    /// The signatures under the petitions about a proposal.
    public static func petitions(of id: ProposalID) -> StateKeyRange {
        StateKeyRange(.petition, id)
    }
}
