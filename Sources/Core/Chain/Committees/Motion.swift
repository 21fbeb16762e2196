import Codec
import Cryptography

extension Motion {
    public static let defaultLifetime = 14 * Milliseconds.day
    public static let lifetimeMax = 30 * Milliseconds.day
    /// What the deposit pays for besides the content: the largest record and its keys.
    public static let overheadBytes = 1_280

    public init(
        _ content: MotionContent, id: MotionID, author: Address, openedHeight: Height,
        expiry: Timestamp, deposit: Amount
    ) {
        (self.id, self.author, self.openedHeight) = (id, author, openedHeight)
        (self.expiry, self.deposit) = (expiry, deposit)
        (committee, title) = (content.committee, content.title)
        (contentHash, paymentsHash) = (content.hash, content.paymentsHash)
        contentBytes = UInt32(clamping: content.encoded().count)
    }

    /// Authenticates the votes and the outcome, and through `contentHash` the actions.
    public var recordHash: Digest { Digest(.endedMotion, encoding: self) }

    /// A voided or expired motion has no `end` until the expiry queue reaches it.
    ///
    /// - Parameters:
    ///   - committee: nil if it has dissolved.
    ///   - isKeptOpen: whether a hold outlasts the expiry; asked only once that has passed.
    public func status(in committee: Committee?, at now: Timestamp, isKeptOpen: () -> Bool)
        -> MotionStatus
    {
        if let end { return end.status }
        guard committee?.isQueued(id) == true else { return .voided }
        return now < expiry || isKeptOpen() ? .open : .expired
    }
}
