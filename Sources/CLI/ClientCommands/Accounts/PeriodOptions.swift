import API
import ArgumentParser
import Chain
import CommandSupport
import Terminal
import Texts

/// The period of a statement or report.
struct PeriodOptions: ParsableArguments {
    @Option(help: "The first day, such as 2027-01-01, or a time (default: genesis).")
    var since: String?

    @Option(help: "The last day, inclusive, or a time, exclusive (default: now).")
    var until: String?

    func warn(closing: StatementPositionJSON?, missing: [MissingBlocksJSON]) {
        if until != nil, let closing, closing.time == nil {
            Console.note(
                "warning: --until is outside the time that this node has recorded; the closing "
                    + "balance is that after block \(closing.height)")
        }
        for gap in missing {
            Console.note(
                "warning: this node lacks blocks \(gap.fromHeight) to \(gap.toHeight), until "
                    + "\(printable(gap.until)); for those, use an archive node with --node")
        }
    }

    func query() throws -> [(String, String)] {
        let start = try since.map { try Self.time($0, "--since", dayOffset: 0) }
        let end = try until.map { try Self.time($0, "--until", dayOffset: Milliseconds.day) }
        if let start, let end, end <= start {
            throw CommandError("time.invalid", "--until is before --since", exit: .usage)
        }
        return [("sinceMs", start), ("untilMs", end)].compactMap { name, time in
            time.map { (name, $0.description) }
        }
    }

    private static func time(_ text: String, _ name: String, dayOffset: UInt64) throws
        -> Timestamp
    {
        guard
            let time = TimeText.parse(text)
                ?? TimeText.parse(text + "T00:00:00Z")?.advanced(by: dayOffset)
        else {
            throw CommandError(
                "time.invalid", "\(name) `\(printable(text))` is not a date",
                hint: "use 2027-01-31 or 2027-01-31T12:00:00Z", exit: .usage)
        }
        return time
    }
}
