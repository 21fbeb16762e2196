import API
import Chain
import CommandSupport
import Cryptography
import Terminal
import Texts

/// Who may act for an account, as `account show` tells it.
struct AccountText {
    let chain: ChainInfo
    let names: NameBook
    let book: AssetBook
    /// Those of the home.
    let ownKeys: [AccountKey]

    /// What would take the account away. It stands first, with what stops it.
    ///
    /// - Parameter name: what the person calls the account.
    func changes(of account: AccountJSON, called name: String) -> [Line] {
        var lines: [Line] = []
        if let change = account.change {
            lines.append(
                .warning(
                    "key change requested by the current keys, effective "
                        + "\(WhenText.print(at: change.atMs))", label: "PLANNED"))
            lines += keys(change.authority, label: "new key") + guardians(change.guardians)
        }
        if let recovery = account.recovery { lines += self.recovery(recovery, of: account) }
        if let agreed = account.recovery?.authority?.signers, agreed.isReached(by: ownKeys),
            account.authority.signers?.isReached(by: ownKeys) == true
        {
            let keys = agreed.keys.map {
                names.short($0.key) + ($0.weight == 1 ? "" : "=\($0.weight)")
            }
            let words = [
                "--keys", keys.joined(separator: ","), "--threshold", "\(agreed.threshold)",
            ]
            let take = NextCommand.text(["account", "authority"] + words, from: [name])
            lines.append(.sentence("if you requested this, apply it now: \(take)").hint)
        }
        if account.isChanging {
            let stop = NextCommand.text(["account", "stop"], from: [name])
            lines.append(
                .sentence("if you did not request this, contact your guardians and run: \(stop)")
                    .hint)
        }
        return lines.isEmpty ? [] : lines + [.gap]
    }

    private func recovery(_ recovery: RecoveryJSON, of account: AccountJSON) -> [Line] {
        var lines: [Line] = []
        if let authority = recovery.authority {
            let time = WhenText.print(at: recovery.atMs)
            lines.append(
                recovery.stopped
                    ? .warning(
                        "the current keys can still accept the guardians' recovery until "
                            + "\(time)", label: "STOPPED")
                    : .warning("approved by the guardians, effective \(time)", label: "RECOVERY"))
            lines += keys(authority, label: "new key")
        }
        for vote in recovery.votes {
            let same = recovery.votes.count { $0.signersHash == vote.signersHash }
            let own = ownKeys.first { SignerSet($0).hash == vote.signersHash }
            let keys =
                own.map { "the key \(names.short($0))" }
                ?? "keys \(RightsText.mark(vote.signersHash))"
            lines.append(
                .warning(
                    "by \(names.short(vote.guardian.text)) for \(keys), \(same) of "
                        + "\(account.guardians?.needed ?? 0), until \(WhenText.time(vote.until))",
                    label: "VOTE"))
        }
        return lines
    }

    /// Nothing for an account that has its first key and no more.
    func rights(of account: AccountJSON) -> [Line] {
        var lines = keys(account.authority)
        if case .key(let key) = account.authority, chain.text(Address(key)) == account.address.text
        {
            lines = []
        }
        if account.guardians != nil { lines += guardians(account.guardians) }
        return lines + (account.sessions ?? []).flatMap(session)
    }

    private var text: RightsText { RightsText(chain: chain, names: names, book: book) }

    private func keys(_ authority: AuthorityJSON, label: String = "key") -> [Line] {
        authority.signers.map { text.keys($0, label: label) } ?? []
    }

    private func guardians(_ json: GuardiansJSON?) -> [Line] {
        text.guardians(try? json.map(chain.guardians))
    }

    private func session(_ session: SessionJSON) -> [Line] {
        let may = printable(session.may.map(\.text).joined(separator: ", "))
        return [
            .field("session", "\(session.accountKey.map(names.long) ?? session.key.formText)"),
            .field("may", "\(may), until \(WhenText.time(session.until))"),
        ]
            + session.daily.map {
                Line.field(
                    "today",
                    "\(book.text($0.left, of: $0.asset)) left of "
                        + book.text($0.amount, of: $0.asset))
            }
    }

    /// The accounts that this one guards and that something is about to happen to.
    func wards(of guardian: String, _ client: Client) async -> [Line] {
        let history = try? await client.unverifiedList(
            Routes.history, guardian, query: [("kind", HistoryKind.keys.rawValue)], limit: 100
        ).unmarked(.advice)
        var wards: Set<String> = []
        for event in (history ?? []).flatMap(\.events) {
            if case .authorityPlanned(let ward, _, _) = event { wards.insert(ward.text) }
            if case .recoveryVoted(let ward, _) = event { wards.insert(ward.text) }
        }
        var lines: [Line] = []
        for ward in wards.subtracting([guardian]).sorted() {
            guard let account = try? await client.get(Routes.account, ward),
                account.change != nil || account.recovery != nil
            else { continue }
            let name = names.argument(ward)
            lines.append(.warning("\(name), which may have a pending key change:", label: "GUARDS"))
            lines.append(.more(NextCommand.text(["account", "show", name])).hint)
        }
        return lines.isEmpty ? [] : lines + [.gap]
    }
}

extension AccountJSON {
    /// Whether something takes effect unless the signers stop it.
    var isChanging: Bool {
        change != nil || recovery?.authority != nil && recovery?.stopped == false
    }

}
