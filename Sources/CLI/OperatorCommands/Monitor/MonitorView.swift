import API
import Chain
import CommandSupport
import Terminal
import Texts

/// The facts as rows of a screen, whatever its size: what matters most stands on top.
struct MonitorView {
    let facts: MonitorFacts
    let now: Timestamp

    func rows(on size: FullScreen.Size) -> [[Span]] {
        let width = size.columns
        var rows = [title(width)]
        let attention = attentionRows(width, most: max(2, size.rows / 3))
        rows += attention + [[]]
        guard facts.status != nil else { return rows }
        rows += figures(width) + [[]]
        let proposals = proposalRows(width)
        let left = size.rows - rows.count
        // Proposals keep some rows, however many validators there are.
        let room = max(0, left - (proposals.isEmpty ? 0 : min(proposals.count, 4) + 1))
        rows += validatorRows(width, most: room)
        if !proposals.isEmpty { rows += [[]] + proposals }
        return rows
    }

    private func title(_ width: Int) -> [Span] {
        let chain = facts.status.map { printable($0.chainID) + "  " } ?? ""
        let left = " \(chain)\(facts.node)"
        let right = "\(WhenText.time(now).dropFirst(11))  q quits "
        let gap = width - left.columnCount - right.columnCount
        guard gap > 0 else { return [Span(left.cut(to: width).filled(to: width), .title)] }
        return [Span(left + String(repeating: " ", count: gap) + right, .title)]
    }

    // MARK: What needs a person

    private func attentionRows(_ width: Int, most: Int) -> [[Span]] {
        let list = Attention.list(facts, now: now)
        guard !list.isEmpty else {
            return [
                [facts.status == nil ? Span("connecting to the node ...") : Span("healthy", .good)]
            ]
        }
        var rows: [[Span]] = []
        for (index, item) in list.enumerated() {
            let text = FittedText.lines("!  \(item.message)", width: width)
            let advice =
                item.advice.map { FittedText.lines("   \($0)", width: width, isHint: true) } ?? []
            // A sentence that is cut says nothing; the last row tells how many more there are.
            guard rows.isEmpty || rows.count + text.count + advice.count < most else {
                rows.append([Span("   and \(list.count - index) more", .bad)])
                break
            }
            rows += text.map { [Span($0, .bad)] } + advice.map { [Span($0, .strong)] }
        }
        return rows
    }

    // MARK: Figures

    private func figures(_ width: Int) -> [[Span]] {
        guard let status = facts.status else { return [] }
        let metrics = facts.metrics
        func size(_ name: String) -> String {
            metrics?.integer(name).map { sizeText(bytes: $0) } ?? "?"
        }
        let finality = facts.finality.map { MonitorView.seconds($0) + " to finality" } ?? ""
        let all = status.networkHeight?.value ?? 0
        let lag = all > status.height.value ? " of \(all)" : ""
        let voters = metrics?.integer("consensus_view_voters")
        let seats = metrics?.integer("consensus_validators") ?? 0
        let pool = metrics?.integer("mempool_size").map { "\($0) transactions" } ?? "?"
        let cells = [
            ("height", "\(status.height)\(lag)"), ("blocks", finality),
            ("view", "\(status.view)"),
            (
                "votes",
                status.validator.index == nil ? "-" : "\(voters ?? 0) of \(seats) in this view"
            ),
            ("peers", "\(status.peers.value)"), ("pool", pool),
            ("disk", size("node_disk_free_bytes") + " free"),
            ("memory", size("process_resident_memory_bytes")),
        ]
        let perRow = width >= 60 ? 2 : 1
        return stride(from: 0, to: cells.count, by: perRow).map { start in
            cells[start..<min(start + perRow, cells.count)].flatMap { name, value in
                [Span(name.filled(to: 8), .faint), Span(value.filled(to: 30))]
            }
        }
    }

    static func seconds(_ milliseconds: Int64) -> String {
        let tenths = max(0, milliseconds) / 100
        return tenths >= 10 ? "\(tenths / 10).\(tenths % 10) s" : "\(max(0, milliseconds)) ms"
    }

    // MARK: Lists

    private func validatorRows(_ width: Int, most: Int) -> [[Span]] {
        let seated = facts.validators.filter { $0.seat != nil || $0.jail != nil }
            .sorted { ($0.seat?.power.value ?? 0) > ($1.seat?.power.value ?? 0) }
        guard most >= 2, !seated.isEmpty else { return [] }
        let own = facts.ownValidator?.operator.text
        let missing = Set(
            facts.status?.standstill?.missing?.compactMap { $0.operator?.text } ?? [])
        // The own one is always among them.
        let shown =
            seated.filter { $0.operator.text == own }
            + seated.filter { $0.operator.text != own }
        let room = shown.count < most ? shown.count : most - 2
        let name = min(30, max(12, width - 40))
        var rows = [[Span("validator".filled(to: name) + "   power   epoch", .faint)]]
        for validator in shown.prefix(max(0, room)) {
            let uptime = validator.uptime.map { percent($0.done.value, of: $0.expected.value) }
            let power = validator.seat.map { percent($0.power.value, of: $0.totalPower.value) }
            let state: Span? =
                if validator.jail != nil {
                    Span("  jailed", .bad)
                } else if missing.contains(validator.operator.text) {
                    Span("  missing", .bad)
                } else if validator.operator.text == own { Span("  this node") } else { nil }
            let moniker = printable(validator.moniker).cut(to: name).filled(to: name)
            rows.append(
                [Span("\(moniker)  \(power ?? "     -")  \(uptime ?? "     -")")]
                    + (state.map { [$0] } ?? []))
        }
        if room < shown.count { rows.append([Span("and \(shown.count - room) more", .faint)]) }
        return rows
    }

    /// Six columns wide.
    private func percent(_ part: UInt64, of whole: UInt64) -> String {
        guard whole > 0 else { return "     -" }
        let value = UInt128(part) * 100 / UInt128(whole)
        let text = "\(value) %"
        return String(repeating: " ", count: max(0, 6 - text.count)) + text
    }

    private func proposalRows(_ width: Int) -> [[Span]] {
        guard !facts.proposals.isEmpty else { return [] }
        return [[Span("open proposals", .faint)]]
            + facts.proposals.map { proposal in
                let content = proposal.content
                let left = content.endsAtMs.map { $0.lowered(by: now.value).value / 1_000 * 1_000 }
                let end = left.map { "ends in \(DurationText.print($0))" } ?? ""
                let vote =
                    switch proposal.isAnswered {
                    case true?: "voted"
                    case false?: "not voted"
                    case nil: ""
                    }
                let facts = [content.tally.passing ? "passing" : "failing", end, vote]
                    .filter { !$0.isEmpty }.joined(separator: ", ")
                let title = "\(content.id)  \(printable(content.title))"
                let room = max(10, width - facts.columnCount - 2)
                return [Span(title.cut(to: room).filled(to: room) + "  " + facts)]
            }
    }
}

extension String {
    /// With spaces behind it, up to a number of columns.
    fileprivate func filled(to width: Int) -> String {
        self + String(repeating: " ", count: max(0, width - columnCount))
    }
}
