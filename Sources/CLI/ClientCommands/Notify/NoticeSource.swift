import API
import Chain
import CommandSupport
import Cryptography
import Foundation
import Terminal

/// Decides which events deserve a notice, and words it.
struct NoticeSource {
    static let eventTypes =
        "proposalStatusChanged,validatorJailed,recoveryVoted,recoveryAgreed,authorityPlanned,"
        + "authorityChanged,executionFailed"

    let client: Client
    let chain: ChainInfo
    let watched: Set<String>
    let page: String?
    let waitingMotions = WaitingMotions()

    func notice(for event: EventJSON, at place: EventPlaceJSON, _ known: inout Memberships)
        async throws -> ChainNotice?
    {
        if let moment = try await committeeMoment(for: event, &known) {
            return notice(for: moment, key: place.cursor.text)
        } else if let moment = try await oversightMoment(for: event) {
            return notice(for: moment, key: place.cursor.text)
        } else if case .candidacyEnded(let id, let account, true) = event,
            watched.contains(account.text)
        {
            var notice = notice(
                "candidateDisplaced", place.cursor.text, "Candidate displaced: proposal \(id)",
                "A larger deposit displaced \(account.text) from election \(id). Its deposit was "
                    + "refunded. Standing again takes twice the smallest deposit.",
                path: "proposals/\(id)")
            (notice.proposal, notice.account) = (id, account)
            return notice
        } else if case .proposalStatusChanged(let id, let status) = event {
            return try await notice(of: id, becoming: status, at: place)
        } else if case .executionFailed(let id, _) = event {
            return try await notice(of: id, becoming: Name(.queued), at: place)
        } else if case .validatorJailed(let validator, let reason, _, _) = event {
            var notice = notice(
                "validatorJailed", place.cursor.text, "A validator was jailed",
                "Validator \(validator.text) was jailed: \(reason.text).",
                path: "validators/" + validator.text)
            notice.account = validator
            return notice
        }
        guard let (type, account, text) = keyChange(in: event), watched.contains(account.text)
        else { return nil }
        var notice = notice(
            type, place.cursor.text, "Security alert for a watched account",
            "Account \(account.text): \(text)", path: "accounts/" + account.text)
        notice.account = account
        return notice
    }

    /// The extensions and reminders of all open votes, the waiting motions, and the terms that end
    /// soon.
    func current(at now: Timestamp, lead: UInt64) async throws -> [ChainNotice] {
        let open = try await client.list(
            Routes.proposals, query: [("status", "voting")], limit: 10_000)
        return try await waitingNotices(at: now) + termReminders(at: now)
            + open.reversed().map(\.value).flatMap { proposal in
                proposal.moments(at: now, lead: lead).filter { $0.step == nil }
                    .map { notice(for: $0, of: proposal, key: $0.key) }
            }
    }

    func gap(after height: Height) -> ChainNotice {
        notice(
            "gap", "gap.\(height)", "Notifications may be missing",
            "Notifications after block \(height) may be missing, because the node has pruned those "
                + "blocks. Check the proposals and the watched accounts.", path: "proposals")
    }

    /// Nil for a brief stall, and on a devnet, whose clock can jump.
    func stall(in status: StatusJSON) -> ChainNotice? {
        guard chain.kind != .development, let stall = status.standstill,
            stall.milliseconds.value >= 600_000
        else { return nil }
        return notice(
            "chainStalled", "stalled.\(status.height)", "The chain has stalled",
            "The node has seen no block after block \(status.height) for over ten minutes. "
                + "Transactions and votes cannot be confirmed until the chain resumes.",
            path: "validators")
    }

    /// Omits the new genesis hash, which members must get from an independent source.
    func chainChange() -> ChainNotice {
        notice(
            "chainChanged", "changed.\(chain.genesisHash.hex.prefix(16))",
            "The node serves a different chain",
            "The node now serves a different or restarted chain. Notifications have stopped "
                + "until the notifier's operator confirms the new chain.", path: "proposals")
    }

