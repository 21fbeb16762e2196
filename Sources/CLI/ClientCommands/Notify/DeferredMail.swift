import AlthingClient
import Foundation
import Terminal

/// A message that the server deferred for one of several recipients.
struct DeferredMail: Codable, Equatable {
    /// How long mail servers keep trying (RFC 5321, section 4.5.4.1).
    private static let lifetimeSeconds = 5 * 86_400
    /// The least time between two retries, by the same section.
    static let pauseSeconds = 1_800

    let recipient: String
    /// The message, and then its form without a title, in case a spam filter refuses the first.
    var messages: [String]
    var expiry = now + lifetimeSeconds
    /// When a retry last failed. It is saved, because cron starts a new process for each run.
    var failedAt: Int?

    static var now: Int { Int(Date.now.timeIntervalSince1970) }
    var isExpired: Bool { expiry <= Self.now }
    var isDue: Bool { failedAt.map { $0 <= Self.now - Self.pauseSeconds || $0 > Self.now } ?? true }
}

extension MailingList {
    /// - Returns: nil if the message is settled: delivered, refused permanently, or expired.
    /// - Throws: `DeliveryFailure` if the login is refused.
    func retry(_ mail: DeferredMail) async throws -> MailTransport.Failure? {
        guard let message = mail.messages.first else { return nil }
        do {
            try await transport.send(message, from: sender, to: [mail.recipient])
            return nil
        } catch {
            guard error.kind != .login else { throw failure(error) }
            if error.kind == .content, mail.messages.count > 1 {
                var plain = mail
                plain.messages.removeFirst()
                return try await retry(plain)
            }
            // Any other refusal can mean a missing login, which must not empty the queue.
            let isDropped = error.isMailboxRefused || mail.isExpired
            let next = isDropped ? "dropping this message" : "retrying later"
            Console.note("warning: \(failure(error).error.message); \(next)")
            return isDropped ? nil : error
        }
    }
}

extension Notifier {
    private static let deferredRetryInterval = Duration.seconds(60)

    /// Saves the messages before the progress passes their notice, so a crash loses none.
    mutating func keep(_ deferred: [DeferredMail]) throws {
        guard !deferred.isEmpty else { return }
        let all = (progress.state.deferred ?? []) + deferred
        // An outage can defer a notice for every recipient.
        let limit = max(500, 20 * ((destination as? MailingList)?.recipients.count ?? 0))
        for dropped in all.dropLast(limit) {
            Console.note("warning: too much deferred mail; dropping one to \(dropped.recipient)")
        }
        try progress.update { $0.deferred = all.suffix(limit) }
        deferredRetryTime = deferredRetryTime ?? .now + Self.deferredRetryInterval
    }

    /// A recipient's first failure postpones all their mail, and the server's own postpones
    /// everybody's, so that a long queue costs one attempt.
    mutating func retryDeferred() async throws {
        guard let list = destination as? MailingList, deferredRetryTime ?? .now <= .now else {
            return
        }
        var failing: Set<String> = []
        for mail in progress.state.deferred ?? [] where mail.isDue {
            guard !failing.contains(mail.recipient) else { continue }
            guard let failure = try await list.retry(mail) else {
                try progress.update { $0.deferred?.removeAll { $0 == mail } }
                continue
            }
            failing.insert(mail.recipient)
            try postpone(after: mail, isForAll: failure.recipient == nil)
            if failure.recipient == nil { break }
        }
        deferredRetryTime = nil
    }

    /// The failed recipient goes last, in case the server did not say that it was the cause.
    private mutating func postpone(after mail: DeferredMail, isForAll: Bool) throws {
        var all = progress.state.deferred ?? []
        for index in all.indices where isForAll || all[index].recipient == mail.recipient {
            all[index].failedAt = DeferredMail.now
        }
        let own = all.filter { $0.recipient == mail.recipient }
        try progress.update { $0.deferred = all.filter { $0.recipient != mail.recipient } + own }
    }
}
