import API
import Chain
import CommandSupport
import Terminal

/// A part in hundredths of a percent.
func percentText(_ part: UInt128, of whole: UInt128) -> String {
    guard whole > 0 else { return "0.00 %" }
    let points = part * 10_000 / whole
    let rest = points % 100
    return "\(points / 100).\(rest < 10 ? "0" : "")\(rest) %"
}

/// Where a count of votes stands against the four lines that it has to pass, with what is missing.
struct VoteCount {
    /// A part of a whole, and the line that it must reach, must pass, or must not pass.
    struct Bar {
        let name: String
        let part: UInt128
        let whole: UInt128
        let line: Ratio
        let isMet: Bool
        /// Power of yes (for the quorum: of any answer) that is missing; nil if it cannot be said.
        let missing: Amount?

        static let width = 30

        /// Why the line was not met, in words; nil if it was.
        var lack: String? {
            guard !isMet else { return nil }
            let found = percentText(part, of: whole)
            let limit = percentText(UInt128(line.numerator), of: UInt128(line.denominator))
            return switch name {
            case "quorum": "\(found) of the voting power voted; \(limit) is required"
            case "approve":
                "\(found) of non-abstaining votes were yes; more than \(limit) is required"
            case "min yes": "\(found) of the voting power voted yes; \(limit) is required"
            default: "\(found) of non-abstaining votes were vetoes; the limit is \(limit)"
            }
        }

        /// - Parameter isOver: whether nothing can be missing any more.
        func line(isOver: Bool = false, _ print: (Amount) -> String) -> String {
            let filled =
                whole > 0 ? Int(min(UInt128(Bar.width), part * UInt128(Bar.width) / whole)) : 0
            let mark = min(
                Bar.width - 1,
                Int(UInt64(Bar.width) * UInt64(line.numerator) / UInt64(line.denominator)))
            var cells = [Character](repeating: "#", count: filled)
            cells += [Character](repeating: ".", count: Bar.width - filled)
            cells[mark] = "|"
            let label = name.padding(to: 10, gap: 1)
            let limit = percentText(UInt128(line.numerator), of: UInt128(line.denominator))
            var text = "\(label)[\(String(cells))] \(percentText(part, of: whole)) of \(limit)"
            text += isMet ? ", met" : ", not met"
            // Without votes, any Yes is enough.
            if !isMet, !isOver, whole > 0, let missing { text += ", \(print(missing)) missing" }
            return text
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
            _ name: String, _ part: UInt128, of whole: UInt128, _ line: ThresholdJSON
        ) -> Bar? {
            guard line.denominator > 0 else { return nil }
            let n = UInt128(line.numerator)
            let d = UInt128(line.denominator)
            let missing: UInt128?
            if name == "approve" {
                // The least x with (yes + x)·d > n·(answers + x).
                missing =
                    n < d && yes * d <= n * answers ? (n * answers - yes * d) / (d - n) + 1 : nil
            } else {
                let needed = (n * total + d - 1) / d
                missing = needed > part ? needed - part : nil
            }
            return Bar(
                name: name, part: part, whole: whole,
                line: Ratio(line.numerator, line.denominator), isMet: line.met,
                missing: missing.map { Amount(UInt64(clamping: $0)) })
        }
        let lines = [
            bar("quorum", cast, of: total, tally.quorum),
            bar("approve", yes, of: answers, tally.approve),
            bar("min yes", yes, of: total, tally.minYes),
        ].compactMap(\.self)
        bars =
            lines + [
                Bar(
                    name: "no veto", part: veto, whole: answers, line: Ratio(1, 3),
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
        let approval = lines.first { $0.name == "approve" }?.missing ?? .zero
        missingYes = min(full, max(approval, Amount(UInt64(clamping: needed - min(needed, yes)))))
    }
}
