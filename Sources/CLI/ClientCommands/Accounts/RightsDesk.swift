import API
import Chain
import CommandSupport
import Cryptography
import KeyTool
import Terminal

/// What the commands share that change who may act for the account of `--from`.
struct RightsDesk {
    let builder: TransactionBuilder
    let address: Address
    let account: AccountJSON

    var chain: ChainInfo { builder.chain }

    /// - Parameter isUrgent: whether it goes before what waits in the pools, which a thief with the
    ///   key may have filled.
    init(
        _ options: WriteOptions, isUrgent: Bool = false, hasOtherID: Bool = false,
        needsFreshBlock: Bool = true
    ) async throws {
        try options.refuseCommittee()
        builder = try await TransactionBuilder(
            options, hasOtherID: hasOtherID, isUrgent: isUrgent, needsFreshBlock: needsFreshBlock)
        address = try builder.account(of: try builder.onlySender(orElse: "account.one_sender"))
        account = try await builder.client.get(Routes.account, builder.chain.text(address)).value
        if chain.revision.checksPreconditions {
            builder.planner.rightsVersion = account.rightsVersion?.value ?? 0
        }
    }

    func guardians() throws -> Guardians? { try account.guardians.map(chain.guardians) }

    func signers() throws -> SignerSet {
        if let signers = account.authority.signers { return signers }
        let first = try builder.keystore.readableEntries().first { $0.address == address }
        guard let first else {
            throw CommandError(
                "keys.not_found",
                "the account's public key is neither on chain nor in this keystore",
                hint: "run this command with the --home that holds the key", exit: .notFound)
        }
        return SignerSet(first.accountKey)
    }

    /// `stop` goes first: else what a thief has planned could take effect before this does.
    func change(to custody: Custody) async throws {
        for key in await returning(in: custody.signers) {
            Console.note(
                "warning: \(builder.names.short(key)) was a signer of this account before. "
                    + "Unsubmitted transactions that it signed become valid again until they "
                    + "expire.")
        }
        try confirmLockout(custody)
        try await builder.send(rights: [.stop, .setAuthority(custody)])
        let gone = ((try? signers())?.keys ?? []).filter {
            !custody.signers.contains($0.key)
        }
        guard !gone.isEmpty, builder.options.sends else { return }
        let former = FormerKeys(
            of: address, now: custody.signers, builder.client, chain, builder.names)
        Console.note(await former.lines(replacing: gone.map(\.key)))
    }

    /// A device has no recovery phrase, and the ledger cannot tell that a key is in one.
    func confirmLockout(_ custody: Custody) throws {
        let keys = custody.signers.keys.map(\.key)
        let essential = try builder.keystore.readableEntries().first { entry in
            entry.agent != nil
                && !custody.signers.isReached(by: keys.filter { $0 != entry.accountKey })
        }
        guard let essential, custody.guardians == nil else { return }
        Console.note(
            "warning: losing the device of \(essential.name) would lock the account forever")
        guard
            builder.options.yes || builder.options.dryRun
                || Console.isInputTerminal && Console.confirm("Continue?")
        else {
            throw CommandError(
                "confirm.required", "nothing was sent",
                hint: "add a backup key or guardians, or confirm with --yes", exit: .refused)
        }
    }

    /// A thief can leave a change waiting behind a gap, which the owner's own `stop` fills.
    func checkIsStopped() async throws {
        guard builder.options.sends, builder.options.wait == .final else { return }
        for _ in 0..<40 {
            let now = try await builder.client.unverified(Routes.account, chain.text(address))
                .unmarked(.advice)
                .value
            guard !now.isChanging else {
                throw CommandError(
                    "account.change_returned",
                    "the key change was cancelled, but another is already pending: your key is "
                        + "compromised",
                    hint: "cancel it again, and ask your guardians to vote for a new key")
            }
            if now.pendingSequence == now.sequence { return }
            try await Task.sleep(for: .milliseconds(250))
        }
        Console.note(
            "warning: the account has more pending transactions; check it again in a minute")
    }

    /// Keys that signed for the account once, as far as the node's history reaches, and do not now.
    private func returning(in signers: SignerSet) async -> [AccountKey] {
        guard let present = account.authority.signers else { return [] }
        let (client, own) = (builder.client, chain.text(address))
        let history = try? await client.unverifiedList(
            Routes.history, own, query: [("kind", HistoryKind.keys.rawValue)], limit: 300
        ).unmarked(.advice)
        var earlier: [AccountKey] = []
        for entry in history ?? [] where entry.sender?.text == own && entry.code == "ok" {
            guard entry.actions.contains("setAuthority"), let hash = entry.tx,
                let found = try? await client.unverified(Routes.transaction, hash).unmarked(.advice)
            else { continue }
            for json in found.actions {
                if case .account(.setAuthority(let old))? = try? Action(json, chain.description) {
                    earlier += old.signers.keys.map(\.key)
                }
            }
        }
        return signers.keys.map(\.key).filter {
            !present.contains($0) && ($0.isFirst(of: address) || earlier.contains($0))
        }
    }
}

extension TransactionBuilder {
    /// Sends what changes rights, and tells when it counts. A `stop` before a change is told only
    /// where it stops something.
    @discardableResult
    func send(rights actions: [AccountAction]) async throws -> [EventJSON] {
        let all = actions.map(Action.account)
        let book = try await AssetBook(chain)
            .adding(in: all.map { ActionJSON($0, chain.description) }, client)
        let told = actions.count > 1 ? actions.filter { $0 != .stop } : actions
        let lines = told.flatMap(RightsText(chain: chain, names: names, book: book).lines)
        let results = try await send(
            all, summary: lines.first?.value ?? "", effects: Array(lines.dropFirst()),
            details: { Self.effects(of: $0.events) })
        return results.flatMap(\.events)
    }

    static func effects(of events: [EventJSON]) -> [Line] {
        let isAgreed = events.contains { if case .recoveryAgreed = $0 { true } else { false } }
        var lines: [Line] = []
        for event in events {
            if case .authorityChanged = event {
                lines.append(.field("effective", "immediately"))
            } else if case .authorityPlanned(_, _, let time) = event {
                lines.append(.field("effective", "\(WhenText.print(at: time)), unless cancelled"))
            } else if case .changeStopped = event {
                lines.append(.field("cancels", "the pending key change"))
            } else if case .recoveryAgreed(_, _, let time) = event {
                lines.append(.field("approved", "effective \(WhenText.print(at: time))"))
                lines.append(
                    .more("or immediately, if the current keys request the same change"))
            } else if case .recoveryVoted = event, !isAgreed {
                lines.append(.field("effective", "once enough guardians vote for the same keys"))
            }
        }
        return lines
    }
}

extension ChainInfo {
    func guardians(_ json: GuardiansJSON) throws -> Guardians {
        Guardians(
            accounts: try json.accounts.map(address), needed: json.needed, delay: json.delayMs.value
        )
    }
}
