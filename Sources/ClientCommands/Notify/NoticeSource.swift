import API
import Chain
import CommandSupport
import Cryptography
import Terminal
import Texts

/// One notification, and the payload of the generic JSON format.
struct ChainNotice: Encodable {
    enum Kind: String, Encodable {
        case voteOpened, voteClosing, proposalExecuted, accountRecovery, keyChange
        case validatorJailed, gap
    }

    /// The same in every delivery and from every node, so that receivers can drop duplicates.
    let id: String
    let type: Kind
    let chainId: String
    let text: String
    var proposal: ProposalID?
    var account: AddressJSON?
    var url: String?
}

/// Decides which events deserve a notice, and words it.
struct NoticeSource {
    static let eventTypes =
        "proposalStatusChanged,validatorJailed,recoveryVoted,recoveryAgreed,authorityPlanned,"
        + "authorityChanged"

    let client: Client
    let chain: ChainInfo
    let watched: Set<String>
    let page: String?

    func notice(for event: EventJSON, at place: EventPlaceJSON) async throws -> ChainNotice? {
        let key = place.cursor.text
        if case .proposalStatusChanged(let id, let status) = event,
            status == .voting || status == .executed
        {
            let proposal = try await client.get(Routes.proposal, id).value
            guard status == .voting else {
                let winner = proposal.winner.map { " The winner is \(proposal.label(of: $0))." }
                return notice(.proposalExecuted, key, "Executed", proposal, winner ?? "")
            }
            return notice(.voteOpened, key, "Voting opened on", proposal, deadline(of: proposal))
        }
        if case .validatorJailed(let validator, let reason, _, _) = event {
            let text = "Validator \(validator.text) was jailed: \(reason.text)."
            var notice = notice(.validatorJailed, key, text, path: "validators/" + validator.text)
            notice.account = validator
            return notice
        }
        guard let (kind, account, text) = keyChange(in: event), watched.contains(account.text)
        else { return nil }
        var notice = notice(
            kind, key, "Account \(account.text): \(text)", path: "accounts/" + account.text)
        notice.account = account
        return notice
    }

    /// A second call or a reopened vote adds a step, and so gets a reminder of its own.
    func reminder(for proposal: ProposalJSON) -> ChainNotice {
        let key = "closing.\(proposal.id).\(proposal.history.last?.height ?? .genesis)"
        return notice(.voteClosing, key, "Voting closes soon on", proposal, deadline(of: proposal))
    }

    func gap(after height: Height) -> ChainNotice {
        notice(
            .gap, "gap.\(height)",
            "Notifications after block \(height) may be missing, because the node has pruned those "
                + "blocks. Check the proposals and the watched accounts.", path: "proposals")
    }

    private func keyChange(in event: EventJSON) -> (ChainNotice.Kind, AddressJSON, String)? {
        let advice = " If you did not request this, stop it and contact your guardians."
        if case .recoveryVoted(let account, let guardian) = event {
            return (.accountRecovery, account, "guardian \(guardian.text) voted to recover it.")
        } else if case .recoveryAgreed(let account, _, let time) = event {
            return (.accountRecovery, account, "a recovery takes effect at \(date(time))." + advice)
        } else if case .authorityPlanned(let account, _, let time) = event {
            return (.keyChange, account, "a key change takes effect at \(date(time))." + advice)
        } else if case .authorityChanged(let account) = event {
            return (.keyChange, account, "its keys or guardians have changed.")
        }
        return nil
    }

    private func deadline(of proposal: ProposalJSON) -> String {
        guard proposal.status != .deposit, proposal.status != .draft else { return "" }
        guard proposal.status == .voting, let end = proposal.endsAtMs else {
            return " Voting has since ended."
        }
        return " Voting ends at \(date(end))."
    }

    private func date(_ time: Timestamp) -> String {
        TimeText.print(time).prefix(16).replacing("T", with: " ") + " UTC"
    }

    /// The title comes last, so that it cannot imitate the facts.
    private func notice(
        _ kind: ChainNotice.Kind, _ key: String, _ headline: String, _ proposal: ProposalJSON,
        _ details: String
    ) -> ChainNotice {
        let title = proposal.title.isEmpty ? "" : " Title: " + proposal.title
        var notice = notice(
            kind, key, "\(headline) proposal \(proposal.id)." + details + title,
            path: "proposals/\(proposal.id)")
        notice.proposal = proposal.id
        return notice
    }

    private func notice(_ kind: ChainNotice.Kind, _ key: String, _ text: String, path: String)
        -> ChainNotice
    {
        ChainNotice(
            id: "\(chain.genesisHash.hex.prefix(16)):\(key)", type: kind,
            chainId: "\(chain.description.chainID)", text: printable(text),
            url: page.map { $0 + ($0.hasSuffix("/") ? "#/" : "/#/") + path })
    }
}
