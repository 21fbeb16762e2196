import Terminal

/// A webhook, a program or a mailing list.
protocol NoticeDestination: Sendable {
    /// For messages, so it contains no secret.
    var name: String { get }
    /// Selects the saved progress.
    var identity: String { get }

    /// Makes one attempt, and returns once the receiver has accepted the notice.
    ///
    /// - Returns: the copies to retry, if only some recipients were deferred.
    /// - Throws: `DeliveryFailure`
    func deliver(_ notice: ChainNotice) async throws -> [DeferredMail]
}

struct DeliveryFailure: Error {
    let error: CommandError
    /// The least wait before another attempt; nil if waiting cannot help.
    let retrySeconds: Int?
}
