import API
import Chain
import CommandSupport
import Terminal

// Every subscriber hears of elected committees' waiting motions, because holders can object only to
// what they know of. Only members hear that a motion is due.
extension NoticeSource {
    static let oversightEventTypes = "motionsHeld,committeeSuspended"

    func oversightMoment(for event: EventJSON) async throws -> CommitteeMoment? {
        if case .motionsHeld(let proposal, let committee) = event {
            return .hold(of: try await elected(committee), by: proposal)
        }
        guard case .committeeSuspended(let committee, _, let end, let voided) = event else {
            return nil
        }
        return .suspension(of: try await elected(committee), until: end, voided: voided.count)
    }

    /// An elected committee never ceases to exist.
    private func elected(_ address: AddressJSON) async throws -> CommitteeJSON {
        try await client.get(Routes.committee, address.text).value
    }

    func waitingNotices(at now: Timestamp) async throws -> [ChainNotice] {
        let waiting = try await waitingMotions.read(client, ChainInfo(client)).map(\.value)
        return waiting.moments(at: now).map { notice(for: $0.moment, key: $0.key) }
            + dueNotices(among: waiting.map(\.first))
    }

    /// One for each committee, and another whenever a further motion becomes due.
    private func dueNotices(among motions: [MotionJSON]) -> [ChainNotice] {
        let due = motions.filter { motion in
            let accounts = [motion.committee] + motion.approvals + motion.awaiting
            return motion.isReady && accounts.contains { watched.contains($0.text) }
        }
        return Set(due.map(\.committee.text)).sorted().compactMap { committee in
            let own = due.filter { $0.committee.text == committee }
            let lapses = own.compactMap(\.wait?.lapseMs)
            guard let first = lapses.min(), let last = lapses.max() else { return nil }
            return notice(for: .due(own, until: first), key: "due.\(own[0].committeeName).\(last)")
        }
    }
}
