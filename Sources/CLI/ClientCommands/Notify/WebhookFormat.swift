import API
import ArgumentParser

/// The payload of a webhook. User text in the message cannot mention or link anything.
enum WebhookFormat: String, CaseIterable, ExpressibleByArgument {
    case json, slack, discord

    init(host: String) {
        let isDiscord = [".discord.com", ".discordapp.com"].contains(where: ("." + host).hasSuffix)
        self = isDiscord ? .discord : host == "hooks.slack.com" ? .slack : .json
    }

    /// Slack allows one message a second. Discord announces its limits with status 429.
    var pause: Duration { self == .json ? .zero : .seconds(1) }

    func payload(_ notice: ChainNotice) -> [UInt8] {
        let link = notice.url.map { "\n" + $0 } ?? ""
        switch self {
        case .json:
            // Mattermost, Rocket.Chat and Google Chat get this format by default, and show `text`.
            var safe = notice
            safe.text = ChainNotice.defused(notice.text)
            return API.json(safe)
        case .slack:
            let text = (ChainNotice.defused(notice.text) + link).unicodeScalars.map {
                ["&": "&amp;", "<": "&lt;", ">": "&gt;"][$0] ?? String($0)
            }
            let no = AnyJSON.boolean(false)
            return API.json(
                ["text": .text(text.joined()), "mrkdwn": no, "unfurl_links": no] as AnyJSON)
        case .discord:
            let text = ChainNotice.defused(notice.text).unicodeScalars.map {
                (#"\*_~`|<>[]"#.unicodeScalars.contains($0) ? "\\" : "") + String($0)
            }
            let suppressEmbeds: AnyJSON = 4
            return API.json(
                [
                    "content": .text(text.joined() + link), "flags": suppressEmbeds,
                    "allowed_mentions": ["parse": .list([])],
                ] as AnyJSON)
        }
    }
}
