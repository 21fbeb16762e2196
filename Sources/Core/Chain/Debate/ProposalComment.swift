import Codec
import Cryptography

extension CommentPost {
    /// What the treasury receives: 1/10,000 of the base deposit for each started KiB.
    public static func charge(forBytes count: Int, _ parameters: Parameters) -> Amount {
        let price = multiplyDividingUp(parameters.depositBase.value, 1, by: 10_000) ?? 0
        return Amount(price * UInt64((count + 1_023) / 1_024))
    }
}

extension CommentHeader: HashChainEntry {
    public var hash: Digest { Digest(.comment, encoding: self) }

    public static func hash(ofText text: String) -> Digest {
        Digest(.commentText, Array(text.utf8))
    }
}

extension ProposalComment {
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
}
