import API
import ArgumentParser
import Chain
import CommandSupport
import Cryptography
import Foundation
import Terminal

package struct NotifyCommand: AsyncParsableCommand {
    package static let configuration = CommandConfiguration(
        commandName: "notify",
        abstract: "Send notifications to a webhook, to a program or by e-mail.",
        discussion: """
            Reports each proposal from its draft to its execution, jailed validators, elected \
            committees, and a watched account's motions, recovery and key changes. It resumes \
            where it stopped, and delivers each notification at least once.

            Example:
              althing notify --webhook-file hook --format slack --watch alice --once
            """)

    @Option(help: "A file with the secret URL to post to; - reads standard input.")
    var webhookFile: String?

    @Option(help: "A shell command that reads each notification as text, like 'apprise -c FILE'.")
    var command: String?

    @Option(
        help: "The webhook's format (default: slack or discord for their URLs, otherwise json).")
    var format: WebhookFormat?

    @Option(help: "An account or committee whose motions and key changes to report. Repeatable.")
    var watch: [String] = []

    @Option(help: "How long before a vote closes to post a reminder; 0s for none.")
    var remind = "24h"

    @Option(help: "The public URL of the web app, for links.")
    var page: String?

    @Option(help: "On the first run, start after this height (default: the latest block).")
    var since: UInt64?

    @Flag(help: "Post what is due and exit, as for a cron job.")
    var once = false

    @Flag(help: "Send a test message and exit.")
    var test = false

    @OptionGroup(title: "E-mail options") var mail: MailOptions
    @OptionGroup var options: ClientOptions

    package init() {}

    package func validate() throws {
        guard webhookFile != nil || command != nil || mail.isGiven else {
            throw ValidationError("pass --webhook-file, --command or --mail-to")
        }
        // The shell would accept every notification, and deliver none.
        guard command?.allSatisfy(\.isWhitespace) != true else {
            throw ValidationError("--command is empty")
        }
        guard page.map({ URL(web: $0) != nil && $0.utf8.count <= 256 }) ?? true else {
            throw ValidationError("--page must be a URL such as https://dao.example.org")
        }
    }

    package func run() async throws {
        let destinations = try destinations()
        let lead = try DurationHint.parse(remind, "--remind", code: "notify.remind")
        let (client, chain, head, lineage) = try await connect(for: destinations)
        let watched = try watch.map { chain.text(try chain.address($0, home: options.home)) }
        guard since ?? 0 <= head.value else {
            throw CommandError(
                "notify.since", "--since is after the latest block, \(head)", exit: .usage)
        }
        let notices = NoticeSource(client: client, chain: chain, watched: Set(watched), page: page)
        guard !test else { return try await send(notices.test(), to: destinations) }
        let notifiers = try destinations.map { destination in
            let progress = try NotifyProgress(
                for: destination, chain, lineage: lineage, home: options.home,
                start: since.map { Height($0) } ?? head)
            options.output.note(
                "sending events after block \(progress.state.cursor.height) to \(destination.name)",
                "progress is saved in \(progress.path)")
            return Notifier(
                client: client, destination: destination, lead: lead, output: options.output,
                notices: notices, progress: progress)
        }
        try await follow(notifiers)
    }

    private func destinations() throws -> [any NoticeDestination] {
        var all: [any NoticeDestination] = mail.isGiven ? [try mail.list()] : []
        let saved = try webhookFile.map {
            try GivenText.read(fileOrInput: $0, missing: "file.read")
        }
        if let saved { all.append(try Webhook(saved, format: format)) }
        if let command { all.append(NoticeProgram(command: command)) }
        return all
    }

    /// Waits out a rate limit. Any other failure at the start is more likely a wrong `--node`.
    private func connect(for destinations: [any NoticeDestination]) async throws -> (
        Client, ChainInfo, head: Height, lineage: [Continuation.Ancestor]
    ) {
        while true {
            do {
                let (client, chain) = try await options.connect(needsFreshBlock: false)
                let head = try await client.unverified(Routes.status).marked.height
                let isNew = destinations.contains {
                    !NotifyProgress.exists(for: $0, on: chain.genesisHash, home: options.home)
                }
                guard isNew, !test else { return (client, chain, head, []) }
                let lineage = try await client.lineage(of: chain, home: options.home)
                return (client, chain, head, lineage)
            } catch let error as CommandError where error.isRateLimit && !once && !test {
                Console.note("warning: \(error.message); retrying")
                try await Task.sleep(for: .seconds(5))
            }
        }
    }

    private func send(_ notice: ChainNotice, to destinations: [any NoticeDestination]) async throws
    {
        for destination in destinations {
            do {
                guard try await destination.deliver(notice).isEmpty else {
                    throw CommandError(
                        "mail.failed", "the test message did not reach every recipient",
                        hint: "try again later", exit: .failed)
                }
            } catch let failure as DeliveryFailure {
                throw failure.error
            }
            options.output.show(JSON(sent: notice), id: notice.id) {
                [.sentence("sent a test message to \(destination.name)")]
            }
        }
    }

    /// Each destination has its own task, so that a slow one does not delay the others.
    private func follow(_ notifiers: [Notifier]) async throws {
        let (isOnce, ending) = (once, Notifier.Ending())
        await withTaskGroup(of: Void.self) { group in
            for notifier in notifiers {
                group.addTask { await notifier.run(isOnce: isOnce, until: ending) }
            }
        }
        if let failure = ending.failure { throw failure }
    }
}
