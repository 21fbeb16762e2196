import API
import Chain
import CommandSupport
import Terminal

/// Follows a node and posts notices. Progress is saved after each delivery, so a crash repeats at
/// most one notice and loses none.
struct Notifier {
    let client: Client
    let webhook: Webhook
    /// Milliseconds between a reminder and the end of its vote.
    let lead: UInt64
    let output: OutputOptions
    let notices: NoticeSource
    var progress: NotifyProgress

    mutating func poll() async throws {
        while try await postNextPage() {}
        try await remind()
    }

    /// - Returns: whether more events may follow.
    private mutating func postNextPage() async throws -> Bool {
        let (start, page) = (progress.state.cursor, try await nextPage())
        for event in page.items {
            guard let notice = try await notices.notice(for: event.second, at: event.first) else {
                continue
            }
            try await post(notice)
            try progress.update { $0.cursor = event.first.cursor }
        }
        let hasAdvanced = page.cursor > start
        if hasAdvanced { try progress.update { $0.cursor = page.cursor } }
        return hasAdvanced && page.next != nil
    }

    private func nextPage() async throws -> EventPageJSON {
        let (cursor, filter) = (progress.state.cursor, [("type", NoticeSource.eventTypes)])
        do {
            return try await client.trusting.get(
                Routes.events, query: filter + [("since", cursor.text)]
            ).value
        } catch let error as CommandError where error.code == ProblemKind.eventsPruned.code {
            let oldest = try await client.trusting.get(Routes.events, query: filter).value
            try await post(notices.gap(after: cursor.height))
            return oldest
        }
    }

    private mutating func remind() async throws {
        let now = try await client.trusting.get(Routes.status).timeMs
        let open = try await client.list(
            Routes.proposals, query: [("status", "voting")], limit: 10_000)
        for proposal in open.reversed() {
            let notice = notices.reminder(for: proposal.value)
            guard let end = proposal.endsAtMs, now < end, end <= now.advanced(by: lead),
                !progress.state.reminded.contains(notice.id)
            else { continue }
            try await post(notice)
            let current = Set(open.map { notices.reminder(for: $0.value).id })
            try progress.update { $0.reminded = $0.reminded.filter(current.contains) + [notice.id] }
        }
    }

    private func post(_ notice: ChainNotice) async throws {
        do {
            try await webhook.post(notice)
        } catch let error as CommandError {
            let height = progress.state.cursor.height.lowered(by: 1)
            throw CommandError(
                error.code, error.message,
                hint: "the next run posts this notification again; if you correct the URL, add "
                    + "--since \(height), because each URL has its own progress")
        }
        output.show(JSON(sent: notice), id: notice.id) { [notice.text] }
    }
}
