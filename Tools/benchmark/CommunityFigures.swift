import Chain
import Cryptography
import Ledger

/// What the community actions cost, which sets their gas.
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
            let cost = run(step, on: &chain)
            let name = step(0).actionType.rawValue
            if reported.insert(name).inserted { add(name, cost, to: &report) }
        }
        measureDebate(on: &chain, into: &report)
        measureRound(on: &chain, into: &report)
    }

    /// `ColdBlockFigures` times the ballots.
    private static func measureRound(on chain: inout LedgerChain, into report: inout Report) {
        let bids = chain.accounts.addresses.prefix(ApprovalTally.optionsMax).enumerated().map {
            Bid("bid \($0)", recipient: $1, amount: Amount(1_000), over: Milliseconds.day)
        }
        let round = FundingRound(asset: .native, budget: Amount(32_000), bids: bids)
        let draft = ProposalDraft(
            title: "t", body: "", decisions: [.community(.fundingRound(round))],
            deposit: Amount(10_000_000))
        let proposal = CommunityAction.propose(ProposalSubmission(draft), discussion: 0)
        let submissions = (0..<8).map {
            chain.transaction([.community(proposal)], from: $0, gas: 7_000_000)
        }
        let (time, gas) = chain.cost(of: submissions, times: 9)
        add("propose 32 streamed bids", (time / 8, UInt64(gas / 8)), to: &report)
    }

    /// Proposal 1 is a vote on 8 options, and each account then revises a draft of its own.
    private static func measureDebate(on chain: inout LedgerChain, into report: inout Report) {
        let draft = ProposalDraft(title: "t", body: "", decisions: [], deposit: Amount(10_000_000))
        let choice = ProposalSubmission(draft, options: (1...8).map { ProposalOption("\($0)") })
        chain.append([chain.transaction([.community(.propose(choice, discussion: 0))], from: 0)])
        chain.append()
        let (id, hash) = (ProposalID(1), chain.proposal(ProposalID(1)).contentHash)
        let cast = RankingCast(proposal: id, contentHash: hash, ranking: Ranking(Array(1...9)))
        let post = CommentPost(
            proposal: id, contentHash: hash, text: String(repeating: "x", count: 200))
        let steps: [(String, (Int) -> CommunityAction)] = [
            ("castRanking, 8 options", { _ in .castRanking(cast) }),
            ("comment, 200 bytes", { _ in .comment(post) }),
            (
                "propose a draft",
                { _ in .propose(ProposalSubmission(draft), discussion: Milliseconds.day) }
            ),
            ("reviseProposal", { .revise(ProposalID(UInt64($0 + 2)), ProposalSubmission(draft)) }),
            ("propose 8 options", { _ in .propose(choice, discussion: 0) }),
        ]
        for (name, step) in steps { add(name, run(step, on: &chain), to: &report) }
    }

    private typealias Cost = (nanoseconds: Int64, gas: UInt64)

    private static func run(_ step: (Int) -> CommunityAction, on chain: inout LedgerChain) -> Cost {
        let key = chain.genesis.validators[0].networkKey
        let block = (0..<count).map { transaction(step($0), from: $0, invitationKey: key, chain) }
        let median = (0..<9).map { _ in chain.execute(block) }.sorted { $0.time < $1.time }[4]
        chain.append(block)
        return (median.time / Int64(count), median.execution.receipts[0].gasUsed)
    }

    private static func add(_ name: String, _ cost: Cost, to report: inout Report) {
        report.add(
            name, thousandths: cost.nanoseconds, digits: 1, "µs",
            "per transaction, with fee and tree, without signatures; \(cost.gas) gas")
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
