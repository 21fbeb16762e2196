import API
import Chain
import Terminal
import Texts

/// A time that is certain, or what the present pace of blocks makes likely.
package protocol ExpectedMoment {
    var at: TimeJSON { get }
    var atMs: Timestamp { get }
    var isEstimate: Bool { get }
}

extension ExpectedTimeJSON: ExpectedMoment {}
extension ReleaseJSON: ExpectedMoment {}

/// Times of the API as people read them.
package enum WhenText {
    /// `2026-11-21 16:40:12 UTC`, with `about` before an estimate and the time until then after it.
    package static func print(_ moment: (any ExpectedMoment)?, now: Timestamp = .now) -> String {
        guard let moment else { return "-" }
        return (moment.isEstimate ? "about " : "") + time(moment.at) + wait(until: moment.atMs, now)
    }

    /// Without milliseconds.
    package static func time(_ time: TimeJSON) -> String {
        guard time.text.count >= 20 else { return "-" }
        return printable(String(time.text.prefix(19)).replacing("T", with: " ")) + " UTC"
    }

    package static func time(_ time: Timestamp) -> String { WhenText.time(TimeJSON(time)) }

    /// `2026-11-21 16:40:12 UTC, in 12s`, or `, 2m ago`.
    ///
    /// - Parameter isFixed: without what changes with every second.
    package static func print(at time: Timestamp?, isFixed: Bool = false, now: Timestamp = .now)
        -> String
    {
        guard let time else { return "?" }
        let text = WhenText.time(time)
        guard !isFixed else { return text }
        guard time <= now else { return text + wait(until: time, now) }
        let seconds = (now.value - time.value) / 1_000
        return seconds > 0 ? "\(text), \(age(seconds)) ago" : text + ", now"
    }

    /// When a vote begins at the earliest.
    package static func print(opening time: Timestamp, now: Timestamp = .now) -> String {
        "about \(WhenText.time(time))\(wait(until: time, now)) at the earliest"
    }

    /// `1 hour 30 minutes`.
    package static func span(_ milliseconds: UInt64) -> String {
        let units = ["d": "day", "h": "hour", "m": "minute", "s": "second", "ms": "millisecond"]
        let parts = DurationText.print(milliseconds).matches(of: /(\d+)([a-z]+)/).map { part in
            "\(part.1) \(units[String(part.2)] ?? "")" + (part.1 == "1" ? "" : "s")
        }
        return milliseconds == 0 ? "0 seconds" : parts.joined(separator: " ")
    }

    /// The greatest unit alone: nobody counts the seconds of an hour that is over.
    private static func age(_ seconds: UInt64) -> String {
        let units: [UInt64] = [86_400, 3_600, 60]
        let unit = units.first { seconds >= $0 } ?? 1
        return DurationText.print(seconds / unit * unit * 1_000)
    }

    private static func wait(until time: Timestamp, _ now: Timestamp) -> String {
        guard time > now else { return "" }
        let seconds = (time.value - now.value) / 1_000
        // Nobody cares for the seconds of a day.
        let rounded = seconds > 86_400 ? seconds / 3_600 * 3_600 : seconds
        return ", in \(DurationText.print(rounded * 1_000))"
    }
}
