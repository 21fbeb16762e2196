import Chain
import Codec

/// A part of an archived proposal (<doc:RecordsReference#Governance-archive>).
public enum ArchivePart: UInt8, CanonicalCodable, CaseIterable, Sendable {
    case text, timeline, effects, ballots, comments, revisions, documents
}

/// What a node says about its copy of a proposal that the state has reduced to a receipt.
public struct ArchiveStatus: Hashable, Sendable {
    /// The node has nothing but the receipt.
    public static let absent = ArchiveStatus(missing: [.text, .timeline, .effects, .ballots])

    public var missing: [ArchivePart] = []
    /// Parts that came from a peer, and of which the chain keeps no hash.
    public var unverified: [ArchivePart] = []

    public init(missing: [ArchivePart] = [], unverified: [ArchivePart] = []) {
        (self.missing, self.unverified) = (missing, unverified)
    }
}

/// A proposal as it was just before it became a receipt.
public struct ArchivedProposal: CanonicalCodable, Hashable, Sendable {
    public let content: ProposalContent
    public let documents: [Document]
    public let proposal: Proposal
    private let dryRun: DryRun?
    private let optionDryRuns: [DryRun]
    public var status = ArchiveStatus()

    /// Nil for a receipt, and for a proposal that never came to a vote.
    public init?(_ view: ProposalView) {
        guard let content = view.content, view.proposal.vote != nil else { return nil }
        (self.content, documents, proposal) = (content, view.documents, view.proposal)
        (dryRun, optionDryRuns) = (view.dryRun, view.optionDryRuns)
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        // Content and proposal have optional last fields, so they need lengths.
        content = try ProposalContent(
            decoding: try reader.readByteVector(limit: Limits.stateValueBytesMax))
        documents = try .read(from: &reader)
        proposal = try Proposal(
            decoding: try reader.readByteVector(limit: Limits.stateValueBytesMax))
        dryRun = try reader.readOptional()
        optionDryRuns = try reader.readList(limit: content.optionDryRunCount)
        status.missing = try reader.readList(limit: ArchivePart.allCases.count)
        status.unverified = try reader.readList(limit: ArchivePart.allCases.count)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeByteVector(content.encoded())
        writer.writeList(documents)
        writer.writeByteVector(proposal.encoded())
        writer.writeOptional(dryRun)
        writer.writeList(optionDryRuns)
        writer.writeList(status.missing)
        writer.writeList(status.unverified)
    }

    /// Whether this agrees with everything that the chain has kept.
    public func matches(_ receipt: Proposal) -> Bool {
        guard let vote = proposal.vote, !proposal.isReceipt,
            content.hash(with: documents) == receipt.contentHash,
            vote.ballots > 0 || vote.tally == .zero, vote.isPassing || receipt.status != .executed,
            vote.ranked?.optionCount ?? 0 == content.options.count,
            vote.ranked?.leader.map({ $0 < content.options.count }) ?? true
        else { return false }
        var shrunk = proposal
        // Deposits can still be claimed from a receipt.
        shrunk.deposit = receipt.deposit
        shrunk.shrink()
        return shrunk == receipt && hasCountOfContent(vote)
    }

    /// - Precondition: the vote's tally is the receipt's.
    private func hasCountOfContent(_ vote: ProposalVote) -> Bool {
        guard let approval = vote.approval else {
            let plan = content.decisions.election
            return content.decisions.approvalLabels == nil && proposal.winners.isEmpty
                && vote.election?.seats == plan?.seats
                && vote.election?.threshold == plan?.threshold
                && vote.election.map { $0.total == vote.tally.yes } ?? true
        }
        // A vote that was cancelled may have run on since it last closed.
        return approval.emptied
            == content.decisions.approvalTally(candidates: approval.options.count)
            && approval.options.allSatisfy { $0.votes <= vote.tally.yes }
            && (proposal.status == .cancelled || vote.winners == proposal.winners.map(Int.init))
    }

    /// The full view of a receipt; nil unless this record matches it.
    public func restoring(_ receipt: ProposalView) -> ProposalView? {
        var proposal = proposal
        if receipt.role != nil { proposal.vote?.fixMinimumShare() }
        guard matches(receipt.proposal), let vote = proposal.vote else { return nil }
        let candidates = receipt.candidates?.candidates ?? []
        let seated = proposal.status == .executed && proposal.isElection ? vote.winners : []
        let count = vote.election?.votes.count ?? vote.approval?.options.count
        guard !proposal.isElection || count == candidates.count,
            seated == candidates.indices.filter({ candidates[$0].wasSeated })
        else { return nil }
        proposal.deposit = receipt.proposal.deposit
        return ProposalView(
            proposal: proposal, content: content, ownDeposit: receipt.ownDeposit, row: vote.row,
            dryRun: dryRun, documents: documents, optionDryRuns: optionDryRuns, archive: status,
            candidates: receipt.candidates, role: receipt.role,
            requiresRatification: receipt.requiresRatification)
    }
}
