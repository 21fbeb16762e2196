import API
import Chain
import Texts

/// The next deadline of each open proposal, in iCalendar format (RFC 5545).
struct DeadlineCalendar {
    private static let lineBytesMax = 75

    let source: FeedSource

    var text: String {
        // A calendar must have a component, so the time zone keeps an empty one valid.
        let header = [
            "BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//Althing//Governance//EN",
            "X-WR-CALNAME:" + escaped(source.name), "REFRESH-INTERVAL;VALUE=DURATION:PT1H",
            "X-PUBLISHED-TTL:PT1H",
            "BEGIN:VTIMEZONE", "TZID:UTC", "BEGIN:STANDARD", "DTSTART:19700101T000000",
            "TZOFFSETFROM:+0000", "TZOFFSETTO:+0000", "END:STANDARD", "END:VTIMEZONE",
        ]
        return (header + source.proposals.flatMap(event) + ["END:VCALENDAR"]).map(folded).joined()
    }

    /// The UID has no time in it, so an extended vote moves its event. Deadlines only move later,
    /// which lets the deadline number the event's revisions (section 3.8.7.4).
    private func event(_ proposal: ProposalJSON) -> [String] {
        let moments = proposal.moments(at: source.now, lead: 0)
        guard let (name, time) = proposal.deadline, let first = moments.first,
            let latest = moments.last
        else { return [] }
        let phase = proposal.failure == nil ? proposal.status.text : "retries"
        let sequence = max(time, first.time).value / 1_000 - first.time.value / 1_000
        return [
            "BEGIN:VEVENT", "UID:" + source.identifier(proposal.id, phase),
            "SEQUENCE:\(Int32(clamping: sequence))", "DTSTAMP:" + date(latest.time),
            "DTSTART:" + date(time),
            "DESCRIPTION:" + escaped("\(latest.headline). \(latest.details)"),
            "SUMMARY:" + escaped("\(name): proposal \(proposal.id), \(proposal.title)"),
            "URL:" + source.link(to: proposal).feedText(escaping: [:]), "TRANSP:TRANSPARENT",
            "END:VEVENT",
        ]
    }

    private func date(_ time: Timestamp) -> String {
        TimeText.print(time).prefix { $0 != "." }.filter { $0 != "-" && $0 != ":" } + "Z"
    }

    private func escaped(_ text: String) -> String {
        text.feedText(escaping: ["\\": "\\\\", ";": "\\;", ",": "\\,"])
    }

    /// Section 3.1: long lines continue after a space, and never break within a UTF-8 sequence.
    private func folded(_ line: String) -> String {
        var (text, length) = ("", 0)
        for scalar in line.unicodeScalars {
            if length + scalar.utf8.count > Self.lineBytesMax {
                text += "\r\n "
                length = 1
            }
            text.unicodeScalars.append(scalar)
            length += scalar.utf8.count
        }
        return text + "\r\n"
    }
}
