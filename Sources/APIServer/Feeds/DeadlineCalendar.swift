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
            "BEGIN:VTIMEZONE", "TZID:UTC", "BEGIN:STANDARD", "DTSTART:19700101T000000",
            "TZOFFSETFROM:+0000", "TZOFFSETTO:+0000", "END:STANDARD", "END:VTIMEZONE",
        ]
        return (header + source.proposals.flatMap(event) + ["END:VCALENDAR"]).map(folded).joined()
    }

    /// The UID has no time in it, so an extended vote moves its event.
    private func event(_ proposal: ProposalJSON) -> [String] {
        guard case (let name, let time?)? = deadline(of: proposal) else { return [] }
        return [
            "BEGIN:VEVENT", "UID:" + source.identifier(proposal.id, proposal.status.text),
            "DTSTAMP:" + date(source.now), "DTSTART:" + date(time),
            "SUMMARY:" + escaped("\(name): proposal \(proposal.id), \(proposal.title)"),
            "URL:" + source.link(to: proposal).feedText(escaping: [:]), "TRANSP:TRANSPARENT",
            "END:VEVENT",
        ]
    }

    private func deadline(of proposal: ProposalJSON) -> (String, Timestamp?)? {
        switch proposal.status.value {
        case .draft: ("Discussion ends", proposal.discussion?.untilMs)
        case .deposit:
            proposal.deposit.missing > .zero ? ("Deposit due", proposal.depositUntilMs) : nil
        case .voting: ("Voting ends", proposal.endsAtMs)
        case .queued:
            proposal.failure.map { ("Retries end", $0.untilMs) } ?? (
                "Timelock ends", proposal.etaMs
            )
        case .executed, .expired, .rejected, .vetoed, .failed, .cancelled, nil: nil
        }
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
