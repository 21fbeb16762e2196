import AlthingClient
import Terminal

/// A message that the server accepted for the other recipients, but deferred for this one.
struct DeferredMail: Codable, Equatable {
    static let countMax = 500

    let recipient: String
    let message: String
}

extension MailingList {
    /// - Returns: whether the message is settled: delivered, or refused permanently.
    func retry(_ mail: DeferredMail) async -> Bool {
        do {
            try await transport.send(mail.message, from: sender, to: [mail.recipient])
            return true
        } catch {
            let isRefused = error.kind == .content || error.kind == .setup && error.recipient != nil
            Console.note(
                "warning: cannot send mail to \(mail.recipient): \(printable(error.cause)); "
                    + (isRefused ? "skipping this recipient" : "retrying later"))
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
            if await list.retry(mail) {
                try progress.update { $0.deferred?.removeAll { $0 == mail } }
            } else {
                failing.insert(mail.recipient)
            }
        }
        deferredRetryTime = failing.isEmpty ? nil : .now + Self.deferredRetryInterval
    }
}
