import Chain
import Cryptography

/// Two blocks that exclude each other and are both final by their signatures: more than a third of
/// the power signed for both (<doc:EvidenceAndHalts#Fork-accountability>).
public struct Disagreement: Hashable, Sendable {
    public let first: BlockProof
    public let second: BlockProof

    /// nil for blocks of different heights, and for one block twice.
    ///
    /// - Parameters: blocks that were checked, each as one node shows it.
    public init?(_ first: BlockProof, _ second: BlockProof) {
        guard first.header.height == second.header.height,
            first.header.hash != second.header.hash
        else { return nil }
        self.first = first
        self.second = second
    }

    /// The seats that signed for both; none if the sets are those of different epochs.
    public var signers: [UInt16] {
        guard first.finalization.epoch == second.finalization.epoch else { return [] }
        return first.finalization.bitmap.signers.filter(second.finalization.bitmap.contains)
    }

    /// What the chain punishes: pairs of votes in one view. Where the finalizations stand in
    /// different views, who gave up the first view has signed what is missing.
    public var evidence: [Evidence] {
        let others = second.finalization.votes
        return first.finalization.votes.compactMap { vote in
            others.first { $0.signer == vote.signer }.flatMap { Evidence(vote, $0) }
        }
    }
}
