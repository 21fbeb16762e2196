import Chain

/// Something that happens to a committee or motion, as notifications, the feed and the calendar
/// word it (<doc:RecordsReference#Notification-types>).
package struct CommitteeMoment: Sendable {
    package enum Kind: String, Sendable {
        case motionOpened, motionEnded, committeeChanged, termEnding
    }

    package let kind: Kind
    package let committee: AddressJSON
    package var motion: MotionID?
    /// The headline and details contain no user text, which includes self-declared names.
    package let headline: String
    package let details: String
    package var title: String?

    /// The screen in the web app.
    package var path: String { motion.map { "motions/\($0)" } ?? "committees/\(committee.text)" }

    package static func opening(
        _ id: MotionID, of committee: AddressJSON, title: String, expiry: Timestamp
    ) -> Self {
        Self(
            kind: .motionOpened, committee: committee, motion: id,
            headline: "Open for approval: motion \(id)",
            details: "Committee \(committee.text) can execute it until \(expiry.minuteText).",
            title: title)
    }

    package static func ending(
        _ id: MotionID, of committee: AddressJSON, title: String?, as status: Name<MotionStatus>
    ) -> Self {
        Self(
            kind: .motionEnded, committee: committee, motion: id,
            headline:
                "\(status.text.prefix(1).uppercased())\(status.text.dropFirst()): motion \(id)",
            details: "Committee: \(committee.text).", title: title)
    }

    package static func change(of committee: AddressJSON, _ headline: String, details: String)
        -> Self
    {
        Self(kind: .committeeChanged, committee: committee, headline: headline, details: details)
    }
}

extension CommitteeJSON {
    /// Leaves time for an election on the constitution track, which takes 42 days by default.
    private static let termLead = 45 * Milliseconds.day

    /// Nil without a running term. The key counts days, because a stall moves the term's end.
    package var termReminder: (key: String, due: Timestamp, moment: CommitteeMoment)? {
        guard let end = termEndMs, !termEnded else { return nil }
        let moment = CommitteeMoment(
            kind: .termEnding, committee: address, headline: "Term ends: committee \(name)",
            details: "From \(end.minuteText), it cannot act until a proposal seats it again.")
        let key = "term.\(name).\(end.value / Milliseconds.day)"
        return (key, end.lowered(by: Self.termLead), moment)
    }
}
