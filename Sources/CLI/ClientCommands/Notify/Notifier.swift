import API
import Chain
import CommandSupport
import Cryptography
import Synchronization
import Terminal

/// Follows a node and posts notices. Progress is saved after each delivery, so a crash repeats at
/// most one notice and loses none.
struct Notifier: Sendable {
    /// The first permanent failure among a command's notifiers.
    final class Ending: Sendable {
        private let first = Mutex<(any Error)?>(nil)

        var failure: (any Error)? { first.withLock { $0 } }

        func record(_ error: any Error) { first.withLock { $0 = $0 ?? error } }
    }

    private static let restartCode = "light.restarted"
    private static let pollSeconds = 2
    private static let attemptsOnceMax = 3

    let client: Client
    let destination: any NoticeDestination
    /// Milliseconds between a reminder and the end of its vote.
    let lead: UInt64
    let output: OutputOptions
    let notices: NoticeSource
    var progress: NotifyProgress
    /// Since the last delivery or complete poll.
    var failures = 0
    var nodeFailures = 0
    /// Nil if deferred mail may be retried at once.
    var deferredRetryTime: ContinuousClock.Instant?

    /// After another destination's permanent failure, this one gets one last poll, so that it still
    /// receives everything while cron or systemd keeps restarting the command.
    func run(isOnce: Bool, until ending: Ending) async {
        var notifier = self
        do {
            while let seconds = try await notifier.poll(isOnce: isOnce || ending.failure != nil) {
                for _ in 0..<seconds where ending.failure == nil {
                    try await Task.sleep(for: .seconds(1))
                }
            }
        } catch {
            ending.record(error)
        }
    }

    /// Posts what is due.
    ///
    /// - Returns: the seconds until the next poll; nil if a single run is complete.
    private mutating func poll(isOnce: Bool) async throws -> Int? {
        let mayRetry = { (failures: Int) in !isOnce || failures < Self.attemptsOnceMax }
        do {
            try await retryDeferred()
            try await postDue()
            (failures, nodeFailures) = (0, 0)
            return isOnce ? nil : Self.pollSeconds
        } catch let failure as DeliveryFailure {
            failures += 1
            guard let requested = failure.retrySeconds, mayRetry(failures) else {
                throw addingResumeHint(to: failure.error)
            }
            // A mail server asks for long pauses, and a program may have reached some receivers.
            let longest = destination is Webhook ? 64 : DeferredMail.pauseSeconds
            let seconds = max(requested, min(1 << min(failures - 1, 20), longest))
            Console.note("warning: \(failure.error.message); retrying in \(seconds)s")
            return seconds
        } catch let error as CommandError where error.isTransient {
            nodeFailures += 1
            guard mayRetry(nodeFailures) else { throw error }
            if nodeFailures == 1 { Console.note("warning: \(error.message); retrying") }
            return 1 << min(nodeFailures, 4)
        }
    }

    private mutating func postDue() async throws {
        do {
            let status = try await checkedStatus()
            if let restart = progress.state.restart {
                try await post(notices.restart(restart))
                try progress.update { $0.restart = nil }
            }
            while try await postNextPage() {}
            for notice in try await notices.current(at: status.timeMs, lead: lead) {
                try await postOnce(notice)
            }
            if let stall = notices.stall(in: status) { try await postOnce(stall) }
        } catch let error as CommandError where error.code == Self.restartCode {
            try await postOnce(notices.chainChange())
            throw error
        }
    }

    /// Anyone can derive a restarted chain, so the notifier never follows one while it runs.
    private func checkedStatus() async throws -> StatusJSON {
        let status = try await client.unverified(Routes.status).marked.value
        guard status.genesisHash != notices.chain.genesisHash else { return status }
        throw CommandError(
            Self.restartCode, "the node now serves a different or restarted chain",
            hint: "get the new genesis hash from an independent source, confirm it with `"
                + NextCommand.text(["genesis", "follow"]) + "`, and start the notifier again",
            exit: .refused)
    }

    /// - Returns: whether more events may follow.
    private mutating func postNextPage() async throws -> Bool {
        let (start, page) = (progress.state.cursor, try await nextPage())
        var known = progress.state.memberships ?? [:]
        for event in page.items {
            guard let notice = try await notices.notice(for: event.second, at: event.first, &known)
            else {
                continue
            }
            try await post(notice)
            try progress.update { ($0.cursor, $0.memberships) = (event.first.cursor, known) }
        }
        let hasAdvanced = page.cursor > start
        if hasAdvanced {
            try progress.update { ($0.cursor, $0.memberships) = (page.cursor, known) }
        }
        return hasAdvanced && page.next != nil
    }

    private mutating func nextPage() async throws -> EventPageJSON {
        let types = [
            NoticeSource.eventTypes, NoticeSource.committeeEventTypes,
            NoticeSource.oversightEventTypes,
        ].joined(separator: ",")
        let (cursor, filter) = (progress.state.cursor, [("type", types)])
        do {
            return try await client.unverified(
                Routes.events, query: filter + [("since", cursor.text)]
            ).marked.value
        } catch let error as CommandError where error.code == ProblemKind.eventsPruned.code {
            _ = try await checkedStatus()
            let oldest = try await client.unverified(Routes.events, query: filter).marked.value
            try await post(notices.gap(after: cursor.height))
            return oldest
        }
    }

    private mutating func postOnce(_ notice: ChainNotice) async throws {
        guard !progress.state.reminded.contains(notice.id) else { return }
        try await post(notice)
        try progress.update {
            $0.reminded = $0.reminded.suffix(NotifyProgress.remindedMax - 1) + [notice.id]
        }
    }

    private mutating func post(_ notice: ChainNotice) async throws {
        let deferred = try await destination.deliver(notice)
        try keep(deferred)
        (failures, nodeFailures) = (0, 0)
        output.show(JSON(sent: notice), id: notice.id) { [.text(notice.text)] }
    }

    private func addingResumeHint(to error: CommandError) -> CommandError {
        let height = progress.state.cursor.height.lowered(by: 1)
        return CommandError(
            error.code, error.message,
            hint: (error.hint.map { $0 + "; " } ?? "")
                + "the next run sends this notification again; if you correct the "
                + "destination, add --since \(height), because each has its own progress",
            exit: error.exit == .usage ? .usage : .failed)
    }
}

extension CommandError {
    /// From the node or from a proxy in front of it.
    var isRateLimit: Bool { [ProblemKind.rateLimited.code, "http.408", "http.429"].contains(code) }

    /// A node may be down or busy, or report an event just before the state that it refers to.
    fileprivate var isTransient: Bool {
        exit == .notReached || isRateLimit || code.hasPrefix("http.5")
            || code == ProblemKind.proposalNotFound.code
    }
}
