import AlthingCurl
import Foundation

/// Submits mail to an SMTP server.
package struct MailTransport: Sendable {
    package struct Failure: Error {
        package enum Kind: Sendable {
            case temporary
            /// The server's address, certificate or login is wrong, or it refuses the envelope.
            case setup
            /// The server read the message and refused it.
            case content
        }

        package let kind: Kind
        /// May quote the server.
        package let cause: String
    }

    private static let timeoutSeconds = 60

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
            handle, for: server,
            [
                (CURLOPT_MAIL_FROM, "<\(sender)>"), (CURLOPT_USERNAME, login?.user),
                (CURLOPT_PASSWORD, login?.password),
            ])
        curl_set_pointer(handle, CURLOPT_MAIL_RCPT, envelope)
        curl_set_pointer(handle, CURLOPT_READDATA, upload)
        curl_set_number(handle, CURLOPT_UPLOAD, 1)
        curl_set_number(handle, CURLOPT_TIMEOUT, Self.timeoutSeconds)
        if requiresTLS { curl_require_tls(handle) }
        curl_set_callbacks(
            handle, replies.toOpaque(),
            { line, _, count, context in
                context.map { Unmanaged<Replies>.fromOpaque($0) }?.takeUnretainedValue()
                    .take(UnsafeRawBufferPointer(start: line, count: count))
                return count
            }, { _, _, count, _ in count }, { _, _, _, _, _ in 0 })
        let result = curl_easy_perform(handle)
        return result == CURLE_OK ? nil : replies.takeUnretainedValue().failure(for: result)
    }
}

/// What the server's replies say about a failure (RFC 5321, section 4.2).
private final class Replies {
    private var refusal: String?
    private var hasReadMessage = false

    func take(_ bytes: UnsafeRawBufferPointer) {
        let line = String(decoding: bytes.prefix(200), as: UTF8.self)
        if line.hasPrefix("354") { (hasReadMessage, refusal) = (true, nil) }
        if refusal == nil, line.hasPrefix("4") || line.hasPrefix("5") {
            refusal = line.trimmingCharacters(in: .whitespacesAndNewlines)
        }
    }

    func failure(for result: CURLcode) -> MailTransport.Failure {
        if let refusal {
            let permanent: MailTransport.Failure.Kind = hasReadMessage ? .content : .setup
            return .init(kind: refusal.hasPrefix("4") ? .temporary : permanent, cause: refusal)
        }
        let setupErrors = [
            CURLE_UNSUPPORTED_PROTOCOL, CURLE_URL_MALFORMAT, CURLE_USE_SSL_FAILED,
            CURLE_PEER_FAILED_VERIFICATION, CURLE_SSL_CACERT_BADFILE, CURLE_LOGIN_DENIED,
        ]
        return .init(
            kind: setupErrors.contains(result) ? .setup : .temporary,
            cause: result == CURLE_USE_SSL_FAILED
                ? "the server does not offer STARTTLS" : String(cString: curl_easy_strerror(result))
        )
    }
}
