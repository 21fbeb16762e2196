import AlthingClient
import Cryptography
import Foundation
import Terminal

/// Sends each notice as one plain-text message.
struct MailingList: NoticeDestination {
    /// Keeps a line with an encoded word within 76 characters (RFC 2047, section 2).
    private static let wordBytesMax = 39
    /// A server must accept 100 (RFC 5321, section 4.5.3.1.8), but some providers accept only 50.
    private static let recipientsMax = 50

    let transport: MailTransport
    let sender: String
    let recipients: [String]

    var name: String { recipients.joined(separator: ", ") }
    /// Without the server, so that changing the mail provider loses and repeats nothing.
    var identity: String { "mailto:" + recipients.sorted().joined(separator: ",") }

    func deliver(_ notice: ChainNotice) async throws -> [DeferredMail] {
        var seen: Set<String> = []
        var waiting = recipients.filter { seen.insert($0).inserted }
        var (current, deferred) = (notice, [DeferredMail]())
        var (limit, isStarted) = (Self.recipientsMax, false)
        let forms = (notice.title == nil ? [notice] : [notice, notice.withoutTitle]).map(message)
        while !waiting.isEmpty {
            let envelope = Array(waiting.prefix(limit))
            limit = Self.recipientsMax
            do {
                try await transport.send(message(current), from: sender, to: envelope)
                waiting.removeFirst(envelope.count)
                isStarted = true
            } catch {
                let index = error.recipient.flatMap(envelope.firstIndex)
                if error.kind == .content, current.title != nil {
                    // A title that trips a spam filter must not block all later notices.
                    current = notice.withoutTitle
                } else if let index, index > 0, error.mayBeRecipientLimit {
                    limit = index
                } else if let index, error.kind != .login {
                    let refused = waiting.remove(at: index)
                    let isDeferred = error.kind == .temporary || isStarted && error.isSenderRefused
                    // If the server takes it for nobody, the notice is retried or fails as a whole.
                    guard isStarted || !waiting.isEmpty || !isDeferred && !deferred.isEmpty else {
                        throw failure(error)
                    }
                    let next = isDeferred ? "deferring" : "skipping"
                    Console.note("warning: \(failure(error).error.message); \(next) this recipient")
                    if isDeferred { deferred.append(.init(recipient: refused, messages: forms)) }
                } else {
                    // Retrying the whole notice would repeat it for those who have it.
                    guard isStarted else { throw failure(error) }
                    Console.note("warning: \(failure(error).error.message); deferring the rest")
                    return deferred + waiting.map { .init(recipient: $0, messages: forms) }
                }
            }
        }
        return deferred
    }

    func failure(_ error: MailTransport.Failure) -> DeliveryFailure {
        let (host, target) = (transport.server.host ?? "", error.recipient.map { " to \($0)" })
        // systemd does not restart after a usage error, which avoids an account lockout.
        return DeliveryFailure(
            error: CommandError(
                "mail.failed",
                "cannot send mail\(target ?? "") through \(host): \(printable(error.cause))",
                hint: Self.hint(for: error.cause), exit: error.kind == .login ? .usage : .failed),
            retrySeconds: error.kind == .temporary ? 0 : nil)
    }

    private static func hint(for cause: String) -> String {
        let hints = [
            ("STARTTLS", "use smtps://, or --smtp-plaintext for a relay on this machine"),
            ("certificate", "check the host name; to trust a private CA, set SSL_CERT_FILE"),
            ("SSL", "if this port uses STARTTLS, write smtp://"),
        ]
        return hints.first { cause.contains($0.0) }?.1
            ?? "check --smtp, the login and the addresses"
    }

    /// RFC 5322. All text from the chain is in Base64, so it cannot add a header or end the body.
    func message(_ notice: ChainNotice) -> String {
        let title = notice.title.map { ", " + ChainNotice.defused($0) } ?? ""
        let body = ChainNotice.defused(notice.text) + (notice.url.map { "\r\n\r\n" + $0 } ?? "")
        let id = Digest(.message, Array((notice.id + identity).utf8)).hex.prefix(32)
        let lines: [String] = [
            // Members must not learn each other's addresses.
            "From: \(sender)",
            "To: " + (recipients.count == 1 ? recipients[0] : "undisclosed-recipients:;"),
            "Subject: " + Self.encodedWords("[\(notice.chainId)] \(notice.headline)\(title)"),
            "Date: \(Self.now)", "Message-ID: <\(id)\(sender.drop { $0 != "@" })>",
            "MIME-Version: 1.0", "Content-Type: text/plain; charset=utf-8",
            "Content-Transfer-Encoding: base64", "",
            Data((body + "\r\n").utf8).base64EncodedString(options: .lineLength76Characters), "",
        ]
        return lines.joined(separator: "\r\n")
    }

    private static func encodedWords(_ text: String) -> String {
        var words = [Data()]
        for scalar in text.unicodeScalars {
            if words[words.count - 1].count + scalar.utf8.count > wordBytesMax {
                words.append(Data())
            }
            words[words.count - 1].append(contentsOf: scalar.utf8)
        }
        return words.map { "=?utf-8?B?\($0.base64EncodedString())?=" }.joined(separator: "\r\n ")
    }

    private static var now: String {
        let formatter = DateFormatter()
        (formatter.locale, formatter.timeZone) = (Locale(identifier: "en_US_POSIX"), .gmt)
        formatter.dateFormat = "EEE, d MMM yyyy HH:mm:ss Z"
        return formatter.string(from: .now)
    }
}

extension ChainNotice {
    fileprivate var withoutTitle: ChainNotice {
        var plain = self
        (plain.title, plain.text) = (nil, headline + ".")
        return plain
    }
}