    func restart(_ restart: NotifyProgress.Restart) -> ChainNotice {
        var text = "The chain was restarted after block \(restart.height)."
        if restart.reached > restart.kept {
            text += " The old chain's blocks after block \(restart.kept) were dropped, so "
            text += "notifications about them no longer apply."
        }
        let covered = min(restart.reached, restart.kept)
        if covered < restart.height {
            text += " Notifications between block \(covered) and the restart may be missing."
        }
        return notice(
            "chainRestarted", "restarted", "The chain was restarted", text, path: "proposals")
    }

    func test() -> ChainNotice {
        notice(
            "test", "test.\(UUID())", "Test message",
            "This is a test. Notifications from \(chain.chainID) will arrive here.",
            path: "proposals")
    }

    private func notice(
        of id: ProposalID, becoming status: Name<ProposalStatus>, at place: EventPlaceJSON
    ) async throws -> ChainNotice? {
        let proposal = try await client.get(Routes.proposal, id).value
        guard proposal.isReceipt || proposal.history.contains(where: { $0.height >= place.height })
        else {
            throw CommandError(
                "node.behind", "the node has no state for block \(place.height) yet",
                exit: .notReached)
        }
        let moment = proposal.moment(of: status, at: place.height)
        guard moment.isAnnounced else { return nil }
        let remark =
            try await moment.kind == .proposalPassed
            ? newMembers(electedBy: proposal, at: place.height)
            : openingRemark(on: proposal, at: moment)
        return notice(for: moment, of: proposal, key: place.cursor.text, remark: remark)
    }

    /// Whether a new chain delays a draft's vote, or opens a vote before its members can take part.
    private func openingRemark(on proposal: ProposalJSON, at moment: ProposalMoment) async throws
        -> String?
    {
        let isDraft =
            [.draftPublished, .nominationsOpened].contains(moment.kind) && proposal.status == .draft
        guard isDraft || moment.kind == .voteOpened else { return nil }
        // Without escrows: one that has expired must not hold up later notices.
        let earliest = try await EarliestVote(client, chain, escrows: [], id: proposal.id)
        guard isDraft else { return earliest.warning }
        return earliest.opening(of: proposal).map {
            "Voting cannot open before \($0.time.minuteText): \($0.reason)."
        }
    }

    private func keyChange(in event: EventJSON) -> (type: String, AddressJSON, String)? {
        func effect(at time: Timestamp) -> String {
            "takes effect at \(time.minuteText). If you did not request this, stop it and contact "
                + "your guardians."
        }
        if case .recoveryVoted(let account, let guardian) = event {
            return ("accountRecovery", account, "guardian \(guardian.text) voted to recover it.")
        } else if case .recoveryAgreed(let account, _, let time) = event {
            return ("accountRecovery", account, "a recovery " + effect(at: time))
        } else if case .authorityPlanned(let account, _, let time) = event {
            return ("keyChange", account, "a key change " + effect(at: time))
        } else if case .authorityChanged(let account) = event {
            return ("keyChange", account, "its keys or guardians have changed.")
        }
        return nil
    }

    /// The title comes last, so that it cannot imitate the facts.
    private func notice(
        for moment: ProposalMoment, of proposal: ProposalJSON, key: String, remark: String? = nil
    ) -> ChainNotice {
        let title = proposal.title.isEmpty ? nil : printable(proposal.title)
        let parts = [
            moment.headline + ".", moment.details, remark ?? "", title.map { "Title: " + $0 } ?? "",
        ]
        var notice = notice(
            moment.kind.rawValue, key, moment.headline,
            parts.filter { !$0.isEmpty }.joined(separator: " "), path: "proposals/\(proposal.id)")
        (notice.proposal, notice.title) = (proposal.id, title)
        return notice
    }

    func notice(
        _ type: String, _ key: String, _ headline: String, _ text: String, path: String
    ) -> ChainNotice {
        ChainNotice(
            id: Self.id(key, on: chain), type: type,
            chainId: "\(chain.description.chainID)", headline: printable(headline),
            text: printable(text), url: page.map { $0 + ($0.hasSuffix("/") ? "#/" : "/#/") + path })
    }

    static func id(_ key: String, on chain: ChainInfo) -> String {
        "\(chain.genesisHash.hex.prefix(16)):\(key)"
    }
}
