import API
import Chain
import Cryptography
import Ledger
import Metering
import StateQueries
import StateTree
import Texts

// What a signer should know of a transaction that the ledger would take. The node says it, so that
// every wallet does.
/// What a user should know before signing a transaction.
struct Warnings: NodeReader {
    /// Bounds the work for one transaction, because each proposal is compared with many others.
    private static let proposalsMax = 4

    let sources: RouteSources

    /// Nil where there is nothing.
    func warnings(about transaction: Transaction, _ answer: SimulationAnswer) async -> [String]? {
        let state = await node.state()
        let ofActions = await warnings(
            about: transaction.actions,
            motions: ReviewedMotion.all(in: transaction.actions, over: state),
            proposals: answer.simulation?.proposals ?? [])
        let all =
            changes(passedOverBy: transaction, await queries.dates(), over: state)
            + committees(frozenBy: transaction, over: state) + ofActions
        return all.isEmpty ? nil : all
    }

    /// A motion's actions get the same warnings as a transaction's own.
    func warnings(about own: [Action], motions: [ReviewedMotion], proposals: [ProposalView]) async
        -> [String]
    {
        let (head, state) = (await node.status(), await node.state())
        let actions = own + motions.flatMap(\.content.actions)
        let paid = recipients(in: actions)
        var ofProposals: [String] = []
        for proposal in proposals.prefix(Self.proposalsMax) {
            ofProposals += await warnings(about: proposal)
        }
        let frozen = frozenCommittees(among: paid, over: state).filter { !ofProposals.contains($0) }
        return [
            motions.flatMap {
                related(to: $0, after: head, over: state) + documents(in: $0.content)
            },
            ofProposals, unanimousCommittees(in: actions), contracts(among: paid, over: state),
            frozen, streams(among: paid, over: state),
            accountsWithoutFees(in: actions, over: state),
            electedRepresentatives(in: actions, over: state),
            rankedConditions(in: actions, over: state), longDiscussions(in: actions, over: state),
            await earlyVote(among: proposals, over: state),
        ].flatMap(\.self)
    }

    /// For its proposer and its voters.
    func warnings(about proposal: ProposalView) async -> [String] {
        guard let decisions = proposal.content?.decisions, !proposal.proposal.status.isFinal else {
            return []
        }
        let (head, state) = (await node.status(), await node.state())
        let paid = Set(GovernanceQueries.beneficiaries(of: decisions)).sorted()
        return related(to: proposal, at: head.timestamp, over: state)
            + frozenCommittees(among: paid, over: state)
            + immediateBudgets(in: decisions, over: state) + election(proposal, over: state)
            + oversight(proposal, at: head, over: state)
            + (await outflow(proposal, at: head, over: state))
    }

    private func outflow(_ view: ProposalView, at head: NodeStatus, over state: some StateReader)
        async -> [String]
    {
        guard !GovernanceQueries.outflows(of: view.content?.decisions ?? []).isEmpty else {
            return []
        }
        let others = GovernanceQueries.unfinished(over: state)
            .filter { $0.group == .treasury && $0.vote != nil }.prefix(Self.comparedMax)
            .compactMap { GovernanceQueries.proposal($0.id, over: state) }
        WorkMeter.charge(others.count, .request)
        let point = await queries.point(of: head)
        guard let forecast = SpendForecast(of: view, among: others, at: point, over: state) else {
            return []
        }
        let numbers = forecast.earlier.map(\.description).joined(separator: ", ")
        let cause =
            forecast.earlier.count == 1
            ? "If proposal \(numbers) executes" : "If proposals \(numbers) execute"
        guard let end = forecast.waitsUntil else {
            return ["\(cause) first, this spend will fail, for lack of funds or the outflow limit."]
        }
        let date = DeadlineDates(after: head).date(of: end).minuteText
        let subject = forecast.earlier.isEmpty ? "This spend" : "\(cause) first, this spend"
        return ["\(subject) must wait for the outflow limit until about \(date)."]
    }

    /// An owner who only pays and votes has to hear that somebody takes the account.
    private func changes(
        passedOverBy transaction: Transaction, _ dates: DeadlineDates, over state: some StateReader
    ) -> [String] {
        guard !transaction.actions.contains(.account(.stop)),
            let rights = Queries.rights(of: transaction.sender, over: state)
        else { return [] }
        let agreed = rights.agreed.flatMap { $0.isStopped ? nil : $0.at }
        return [("signers", rights.planned?.at), ("guardians", agreed)].compactMap { who, time in
            time.map {
                "This account's \(who) have scheduled a key change for "
                    + "\(TimeText.print(dates.date(of: $0))). If you did not request it, "
                    + "cancel it with `althing account stop` and contact your guardians."
            }
        }
    }

