import API
import ArgumentParser
import Chain
import CommandSupport
import Foundation
import Terminal

package struct NotifyCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "notify", abstract: "Post governance and security notifications to a webhook.",
        discussion: """
            Posts when a vote opens, is about to close or executes, when a validator is jailed, \
            and when a watched account's keys are being recovered or changed. It resumes where it \
            stopped, and delivers each notification at least once.

            Example:
              althing notify --webhook URL --format slack --watch alice --once
            """)

    @Option(help: "The URL to post to.")
    var webhook: String?

    @Option(help: "A file with the URL, which keeps its secret out of the process list.")
    var webhookFile: String?

    @Option(help: "The payload format (default: slack or discord for their URLs, otherwise json).")
    var format: WebhookFormat?

    @Option(help: "An account whose recovery and key changes to report. Repeatable.")
    var watch: [String] = []

    @Option(help: "How long before a vote closes to post a reminder; 0s for none.")
    var remind = "24h"

    @Option(help: "The public URL of the web app, for links.")
    var page: String?

    @Option(help: "On the first run, start after this height (default: the latest block).")
    var since: UInt64?

    @Flag(help: "Post what is due and exit, as for a cron job.")
    var once = false

    @OptionGroup var options: ClientOptions

    package init() {}

    private static let pollInterval = Duration.seconds(2)

    package func validate() throws {
        guard (webhook == nil) != (webhookFile == nil) else {
            throw ValidationError("pass either --webhook or --webhook-file")
        }
        guard page.map({ URL(web: $0) != nil && $0.utf8.count <= 256 }) ?? true else {
            throw ValidationError("--page must be a URL such as https://dao.example.org")
        }
    }

    package func run() async throws {
        let address =
            try webhook ?? GivenText.read(fileOrInput: webhookFile ?? "", missing: "file.read")
        let hook = try Webhook(address, format: format, attemptsMax: once ? 3 : .max)
        let lead = try DurationHint.parse(remind, "--remind", code: "notify.remind")
        let (client, chain) = try await options.connect()
        let watched = try watch.map { chain.text(try chain.address($0, home: options.home)) }
        let head = try await client.trusting.get(Routes.status).height
        guard since ?? 0 <= head.value else {
            throw CommandError(
                "notify.since", "--since is after the latest block, \(head)", exit: .usage)
        }
        var notifier = Notifier(
            client: client, webhook: hook, lead: lead, output: options.output,
            notices: NoticeSource(client: client, chain: chain, watched: Set(watched), page: page),
            progress: try NotifyProgress(
                for: hook, chain, home: options.home, start: since.map { Height($0) } ?? head))
        options.output.note([
            "posting events after block \(notifier.progress.state.cursor.height) to \(hook.host)",
            "progress is saved in \(notifier.progress.path)",
        ])
        guard !once else { return try await notifier.poll() }
        var isFailing = false
        while true {
            do {
                try await notifier.poll()
                isFailing = false
            } catch let error as CommandError where error.isTransient {
                if !isFailing { Console.note("warning: \(error.message); retrying") }
                isFailing = true
            }
            try await Task.sleep(for: Self.pollInterval)
        }
    }
}

extension CommandError {
    /// A node may be down or busy, or report an event just before the state that it refers to.
    fileprivate var isTransient: Bool {
        exit == .notReached || code.hasPrefix("http.5")
            || [ProblemKind.rateLimited.code, ProblemKind.proposalNotFound.code].contains(code)
    }
}
