import API
import Chain
import Texts

/// The next deadline of each open proposal, motion and term, in iCalendar format (RFC 5545).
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
        let events =
            source.proposals.flatMap(event) + source.motions.flatMap(expiry)
            + source.elected.flatMap(term)
        return (header + events + ["END:VCALENDAR"]).map(folded).joined()
    }

    private func event(_ proposal: ProposalJSON) -> [String] {
        let moments = proposal.moments(at: source.now, lead: 0)
        guard let (name, time) = proposal.deadline, let first = moments.first,
            let latest = moments.last
        else { return [] }
        let phase = proposal.failure == nil ? proposal.status.text : "retries"
        return event(
            source.identifier(proposal.id, phase), at: time, since: first.time,
            updated: latest.time, summary: "\(name): proposal \(proposal.id), \(proposal.title)",
            details: "\(latest.headline). \(latest.details)", path: "proposals/\(proposal.id)")
    }

    private func expiry(of motion: MotionJSON, opened: Timestamp) -> [String] {
        guard motion.status == .open else { return [] }
        return event(
            source.identifier("motion", motion.id), at: motion.expiresMs,
            since: source.chain.genesisTime, updated: opened,
            summary: "Expires: motion \(motion.id), \(motion.title)",
            details: motion.opening.details, path: motion.opening.path)
    }

    private func term(of committee: CommitteeJSON) -> [String] {
        guard let (key, _, moment) = committee.termReminder, let end = committee.termEndMs
        else { return [] }
        let start = source.chain.genesisTime
        return event(
            source.identifier(key), at: end, since: start, updated: start,
            summary: moment.headline, details: moment.details, path: moment.path)
    }

    /// An extended vote keeps its UID, and so moves its event. Deadlines only move later, which
    /// lets the deadline number the event's revisions (section 3.8.7.4).
    private func event(
        _ id: String, at time: Timestamp, since start: Timestamp, updated: Timestamp,
        summary: String, details: String, path: String
    ) -> [String] {
        let sequence = max(time, start).value / 1_000 - start.value / 1_000
        return [
            "BEGIN:VEVENT", "UID:" + id, "SEQUENCE:\(Int32(clamping: sequence))",
            "DTSTAMP:" + date(updated), "DTSTART:" + date(time), "DESCRIPTION:" + escaped(details),
            "SUMMARY:" + escaped(summary), "URL:" + source.link(to: path).feedText(escaping: [:]),
            "TRANSP:TRANSPARENT", "END:VEVENT",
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
