import AlthingClient
import Terminal

/// A message that the server deferred for one of several recipients.
struct DeferredMail: Codable, Equatable {
    static let countMax = 500

    let recipient: String
    /// The message, and then its form without a title, in case a spam filter refuses the first.
    let messages: [String]
}

extension MailingList {
    /// - Returns: whether the message is settled: delivered, or refused permanently.
    /// - Throws: `DeliveryFailure` if the login is refused.
    func retry(_ mail: DeferredMail) async throws -> Bool {
        guard let message = mail.messages.first else { return true }
        do {
            try await transport.send(message, from: sender, to: [mail.recipient])
            return true
        } catch {
            guard error.kind != .login else { throw failure(error) }
            if error.kind == .content, mail.messages.count > 1 {
                let rest = Array(mail.messages.dropFirst())
                return try await retry(DeferredMail(recipient: mail.recipient, messages: rest))
            }
            // A refusal to relay concerns the sender, and must not empty the queue.
            let isPolicy = error.cause.hasPrefix("530") || error.cause.contains(/^5\d\d.5\.7\./)
            let isUnknown = error.kind == .setup && error.recipient != nil && !isPolicy
            let isRefused = error.kind == .content || isUnknown
            let next = isRefused ? "skipping this recipient" : "retrying later"
            Console.note("warning: \(failure(error).error.message); \(next)")
            return isRefused
        }
    }
}

extension Notifier {
    private static let deferredRetryInterval = Duration.seconds(60)

    /// Saves the messages before the progress passes their notice, so a crash loses none.
    mutating func keep(_ deferred: [DeferredMail]) throws {
        guard !deferred.isEmpty else { return }
        let all = (progress.state.deferred ?? []) + deferred
        for dropped in all.dropLast(DeferredMail.countMax) {
            Console.note("warning: too much deferred mail; dropping one to \(dropped.recipient)")
        }
        try progress.update { $0.deferred = all.suffix(DeferredMail.countMax) }
        deferredRetryTime = deferredRetryTime ?? .now + Self.deferredRetryInterval
    }

    /// Stops at each recipient's first failure, so that a long queue costs one attempt.
    mutating func retryDeferred() async throws {
        guard let list = destination as? MailingList, deferredRetryTime ?? .now <= .now else {
            return
        }
        var failing: Set<String> = []
        for mail in progress.state.deferred ?? [] where !failing.contains(mail.recipient) {
            if try await list.retry(mail) {
                try progress.update { $0.deferred?.removeAll { $0 == mail } }
            } else {
                failing.insert(mail.recipient)
            }
        }
        deferredRetryTime = failing.isEmpty ? nil : .now + Self.deferredRetryInterval
    }
}
