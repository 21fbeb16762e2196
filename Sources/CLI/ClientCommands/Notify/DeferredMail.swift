import AlthingClient
import Foundation
import Terminal

/// A message that the server deferred for one of several recipients.
struct DeferredMail: Codable, Equatable {
    static let countMax = 500
    /// How long mail servers keep trying (RFC 5321, section 4.5.4.1).
    private static let lifetimeSeconds = 5 * 86_400

    let recipient: String
    /// The message, and then its form without a title, in case a spam filter refuses the first.
    var messages: [String]
    var expiry = Int(Date.now.timeIntervalSince1970) + lifetimeSeconds

    var isExpired: Bool { expiry <= Int(Date.now.timeIntervalSince1970) }
}

extension MailingList {
    /// - Returns: whether the message is settled: delivered, refused for its content, or expired.
    /// - Throws: `DeliveryFailure` if the login is refused.
    func retry(_ mail: DeferredMail) async throws -> Bool {
        guard let message = mail.messages.first else { return true }
        do {
            try await transport.send(message, from: sender, to: [mail.recipient])
            return true
        } catch {
            guard error.kind != .login else { throw failure(error) }
            if error.kind == .content, mail.messages.count > 1 {
                var plain = mail
                plain.messages.removeFirst()
                return try await retry(plain)
            }
            // A refused recipient can mean a missing login, which must not empty the queue.
            let isDropped = error.kind == .content || mail.isExpired
            let next = isDropped ? "dropping this message" : "retrying later"
            Console.note("warning: \(failure(error).error.message); \(next)")
            return isDropped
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
