import Chain
import Cryptography
import Ledger

/// How many comments or revisions a proposal has, and the hash of the latest.
public struct HashChainJSON: Codable, Sendable {
    public let count: Number
    public let hash: Digest

    init?(_ chain: HashChain) {
        guard chain != .empty else { return nil }
        (count, hash) = (Number(chain.count), chain.hash)
    }

    public var value: HashChain { HashChain(count: count.value, hash: hash) }
}

/// The deadlines of a draft.
public struct DiscussionJSON: Codable, Sendable {
    public let revisableUntil: TimeJSON
    public let revisableUntilMs: Timestamp
    public let until: TimeJSON
    public let untilMs: Timestamp

    init?(_ phase: ProposalPhase, _ dates: DeadlineDates) {
        guard case .draft(let revisable, let end) = phase else { return nil }
        (revisableUntil, revisableUntilMs) = dates.date(of: revisable).told
        (until, untilMs) = dates.date(of: end).told
    }
}

public struct CommentJSON: Codable, Sendable {
    public let proposal: ProposalID
    public let number: Number
    /// The hash of the previous comment.
    public let previous: Digest
    public let author: AddressJSON
    /// The author's current stake, which the comment's hash does not cover.
    public let stake: Amount
    public let height: Height
    public let time: TimeJSON
    public let timeMs: Timestamp
    /// Of the revision that the author read.
    public let contentHash: Digest
    @Nullable public var replyTo: Number?
    public let textHash: Digest
    /// Null if the node's operator hides it.
    @Nullable public var text: String?

    public init(
        _ comment: ProposalComment, isHidden: Bool, stake: Amount, _ chain: ChainDescription
    ) {
        let header = comment.header
        (proposal, number, previous) = (header.proposal, Number(header.number), header.previous)
        (author, self.stake, height) = (chain.text(header.author), stake, header.height)
        (time, timeMs) = header.time.told
        (contentHash, textHash) = (header.contentHash, header.textHash)
        replyTo = header.replyTo.map { Number($0) }
        text = isHidden ? nil : comment.text
    }

    /// For `HashChain.ends(with:)`.
    ///
    /// - Throws: if the fields contradict each other.
    public func entry(_ chain: ChainDescription) throws(IntentProblem) -> CommentHeader {
        guard text.map(CommentHeader.hash(ofText:)) ?? textHash == textHash else {
            throw IntentProblem("text", "does not match its hash")
        }
        try time.check(timeMs)
        return CommentHeader(
            proposal: proposal, number: number.value, previous: previous,
            author: try chain.address(author, "author"), height: height, time: timeMs,
            contentHash: contentHash, replyTo: replyTo?.value, textHash: textHash)
    }
}

/// One version of a draft. Revision 1 is the original.
public struct RevisionJSON: Codable, Sendable {
    public let proposal: ProposalID
    public let number: Number
    /// The hash of the previous revision.
    public let previous: Digest
    public let height: Height
    public let time: TimeJSON
    public let timeMs: Timestamp
    public let contentHash: Digest
    public let proposer: AddressJSON
    public let title: String
    public let body: String
    public let actions: [ActionJSON]
    public let conditions: [ConditionJSON]
    public let documents: [DocumentJSON]
    public let options: [OptionJSON]

    public init(_ revision: ProposalRevision, _ chain: ChainDescription) {
        let content = revision.content
        (proposal, number, previous) = (content.id, Number(revision.number), revision.previous)
        (height, contentHash) = (revision.height, revision.contentHash)
        (time, timeMs) = revision.time.told
        (proposer, title, body) = (chain.text(content.proposer), content.title, content.body)
        actions = content.decisions.map { ActionJSON($0, chain) }
        conditions = content.conditions.map { ConditionJSON($0, chain) }
        documents = revision.documents.map { DocumentJSON($0) }
        options = content.options.map { OptionJSON($0) }
    }

    /// For `HashChain.ends(with:)`. Actions have display fields that no hash covers, so show a
    /// `RevisionJSON` that is rebuilt from the result.
    public func entry(_ chain: ChainDescription) throws(IntentProblem) -> ProposalRevision {
        let draft = try ProposedJSON(
            title: title, body: body, actions: actions, conditions: conditions, deposit: .zero
        ).draft(chain)
        let content = ProposalContent(
            id: proposal, proposer: try chain.address(proposer, "proposer"), title: title,
            body: body, decisions: draft.decisions, conditions: draft.conditions)
        return ProposalRevision(
            number: number.value, previous: previous, height: height, time: timeMs,
            content: content.with(options.map(\.value)), documents: documents.map(\.value))
    }
}

extension TimeJSON {
    fileprivate func check(_ milliseconds: Timestamp) throws(IntentProblem) {
        guard text == milliseconds.told.0.text else {
            throw IntentProblem("time", "does not match timeMs")
        }
    }
}
