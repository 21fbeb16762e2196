import AlthingCurl
import Foundation

/// Submits mail to an SMTP server.
package struct MailTransport: Sendable {
    package struct Failure: Error {
        package enum Kind: Sendable {
            case temporary
            /// The server's address or certificate is wrong, or it refuses the envelope.
            case setup
            case login
            /// The server read the message and refused it.
            case content
        }

        package let kind: Kind
        /// May quote the server.
        package let cause: String
        /// The recipient that the server refused. Nobody has received the message then.
        package var recipient: String?

        /// Older servers reply 552 instead of 452 (RFC 5321, section 4.5.3.1.10).
        package var mayBeRecipientLimit: Bool {
            ["452", "552"].contains(where: cause.hasPrefix) || hasStatus("4.5.3", "5.5.3")
        }

        /// Whether a policy or the sender's address is the cause, which the next hour may cure.
        package var isSenderRefused: Bool { hasStatus("5.7.", "5.1.7", "5.1.8") }

        /// Whether the address or its mailbox is permanently refused.
        package var isMailboxRefused: Bool { hasStatus("5.1.", "5.2.") && !isSenderRefused }

        /// The enhanced status codes of RFC 3463 follow the reply code.
        private func hasStatus(_ codes: String...) -> Bool {
            codes.contains(where: cause.dropFirst(4).hasPrefix)
        }
    }

    private static let connectSeconds = 60
    /// Giving up sooner causes duplicates (RFC 5321, section 4.5.3.2.6).
    private static let replySeconds = 600

    package let server: URL
    private let login: (user: String, password: String)?
    private let requiresTLS: Bool

    package init(server: URL, login: (user: String, password: String)?, requiresTLS: Bool) {
        (self.server, self.login, self.requiresTLS) = (server, login, requiresTLS)
    }

    /// Succeeds only if the server accepts the message for every recipient.
    package func send(_ message: String, from sender: String, to recipients: [String])
        async throws(Failure)
    {
        // libcurl blocks, so it stays off the cooperative thread pool.
        let failure: Failure? = await withCheckedContinuation { continuation in
            Thread.detachNewThread {
                continuation.resume(returning: perform(message, from: sender, to: recipients))
            }
        }
        if let failure { throw failure }
    }

    /// Safe because libcurl copies strings, and the handle is freed before the rest.
    private func perform(_ message: String, from sender: String, to recipients: [String])
        -> Failure?
    {
        guard CurlTransfer.isInitialized, let upload = fmemopen(nil, message.utf8.count + 1, "w+"),
            let handle = curl_easy_init()
        else { return Failure(kind: .setup, cause: "cannot initialise libcurl") }
        fputs(message, upload)
        rewind(upload)
        let envelope = recipients.reduce(nil) { curl_slist_append($0, "<\($1)>") }
        let replies = Unmanaged.passRetained(Replies())
        defer {
            curl_easy_cleanup(handle)
            curl_slist_free_all(envelope)
            fclose(upload)
            replies.release()
        }
        CurlTransfer.configure(
            handle, for: serverWithClientName,
            [
                (CURLOPT_MAIL_FROM, "<\(sender)>"), (CURLOPT_USERNAME, login?.user),
                (CURLOPT_PASSWORD, login?.password),
                // libcurl would prefer Kerberos, and never fall back to the password.
                (CURLOPT_LOGIN_OPTIONS, login == nil ? nil : "AUTH=PLAIN;AUTH=LOGIN"),
            ])
        curl_set_pointer(handle, CURLOPT_MAIL_RCPT, envelope)
        curl_set_pointer(handle, CURLOPT_READDATA, upload)
        curl_set_number(handle, CURLOPT_UPLOAD, 1)
        curl_set_number(handle, CURLOPT_CONNECTTIMEOUT, Self.connectSeconds)
        curl_set_number(handle, CURLOPT_TIMEOUT, 2 * Self.replySeconds)
        curl_set_reply_timeout(handle, Self.replySeconds)
        if requiresTLS { curl_require_tls(handle) }
        curl_set_callbacks(
            handle, replies.toOpaque(),
            { line, _, count, context in
                context.map { Unmanaged<Replies>.fromOpaque($0) }?.takeUnretainedValue()
                    .take(UnsafeRawBufferPointer(start: line, count: count))
                return count
            }, { _, _, count, _ in count }, { _, _, _, _, _ in 0 })
        let result = curl_easy_perform(handle)
        guard result != CURLE_OK else { return nil }
        return replies.takeUnretainedValue().failure(for: result, recipients: recipients)
    }

    /// libcurl greets with the URL's path, or else with the host name cut at its first dot.
    /// RFC 5321, section 4.1.4, asks for the full name.
    private var serverWithClientName: URL {
        var name = [CChar](repeating: 0, count: 256)
        guard var parts = URLComponents(string: server.absoluteString), parts.path.count <= 1,
            gethostname(&name, 255) == 0
        else { return server }
        let bytes = name.prefix { $0 != 0 }.map { UInt8(truncatingIfNeeded: $0) }
        parts.path = "/" + String(decoding: bytes, as: UTF8.self)
        return parts.url ?? server
    }
}

/// What the server's replies say about a failure (RFC 5321, section 4.2).
private final class Replies {
    private var refusal: String?
    private var hasReadMessage = false
    /// Negative until the server has accepted EHLO and MAIL, which precede the recipients.
    private var acceptedRecipients = -2

    func take(_ bytes: UnsafeRawBufferPointer) {
        let line = String(decoding: bytes.prefix(200), as: UTF8.self)
        if line.hasPrefix("220") { acceptedRecipients = -2 }
        if line.hasPrefix("235") { acceptedRecipients = -1 }
        if line.hasPrefix("25"), line.dropFirst(3).first != "-" {
            acceptedRecipients += 1
            refusal = nil
        }
        if line.hasPrefix("354") { (hasReadMessage, refusal) = (true, nil) }
        if refusal == nil, line.hasPrefix("4") || line.hasPrefix("5") {
            refusal = line.trimmingCharacters(in: .whitespacesAndNewlines)
        }
    }

    func failure(for result: CURLcode, recipients: [String]) -> MailTransport.Failure {
        let setup: MailTransport.Failure.Kind = result == CURLE_LOGIN_DENIED ? .login : .setup
        if let refusal {
            let permanent: MailTransport.Failure.Kind = hasReadMessage ? .content : setup
            let isRecipient = !hasReadMessage && recipients.indices.contains(acceptedRecipients)
            // The sender's daily quota comes with a permanent code, but it returns.
            let isQuota = refusal.dropFirst(4).hasPrefix("5.4.5")
            return .init(
                kind: refusal.hasPrefix("4") || isQuota ? .temporary : permanent, cause: refusal,
                recipient: isRecipient && !isQuota ? recipients[acceptedRecipients] : nil)
        }
        let setupErrors = [
            CURLE_UNSUPPORTED_PROTOCOL, CURLE_URL_MALFORMAT, CURLE_USE_SSL_FAILED,
            CURLE_PEER_FAILED_VERIFICATION, CURLE_SSL_CACERT_BADFILE, CURLE_LOGIN_DENIED,
        ]
        return .init(
            kind: setupErrors.contains(result) ? setup : .temporary,
            cause: result == CURLE_USE_SSL_FAILED
                ? "the server does not offer STARTTLS" : String(cString: curl_easy_strerror(result))
        )
    }
}
