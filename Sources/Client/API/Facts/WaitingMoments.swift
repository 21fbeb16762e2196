import Chain
import Texts

// What notifications and the feed say about motions that wait for objections.
extension [WaitingMotionJSON] {
    /// A notice may be cut short, and addresses are long.
    private static let payeesNamedMax = 3

    /// One moment for each unusual motion, and one for the routine motions whose waits began in the
    /// same period. That period is short enough to leave holders nearly all of the wait.
    package func moments(at now: Timestamp)
        -> [(key: String, due: Timestamp, moment: CommitteeMoment)]
    {
        var groups: [(key: String, due: Timestamp, motions: [WaitingMotionJSON])] = []
        for item in sorted(by: { $0.first.id < $1.first.id }) {
            guard let wait = item.first.wait, !wait.ended else { continue }
            let period = Swift.max(
                1,
                Swift.min(wait.endMs.lowered(by: wait.startMs.value).value / 24, Milliseconds.hour))
            let number = wait.startMs.value / period
            let isRoutine = item.second.unusual.isEmpty
            let key =
                "waiting.\(isRoutine ? item.first.committeeName : "\(item.first.id)").\(number)"
            if let index = groups.firstIndex(where: { $0.key == key }) {
                groups[index].motions.append(item)
            } else {
                let start = Timestamp(number * period)
                groups.append((key, isRoutine ? start.advanced(by: period) : wait.startMs, [item]))
            }
        }
        return groups.filter { $0.due <= now }.map { ($0.key, $0.due, $0.motions.announcement) }
    }

    /// - Precondition: there is a motion, and all belong to one committee.
    private var announcement: CommitteeMoment {
        let (first, unusual) = (self[0].first, flatMap(\.second.unusual))
        let subject = count == 1 ? "motion \(first.id)" : "\(count) motions"
        let end = compactMap(\.first.wait?.endMs).min() ?? first.expiresMs
        var sentences = unusual
        if let paid = paidText { sentences.append("Pays \(paid).") }
        sentences.append("Holders can object until \(end.minuteText).")
        if let payeesText { sentences.append("Payees: \(payeesText).") }
        return CommitteeMoment(
            kind: unusual.isEmpty ? .motionWaiting : .unusualMotionWaiting,
            committee: first.committee, motion: count == 1 ? first.id : nil,
            headline: (unusual.isEmpty ? "Routine payments" : "Check before it runs")
                + ": \(subject) of committee \(first.committeeName)",
            details: sentences.joined(separator: " "), title: count == 1 ? first.title : nil)
    }

    /// Nil without payments.
    package var paidText: String? {
        let totals = flatMap(\.second.totals)
        let texts = Set(totals.map(\.asset)).sorted().map { asset in
            let own = totals.filter { $0.asset == asset }
            let sum = own.reduce(Amount.zero) { $0.advanced(by: $1.amount.value) }
            return AmountText.print(
                sum, symbol: own[0].symbol.uppercased(), decimals: Swift.min(own[0].decimals, 18))
        }
        return texts.isEmpty ? nil : texts.joined(separator: ", ")
    }

    private var payeesText: String? {
        var seen: Set<String> = []
        let payees = flatMap(\.second.payees).map(\.text).filter { seen.insert($0).inserted }
        guard !payees.isEmpty else { return nil }
        let rest = payees.count - Self.payeesNamedMax
        return payees.prefix(Self.payeesNamedMax).joined(separator: ", ")
            + (rest > 0 ? " and \(rest) more" : "")
    }
}