    /// One warning is enough, because the figures are the same for all proposals.
    private func earlyVote(among proposals: [ProposalView], over state: some StateReader) async
        -> [String]
    {
        guard !proposals.isEmpty else { return [] }
        let point = await queries.point(of: await node.status())
        for proposal in proposals {
            if let early = queries.earlyVote(on: proposal, at: point, over: state) {
                return [early.message]
            }
        }
        return []
    }

    private func rankedConditions(in actions: [Action], over state: some StateReader)
        -> [String]
    {
        actions.compactMap(\.proposalDraft).flatMap(\.conditions).compactMap {
            guard case .executed(let id) = $0,
                let content = GovernanceQueries.proposal(id, over: state)?.content,
                !content.options.isEmpty || content.decisions.approvalLabels != nil
            else { return nil }
            return "Proposal \(id) has several options. The condition holds whichever one executes."
        }
    }

    private func longDiscussions(in actions: [Action], over state: some StateReader)
        -> [String]
    {
        actions.compactMap {
            guard case .community(.propose(let submission, let discussion)) = $0,
                discussion > Queries.parameters(over: state).warmUp
            else { return nil }
            if submission.draft.decisions.election != nil {
                return "Nominations last longer than the stake warm-up, so people can stake "
                    + "after the election is announced and still vote in it."
            }
            return "The discussion is longer than the stake warm-up, so people can stake after "
                + "reading the draft and still vote on it."
        }
    }

    /// Funds in a stream cannot pay the fee of the transaction that uses them.
    private func accountsWithoutFees(in actions: [Action], over state: some StateReader)
        -> [String]
    {
        var users: Set<Address> = []
        let decisions = actions.compactMap(\.proposalDraft).flatMap(\.decisions)
        for case .community(let decision) in decisions {
            switch decision {
            case .budget(let manager, _, _, _), .grant(_, let manager, _, _): users.insert(manager)
            case .vesting(let plan): users.insert(plan.recipient)
            case .describe, .amendCharter, .approvalPoll, .fundingRound: break
            }
        }
        // A committee's members pay its fees.
        users = users.filter { CommitteeQueries.committee($0, over: state) == nil }
        return users.sorted().filter { Queries.balance(of: $0, over: state) == .zero }.map {
            "\($0.text(prefix: node.chain.addressPrefix)) has no tokens for fees. It will need "
                + "a small balance or a fee payer to use the stream."
        }
    }

    /// Whom the actions, or what they propose, would pay without a contract call.
    private func recipients(in actions: [Action]) -> [Address] {
        var paid: Set<Address> = []
        for case .transfer(let recipient, _, _) in actions { paid.insert(recipient) }
        for case .token(.mint(_, _, let recipient)) in actions {
            paid.insert(recipient)
        }
        for case .community(.payFromStream(_, let recipient, _, _)) in actions {
            paid.insert(recipient)
        }
        for draft in actions.compactMap(\.proposalDraft) {
            for case .mint(let mint) in draft.decisions { paid.insert(mint.recipient) }
            for case .stream(let stream) in draft.decisions { paid.insert(stream.recipient) }
            for case .spend(let spend) in draft.decisions {
                paid.formUnion(spend.payments.map(\.recipient))
            }
        }
        return paid.sorted()
    }

    /// A payee who returns an overpayment expects the manager to be able to spend it again.
    private func streams(among recipients: [Address], over state: some StateReader) -> [String] {
        let accounts = recipients.filter { address in
            let account: Account? = State(over: state).read(.account(address))
            return account?.authority == Authority.module(StreamID.moduleID)
        }
        guard !accounts.isEmpty else { return [] }
        let labels = LabelRoute(sources: sources)
        return accounts.compactMap { address -> String? in
            guard let id = labels.stream(of: address, over: state) else { return nil }
            let found: StreamRecord? = State(over: state).read(.streams(.stream(id)))
            // The ledger refuses a transfer to a stream that has ended.
            guard let record = found else { return nil }
            let subject = "\(node.chain.text(address).text) is the account of"
            guard let terms = record.management else {
                return "\(subject) stream \(id). Tokens sent to it do not change its schedule, and "
                    + "do not return to you."
            }
            let kind = terms.isGrant ? "grant" : "budget"
            return "\(subject) \(kind) \(id). This payment does not restore its allowance: the "
                + "manager cannot spend it, and it goes to the treasury when the \(kind) ends."
        }
    }

    private func contracts(among recipients: [Address], over state: some StateReader) -> [String] {
        recipients.filter { Queries.contract($0, over: state) != nil }.map {
            "\($0.text(prefix: node.chain.addressPrefix)) is a smart contract. Tokens sent to a "
                + "contract directly are usually lost: attach the payment to a call instead."
        }
    }
}
