import AlthingClient
import Foundation
import FoundationNetworking
import Terminal

/// A webhook's URL is a secret, so messages name only its host.
struct Webhook: NoticeDestination {
    private static let pauseSecondsMax = 3_600

    private let url: URL
    private let format: WebhookFormat
    private let http = NodeTransport(timeout: .seconds(30))

    var name: String { url.host ?? "" }
    var identity: String { url.absoluteString }

    init(_ address: String, format: WebhookFormat?) throws {
        let words = address.split(whereSeparator: \.isWhitespace)
        guard words.count == 1, let url = URL(web: String(words[0])) else {
            throw CommandError(
                "webhook.address", "the webhook must be one http or https URL", exit: .usage)
        }
        self.url = url
        self.format = format ?? WebhookFormat(host: url.host ?? "")
    }

    func deliver(_ notice: ChainNotice) async throws -> [DeferredMail] {
        // Without `wait`, Discord reports success even for a message that it drops.
        let wait = [URLQueryItem(name: "wait", value: "true")]
        var request = URLRequest(url: format == .discord ? url.appending(queryItems: wait) : url)
        request.post(format.payload(notice), as: "application/json")
        request.setValue("althing-notify", forHTTPHeaderField: "User-Agent")
        guard let (head, body) = try? await http.fetch(request) else {
            throw DeliveryFailure(
                error: CommandError("webhook.failed", "cannot reach \(name)"), retrySeconds: 0)
        }
        guard (200..<300).contains(head.status) else {
            let cause = "\(name) responded with status \(head.status)" + reason(in: body)
            let mayRecover = [408, 429].contains(head.status) || head.status >= 500
            let requested = head.headers["retry-after"].flatMap(Self.seconds) ?? 0
            throw DeliveryFailure(
                error: CommandError("webhook.failed", cause),
                retrySeconds: mayRecover ? min(requested, Self.pauseSecondsMax) : nil)
        }
        try await Task.sleep(for: format.pause)
        return []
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
