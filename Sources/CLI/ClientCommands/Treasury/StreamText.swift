import API
import Chain
import CommandSupport
import Terminal
import Texts

/// The output of `stream show`.
struct StreamText {
    let stream: StreamJSON
    let book: AssetBook
    let names: NameBook

    var lines: [Line] {
        let origin = stream.proposal.value == 0 ? "the genesis" : "proposal \(stream.proposal)"
        let head =
            [Line.title("stream \(stream.id), from \(origin)"), .field("type", "\(stream.kind)")]
            + (names.purpose(of: stream.account.text).map { [Line.field("purpose", printable($0))] }
                ?? [])
        if let terms = stream.managed { return head + lines(of: terms) }
        let vesting = stream.vesting.map {
            [Line.field("staked", text($0.staked)), .field("stakeable", text($0.stakeable))]
        }
        return head + [
            recipient, .field("total", text(stream.total)), .field("claimed", text(stream.claimed)),
            .field("claimable", text(stream.claimable)), schedule,
        ] + (vesting ?? [])
    }

    private func lines(of terms: ManagedStreamJSON) -> [Line] {
        let manager = names.long(terms.manager.text)
        let totals = [
            Line.field("total", text(stream.total)), .field("paid", text(stream.claimed)),
            .field("available", text(terms.available)), exposure(terms),
            .field("expires", WhenText.print(at: terms.expiresMs)),
        ]
        guard !terms.milestones.isEmpty else {
            return [.field("manager", manager), schedule] + totals
        }
        let milestones = stream.milestones.map { milestone, unpaid in
            let date = stream.createdMs.advanced(by: milestone.after.value)
            return Line.field(
                "milestone",
                "\(printable(milestone.label)): \(text(milestone.amount)), "
                    + (unpaid == .zero ? "paid" : "\(text(unpaid)) unpaid")
                    + (milestone.after.value == 0 ? "" : ", from \(WhenText.time(date))"))
        }
        return [recipient, .field("reviewer", manager)] + totals + milestones
    }

    /// What a dishonest manager could pay out before a recall that is proposed now executes.
    private func exposure(_ terms: ManagedStreamJSON) -> Line {
        let row = book.chain.parameters.row(.spendSmall)
        let span = row.period.advanced(clampingBy: row.delay)
        let schedule = (try? StreamSchedule(stream.schedule)).flatMap { $0.total == nil ? nil : $0 }
        let due = schedule?.due(at: .now.advanced(by: span)) ?? stream.total
        let amount = max(terms.available, due.lowered(by: stream.claimed.value))
        return .field(
            "exposure",
            "\(text(amount)) can be paid out during a recall, which takes at least "
                + DurationText.print(span))
    }

    private var recipient: Line { Line.field("recipient", names.long(stream.recipient.text)) }

    private var schedule: Line {
        Line.field(
            "when",
            ActionText(chain: book.chain, book: book).schedule(stream.schedule, of: stream.asset))
    }

    private func text(_ amount: Amount) -> String { book.text(amount, of: stream.asset) }
}

extension StreamJSON {
    var kind: String {
        managed.map { $0.milestones.isEmpty ? "budget" : "grant" }
            ?? (vesting == nil ? "stream" : "vesting")
    }

    /// Payments count toward the milestones in order.
    var milestones: [(milestone: MilestoneJSON, unpaid: Amount)] {
        var paid = claimed
        return (managed?.milestones ?? []).map { milestone in
            defer { paid = paid.lowered(by: milestone.amount.value) }
            return (milestone, milestone.amount.lowered(by: paid.value))
        }
    }
}
