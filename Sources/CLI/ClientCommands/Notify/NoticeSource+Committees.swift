import API
import Chain
import CommandSupport
import Terminal

// Anyone can create a committee and list any account. So a motion is reported only if its committee
// is watched, or has a watched member who is active in it.
extension NoticeSource {
    /// The watched active members of each committee. The state forgets a removed member and a
    /// dissolved committee, whose last events still need their notices.
    typealias Memberships = [String: Set<String>]

    static let committeeEventTypes =
        "motionOpened,motionVoted,motionEnded,membersChanged,committeeDissolved,candidacyEnded"

    func committeeMoment(for event: EventJSON, _ known: inout Memberships) async throws
        -> CommitteeMoment?
    {
        if case .motionOpened(let id, let committee, let author, _, _, let end, let title) = event {
            remember([author], in: committee, &known)
            guard try await follows(committee, &known) else { return nil }
            return .opening(id, of: committee, title: title, expiry: end)
        } else if case .motionVoted(_, let committee, let member, _) = event {
            remember([member], in: committee, &known)
        } else if case .motionEnded(let id, let committee, let status) = event {
            // The change of members has already reported a voided motion.
            guard status != .voided, try await follows(committee, &known) else { return nil }
            let title = try await client.find(Routes.motion, id)?.title
            return .ending(id, of: committee, title: title, as: status)
        } else if case .committeeDissolved(let committee) = event {
            guard try await follows(committee, &known) else { return nil }
            known[committee.text] = nil
            return .change(
                of: committee, "A committee dissolved", details: "Committee: \(committee.text).")
        }
        return try await membershipChange(in: event, &known)
    }

    /// Nil for a first election, or if the node no longer knows who sat when the vote passed.
    func newMembers(electedBy proposal: ProposalJSON, at height: Height) async -> String? {
        let query = proposal.status == .queued ? [] : [("at", "\(height)")]
        guard let election = proposal.election, let committee = election.committee,
            proposal.status != .voting, !election.winners.isEmpty,
            let sitting = try? await client.get(Routes.committee, committee.text, query: query)
        else { return nil }
        let new = election.winners.filter { !sitting.members.map(\.account).contains($0) }
        return new.isEmpty
            ? "All winners are sitting members."
            : "New members: " + new.map(\.text).joined(separator: ", ") + "."
    }

    func termReminders(at now: Timestamp) async throws -> [ChainNotice] {
        try await client.list(Routes.committees, query: [("elected", "1")], limit: 1_000)
            .compactMap(\.value.termReminder).filter { $0.due <= now }
            .map { notice(for: $0.moment, key: $0.key) }
    }

    func notice(for moment: CommitteeMoment, key: String) -> ChainNotice {
        let title = moment.title.map { printable($0) }
        var notice = notice(
            moment.kind.rawValue, key, moment.headline,
            "\(moment.headline). \(moment.details)" + (title.map { " Title: " + $0 } ?? ""),
            path: moment.path)
        (notice.committee, notice.motion, notice.title) = (moment.committee, moment.motion, title)
        return notice
    }

    private func membershipChange(in event: EventJSON, _ known: inout Memberships) async throws
        -> CommitteeMoment?
    {
        guard
            case .membersChanged(
                let committee, let name, let isElected, let members, let threshold, _, _,
                let removed, let voided) = event,
            try await follows(committee, &known) || isElected
        else { return nil }
        known[committee.text]?.subtract(removed.map(\.text))
        if isElected { remember(members, in: committee, &known) }
        var sentences = ["Members: \(members.count). Threshold: \(threshold)."]
        if members.count < threshold { sentences.append("It is frozen and cannot act.") }
        if !voided.isEmpty { sentences.append("Open motions voided: \(voided.count).") }
        for account in removed + members where watched.contains(account.text) {
            let role = removed.contains(account) ? "no longer a member" : "a member"
            sentences.append("\(account.text) is \(role).")
        }
        return .change(
            of: committee, "Members changed: committee \(isElected ? name : committee.text)",
            details: sentences.joined(separator: " "))
    }

    private func follows(_ committee: AddressJSON, _ known: inout Memberships) async throws -> Bool
    {
        guard !watched.isEmpty else { return false }
        guard !watched.contains(committee.text) else { return true }
        let members = try await client.find(Routes.committee, committee.text)?.members
        remember(members?.filter(\.active).map(\.account) ?? [], in: committee, &known)
        return !watched.isDisjoint(with: known[committee.text] ?? [])
    }

    private func remember(
        _ members: [AddressJSON], in committee: AddressJSON, _ known: inout Memberships
    ) {
        for member in members where watched.contains(member.text) {
            known[committee.text, default: []].insert(member.text)
        }
    }
}
