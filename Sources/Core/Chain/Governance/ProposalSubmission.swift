import Codec

/// Everything that a proposer submits, or replaces with a revision.
public struct ProposalSubmission: CanonicalCodable, Hashable, Sendable {
    /// In a revision, its deposit is added to the existing one.
    public let draft: ProposalDraft
    public let documents: [Document]
    /// Empty for a yes/no proposal.
    public let options: [ProposalOption]

    public init(_ draft: ProposalDraft, documents: [Document] = [], options: [ProposalOption] = [])
    {
        self.draft = draft
        self.documents = documents
        self.options = options
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        draft = try reader.read()
        documents = try .read(from: &reader)
        options = try .read(from: &reader)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(draft)
        writer.writeList(documents)
        writer.writeList(options)
    }
}
