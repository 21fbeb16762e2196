import Codec
import Cryptography

/// A comment as its author signs it (<doc:Community#Comments>).
public struct CommentPost: CanonicalCodable, Hashable, Sendable {
    public static let textBytesMax = 4_096

    public let proposal: ProposalID
    /// Of the revision that the author read.
    public let contentHash: Digest
    /// The number of an earlier comment.
    public let replyTo: UInt64?
    public let text: String

    public init(proposal: ProposalID, contentHash: Digest, replyTo: UInt64? = nil, text: String) {
        self.proposal = proposal
        self.contentHash = contentHash
        self.replyTo = replyTo
        self.text = text
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (proposal, contentHash, replyTo) = try reader.read()
        text = try reader.readString(limit: Self.textBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(proposal, contentHash, replyTo)
        writer.writeString(text)
    }

    /// What the treasury receives: 1/10,000 of the base deposit for each started KiB.
    public static func charge(forBytes count: Int, _ parameters: Parameters) -> Amount {
        let price = multiplyDividingUp(parameters.depositBase.value, 1, by: 10_000) ?? 0
        return Amount(price * UInt64((count + 1_023) / 1_024))
    }
}

/// A posted comment with only the hash of its text, so that a hidden text leaves no gap.
public struct CommentHeader: HashChainEntry {
    public let proposal: ProposalID
    public let number: UInt64
    public let previous: Digest
    public let author: Address
    public let height: Height
    public let time: Timestamp
    public let contentHash: Digest
    public let replyTo: UInt64?
    public let textHash: Digest

    public init(
        proposal: ProposalID, number: UInt64, previous: Digest, author: Address, height: Height,
        time: Timestamp, contentHash: Digest, replyTo: UInt64?, textHash: Digest
    ) {
        self.proposal = proposal
        self.number = number
        self.previous = previous
        self.author = author
        self.height = height
        self.time = time
        self.contentHash = contentHash
        self.replyTo = replyTo
        self.textHash = textHash
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        (proposal, number, previous, author, height) = try reader.read()
        (time, contentHash, replyTo, textHash) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(proposal, number, previous, author, height)
        writer.write(time, contentHash, replyTo, textHash)
    }

    public var hash: Digest { Digest(.comment, encoding: self) }

    public static func hash(ofText text: String) -> Digest {
        Digest(.commentText, Array(text.utf8))
    }
}

public struct ProposalComment: CanonicalCodable, Hashable, Sendable {
    public let header: CommentHeader
    public let text: String

    public init(
        _ post: CommentPost, by author: Address, after thread: HashChain, height: Height,
        time: Timestamp
    ) {
        header = CommentHeader(
            proposal: post.proposal, number: thread.count + 1, previous: thread.hash,
            author: author, height: height, time: time, contentHash: post.contentHash,
            replyTo: post.replyTo, textHash: CommentHeader.hash(ofText: post.text))
        text = post.text
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        header = try reader.read()
        text = try reader.readString(limit: CommentPost.textBytesMax)
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(header)
        writer.writeString(text)
    }
}
