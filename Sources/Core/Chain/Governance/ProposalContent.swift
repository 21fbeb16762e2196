import Codec
import Cryptography

/// What is read, hashed, voted on and executed. Only a draft's content can change.
public struct ProposalContent: CanonicalCodable, Hashable, Sendable {
    public let id: ProposalID
    public let proposer: Address
    public let title: String
    public let body: String
    /// With the guards that the chain wrote. In a ranked proposal, those of all options in order.
    public let decisions: [Decision]
    public let conditions: [ProposalCondition]
    /// Empty, and not encoded, for a yes/no proposal.
    public private(set) var options: [ProposalOption] = []

    public init(
        id: ProposalID, proposer: Address, title: String, body: String, decisions: [Decision],
        conditions: [ProposalCondition] = []
    ) {
        self.id = id
        self.proposer = proposer
        self.title = title
        self.body = body
        self.decisions = decisions
        self.conditions = conditions
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (id, proposer) = try reader.read()
        title = try reader.readString(limit: ProposalDraft.titleBytesMax)
        body = try reader.readString(limit: ProposalDraft.bodyBytesMax)
        decisions = try reader.readList(limit: ProposalDraft.decisionsMax)
        conditions = try reader.readList(
            limit: ProposalCondition.countMax, minimumElementSize: 9)
        guard reader.remaining > 0 else { return }
        options = try .read(from: &reader)
        guard !options.isEmpty else { throw .invalidValue(type: "ProposalContent.options") }
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(id, proposer)
        writer.writeString(title)
        writer.writeString(body)
        writer.writeList(decisions)
        writer.writeList(conditions)
        if !options.isEmpty { writer.writeList(options) }
    }

    /// What a ballot names, so that nobody votes on another text than the one that was read.
    public var hash: Digest { Digest(.proposal, encoding: self) }

    /// Each ranked option and each bid has its own dry run.
    public var optionDryRunCount: Int { decisions.fundingRound?.bids.count ?? options.count }

    public func with(_ options: [ProposalOption]) -> ProposalContent {
        var content = self
        content.options = options
        return content
    }
}
