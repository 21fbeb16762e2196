import Chain
import Cryptography
import Ledger

/// What the actions on streams, invitations and profiles cost, which sets their gas.
enum CommunityFigures {
    private static let count = 200
    private static let amount = Amount(2_000_000)

    /// Each account does each action once, all in one block.
    static func measure(into report: inout Report) {
        var chain = LedgerChain(accounts: count)
        let validator = chain.genesis.validators[0].operatorAddress
        let key = chain.genesis.validators[0].networkKey
        let people = chain.accounts.addresses
        let invite = CommunityAction.createInvitation(
            key: key, amount: amount, lifetime: Milliseconds.day)
        addStreams(to: &chain)
        let steps: [(Int) -> CommunityAction] = [
            {
                .payFromStream(
                    stream($0), to: people[($0 + 1) % count], AssetBalance(amount: amount),
                    paidBefore: nil)
            },
            { .closeStream(stream($0)) },
            { .delegateFromStream(stream(count + $0), validator: validator, amount: amount) },
            { _ in invite }, { .cancelInvitation(InvitationID(UInt64($0 + 1))) },
            { _ in invite }, { .acceptInvitation(InvitationID(UInt64(count + $0 + 1))) },
            { _ in .setProfile(PublicProfile(name: "Docs team", link: "https://example.org")) },
        ]
        var reported: Set<String> = []
        for step in steps {
            let block = (0..<count).map {
                transaction(step($0), from: $0, invitationKey: key, chain)
            }
            let runs = (0..<9).map { _ in chain.execute(block) }.sorted { $0.time < $1.time }
            chain.append(block)
            guard reported.insert(step(0).name).inserted else { continue }
            report.add(
                step(0).name, thousandths: runs[4].time / Int64(count), digits: 1, "µs",
                "per transaction, with fee and tree, without signatures; "
                    + "\(runs[4].execution.receipts[0].gasUsed) gas")
        }
    }

    private static func stream(_ index: Int) -> StreamID { StreamID(UInt64(index + 1)) }

    private static func transaction(
        _ action: CommunityAction, from account: Int, invitationKey: PublicKey, _ chain: LedgerChain
    ) -> SignedTransaction {
        let signed = chain.transaction([.community(action)], from: account)
        guard case .acceptInvitation(let id) = action else { return signed }
        var transaction = signed.transaction
        transaction.feePayer = id.account
        let blank = Signature([UInt8](repeating: 0, count: 64))
        return SignedTransaction(
            transaction: transaction,
            signatures: signed.signatures + [
                TransactionSignature(key: invitationKey, signature: blank)
            ])
    }

    /// Writes a budget and a half-vested stream for each account, instead of holding 400 votes.
    private static func addStreams(to chain: inout LedgerChain) {
        let (people, start) = (chain.accounts.addresses, chain.time.lowered(by: Milliseconds.day))
        chain.write { state in
            for (index, owner) in (people + people).enumerated() {
                let plan = VestingPlan(
                    recipient: owner, amount: Amount(10_000_000), over: 2 * Milliseconds.day)
                var record = StreamRecord(
                    plan: plan.stream.executed(at: start), proposal: ProposalID(0),
                    createdAt: start,
                    total: plan.amount)
                let budget = StreamManagement(
                    manager: owner, expiry: Timestamp(.max), milestones: [])
                record.terms = index < count ? .managed(budget) : .vesting(advanced: .zero)
                let id = stream(index)
                state.write(.streams(.stream(id)), record)
                state.write(.streams(.streamOfRecipient(owner, id)), id)
                if index < count { state.write(.community(.streamExpiry(budget.expiry, id)), id) }
                state.write(.balance(id.account, .native), plan.amount)
            }
        }
    }
}
