import Chain

/// Something that happens to a committee or motion, as notifications, the feed and the calendar
/// word it (<doc:RecordsReference#Notification-types>).
package struct CommitteeMoment: Sendable {
    package enum Kind: String, Sendable {
        case motionOpened, motionEnded, committeeChanged, termEnding
        case motionWaiting, unusualMotionWaiting, motionDue, motionsHeld, committeeSuspended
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

    package static func hold(of committee: CommitteeJSON, by proposal: ProposalID) -> Self {
        Self(
            kind: .motionsHeld, committee: committee.address,
            headline: "Motions held: proposal \(proposal)",
            details: "The waiting motions of committee \(committee.name) cannot run until this "
                + "vote on its suspension has ended.")
    }

    package static func suspension(of committee: CommitteeJSON, until end: Timestamp, voided: Int)
        -> Self
    {
        Self(
            kind: .committeeSuspended, committee: committee.address,
            headline: "Suspended: committee \(committee.name)",
            details: "It cannot act until \(end.minuteText), or until it "
                + "is seated again. Open motions voided: \(voided).")
    }

    /// - Precondition: there is a motion, and all belong to one elected committee.
    package static func due(_ motions: [MotionJSON], until lapse: Timestamp) -> Self {
        let (first, isAlone) = (motions[0], motions.count == 1)
        let subject = isAlone ? "motion \(first.id)" : "\(motions.count) motions"
        return Self(
            kind: .motionDue, committee: first.committee, motion: isAlone ? first.id : nil,
            headline: "Ready to run: \(subject) of committee \(first.committeeName)",
            details: "A member must execute \(isAlone ? "it" : "them") by \(lapse.minuteText).",
            title: isAlone ? first.title : nil)
    }

    package static func change(of committee: AddressJSON, _ headline: String, details: String)
        -> Self
    {
        Self(kind: .committeeChanged, committee: committee, headline: headline, details: details)
    }
}

extension CommitteeJSON {
    /// On the constitution track, an election takes 42 days by default, and an appointment after a
    /// failed election another 35.
    private static let termLead = 80 * Milliseconds.day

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
