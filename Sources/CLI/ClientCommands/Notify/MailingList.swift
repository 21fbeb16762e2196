import AlthingClient
import Cryptography
import Foundation
import Terminal

/// Sends each notice as one plain-text message.
struct MailingList: NoticeDestination {
    /// Keeps a line with an encoded word within 76 characters (RFC 2047, section 2).
    private static let wordBytesMax = 39

    let transport: MailTransport
    let sender: String
    let recipients: [String]

    var name: String { recipients.joined(separator: ", ") }
    /// Without the server, so that changing the mail provider loses and repeats nothing.
    var identity: String { "mailto:" + recipients.sorted().joined(separator: ",") }

    func deliver(_ notice: ChainNotice) async throws -> [DeferredMail] {
        try await deliver(notice, to: recipients)
    }

    private func deliver(_ notice: ChainNotice, to envelope: [String]) async throws
        -> [DeferredMail]
    {
        do {
            try await transport.send(message(notice), from: sender, to: envelope)
            return []
        } catch {
            // A title that trips a spam filter must not block all later notices.
            if error.kind == .content, notice.title != nil {
                var plain = notice
                (plain.title, plain.text) = (nil, notice.headline + ".")
                return try await deliver(plain, to: envelope)
            }
            let (host, refused) = (transport.server.host ?? "", error.recipient)
            let target = refused.map { " to \($0)" } ?? ""
            let text = "cannot send mail\(target) through \(host): \(printable(error.cause))"
            let others = envelope.filter { $0 != refused }
            if error.kind == .setup, refused != nil, !others.isEmpty {
                Console.note("warning: \(text); skipping this recipient")
                return try await deliver(notice, to: others)
            }
            if error.kind == .temporary, let refused, !others.isEmpty {
                let deferred = try await deliver(notice, to: others)
                Console.note("warning: \(text); deferring this recipient")
                return deferred + [DeferredMail(recipient: refused, message: message(notice))]
            }
            // systemd does not restart after a usage error, which avoids an account lockout.
            throw DeliveryFailure(
                error: CommandError(
                    "mail.failed", text, hint: Self.hint(for: error.cause),
                    exit: error.kind == .login ? .usage : .failed),
                retrySeconds: error.kind == .temporary ? 0 : nil)
        }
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
            "From: \(sender)", "To: " + recipients.joined(separator: ",\r\n "),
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
