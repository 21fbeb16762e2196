import API
import Chain
import CommandSupport
import Terminal

/// A part in hundredths of a percent.
func percentText(_ part: UInt128, of whole: UInt128) -> String {
    PercentText.print(basisPoints: whole > 0 ? part * 10_000 / whole : 0)
}

/// Where a count of votes stands against its four thresholds, with what is missing.
struct VoteCount {
    /// A part of a whole, and the line that it must reach, must pass, or must not pass.
    struct Bar {
        enum Kind {
            case quorum, approval, support, veto
        }

        let kind: Kind
        let part: UInt128
        let whole: UInt128
        let line: Ratio
        let isMet: Bool
        /// Power of yes (for the quorum: of any answer) that is missing; nil if it cannot be said.
        let missing: Amount?

        var found: String { percentText(part, of: whole) }
        var limit: String { percentText(UInt128(line.numerator), of: UInt128(line.denominator)) }

        var text: String {
            switch kind {
            case .quorum: "\(found) of the voting power voted; \(limit) is required"
            case .approval:
                "\(found) of non-abstaining votes were yes; more than \(limit) is required"
            case .support: "\(found) of the voting power voted yes; \(limit) is required"
            case .veto: "\(found) of non-abstaining votes were vetoes; the limit is \(limit)"
            }
        }
    }

    let bars: [Bar]
    /// The least power of yes that passes the vote by either test; nil if no yes can.
    let missingYes: Amount?

    /// - Parameter total: of all power.
    init(_ tally: TallyJSON, total: Amount) {
        let total = UInt128(total.value)
        let yes = UInt128(tally.yes.value)
        let veto = UInt128(tally.veto.value)
        let answers = yes + UInt128(tally.no.value) + veto
        let cast = answers + UInt128(tally.abstain.value)
        func bar(
            _ kind: Bar.Kind, _ part: UInt128, of whole: UInt128, _ line: ThresholdJSON
        ) -> Bar? {
            guard line.denominator > 0 else { return nil }
            let n = UInt128(line.numerator)
            let d = UInt128(line.denominator)
            let missing: UInt128?
            if kind == .approval {
                // The least x with (yes + x)·d > n·(answers + x).
                missing =
                    n < d && yes * d <= n * answers ? (n * answers - yes * d) / (d - n) + 1 : nil
            } else {
                let needed = (n * total + d - 1) / d
                missing = needed > part ? needed - part : nil
            }
            return Bar(
                kind: kind, part: part, whole: whole,
                line: Ratio(line.numerator, line.denominator), isMet: line.met,
                missing: missing.map { Amount(UInt64(clamping: $0)) })
        }
        let lines = [
            bar(.quorum, cast, of: total, tally.quorum),
            bar(.approval, yes, of: answers, tally.approve),
            bar(.support, yes, of: total, tally.minYes),
        ].compactMap(\.self)
        bars =
            lines + [
                Bar(
                    kind: .veto, part: veto, whole: answers, line: Ratio(1, 3),
                    isMet: !tally.vetoed, missing: nil)
            ]
        // Each yes takes part, answers, and makes the part of the vetoes smaller.
        let drowning = 3 * veto > answers ? UInt64(clamping: 3 * veto - answers) : 0
        let needs = lines.map { $0.isMet ? .zero : $0.missing }
        let full =
            needs.contains(nil)
            ? nil : max(needs.compactMap(\.self).max() ?? .zero, Amount(drowning))
        guard let call = tally.secondCall, call.started, let full else {
            missingYes = full
            return
        }
        let needed = max(UInt128(call.yesNeeded.value), 4 * (answers - yes))
        let approval = lines.first { $0.kind == .approval }?.missing ?? .zero
        missingYes = min(full, max(approval, Amount(UInt64(clamping: needed - min(needed, yes)))))
    }
}
