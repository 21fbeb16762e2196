import AlthingClient
import Foundation
import FoundationNetworking
import Terminal

/// Delivers notices. A webhook's URL is a secret, so messages name only its host.
struct Webhook {
    private static let pauseSecondsMax = 3_600

    let url: URL
    private let format: WebhookFormat
    private let attemptsMax: Int
    private let http = NodeTransport(timeout: .seconds(30))

    var host: String { url.host ?? "" }

    init(_ address: String, format: WebhookFormat?, attemptsMax: Int) throws {
        let words = address.split(whereSeparator: \.isWhitespace)
        guard words.count == 1, let url = URL(web: String(words[0])) else {
            throw CommandError(
                "webhook.address", "the webhook must be one http or https URL", exit: .usage)
        }
        self.url = url
        self.format = format ?? WebhookFormat(host: url.host ?? "")
        self.attemptsMax = attemptsMax
    }

    /// Returns once the receiver has accepted the notice.
    func post(_ notice: ChainNotice) async throws {
        // Without `wait`, Discord reports success even for a message that it drops.
        let wait = [URLQueryItem(name: "wait", value: "true")]
        var request = URLRequest(url: format == .discord ? url.appending(queryItems: wait) : url)
        request.post(format.payload(notice), as: "application/json")
        request.setValue("althing-notify", forHTTPHeaderField: "User-Agent")
        var backoff = 1
        for attempt in 1...attemptsMax {
            let response = try? await http.fetch(request)
            let head = response?.head
            if let head, (200..<300).contains(head.status) {
                return try await Task.sleep(for: format.pause)
            }
            let cause =
                response.map { "\(host) responded with status \($0.status)" + reason(in: $1) }
                ?? "cannot reach \(host)"
            let mayRecover =
                head.map { [408, 429].contains($0.status) || $0.status >= 500 } ?? true
            guard mayRecover, attempt < attemptsMax else {
                throw CommandError(
                    "webhook.failed", cause)
            }
            let requested = head?.headers["retry-after"].flatMap(Self.seconds) ?? 0
            let seconds = min(max(requested, backoff), Self.pauseSecondsMax)
            Console.note("warning: \(cause); retrying in \(seconds)s")
            try await Task.sleep(for: .seconds(seconds))
            backoff = min(2 * backoff, 60)
        }
    }

    /// Slack and Discord name the cause only in the body, which may echo the secret URL.
    private func reason(in body: Data) -> String {
        var text = String(decoding: body.prefix(4_096), as: UTF8.self)
        let secrets = url.pathComponents + (url.query ?? "").components(separatedBy: ["&", "="])
        for secret in secrets where secret.count >= 6 { text.replace(secret, with: "…") }
        let line = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        return line.isEmpty ? "" : ": " + printable(String(line.prefix(200)))
    }

    /// Rounded up, because Discord sends fractions.
    private static func seconds(_ text: String) -> Int? {
        UInt32(text.prefix { $0 != "." }).map { Int($0) + (text.contains(".") ? 1 : 0) }
    }
}

extension URL {
    init?(web text: String) {
        guard let url = URL(string: text), ["http", "https"].contains(url.scheme),
            url.host?.isEmpty == false
        else { return nil }
        self = url
    }
}
