import API
import AlthingClient
import Chain
import CommandSupport
import Cryptography
import Foundation
import Ledger
import Terminal
import Texts

/// Sends a proposal and says how it stands then.
struct Proposer {
    let options: ProposeCommand.Options
    let builder: TransactionBuilder
    private let attachments: Attachments
    /// The draft that `--revises` names.
    private var revised: ProposalJSON?

    init(_ options: ProposeCommand.Options) async throws {
        self.options = options
        attachments = try Attachments(reading: options.attach)
        try attachments.check()
        builder = try await TransactionBuilder(options.write, hasOtherID: true)
        if let id = options.revises {
            revised = try await builder.client.get(Routes.proposal, id).value
        }
    }

    /// - Parameters:
    ///   - title: unless the options name one.
    ///   - body: instead of the one that the options give.
    ///   - nominations: an election's nomination period, in milliseconds.
    func submit(
        _ decisions: [Decision], choices: [ProposalOption] = [],
        conditions: [ProposalCondition] = [], title: String,
        body: String? = nil, deposit: String? = nil, nominations: UInt64? = nil,
        effects: [String] = []
    ) async throws {
        let title = options.title ?? title
        try TitleText.check(title)
        let warnings = try idleChanges(decisions)
        let body = try body ?? options.bodyText()
        guard body.utf8.count <= ProposalDraft.bodyBytesMax else {
            throw CommandError(
                "proposal.body",
                "the body is limited to \(ProposalDraft.bodyBytesMax) bytes, but has "
                    + "\(body.utf8.count)",
                hint: "keep a summary in the body, and --attach the rest", exit: .usage)
        }
        let deposit = try await self.deposit(for: decisions, choices, deposit)
        let book = try await builder.assets(
            in: options.onlyIf.filter { $0.hasPrefix("treasury") }.map(\.afterEqualSign))
        let view = ProposalView(chain: builder.chain, names: builder.names, book: book)
        let conditions = try conditions + options.onlyIf.map { try ConditionText.parse($0, book) }
        let draft = ProposalDraft(
            title: title, body: body, decisions: decisions, conditions: conditions, deposit: deposit
        )
        let documents = attachments.documents
        let submission = ProposalSubmission(draft, documents: documents, options: choices)
        builder.warn(warnings + removals(by: submission))
        let earliest = try await EarliestVote(
            builder.client, builder.chain,
            escrows: decisions.compactMap { decision in
                guard case .returnStake(let id) = decision else { return nil }
                return id
            })
        let paid = builder.chain.text(deposit) + (revised == nil ? "" : " more")
        var lines = ProposalView.excerpt(of: body) + effects.map { .field("if passed", $0) }
        lines += documents.map { .field("document", "\(printable($0.name)), \($0.length) bytes") }
        let results = try await builder.send(
            [action(for: submission, nominations: nominations)],
            summary: (revised.map { "revise draft \($0.id) to" } ?? "propose")
                + " “\(printable(title))”",
            effects: lines,
            details: { simulation in
                guard let proposal = simulation.proposals.first else {
                    return [.field("deposit", paid)]
                }
                return try await view.knowing(proposal, builder.client, isSubmitted: false)
                    .review(
                        proposal, deposit: paid, earliest, decisions: decisions,
                        isDryRun: options.write.dryRun)
            })
        for result in results {
            try await report(result, view, earliest)
        }
        if results.isEmpty, !documents.isEmpty, !options.write.dryRun {
            let step =
                options.write.committee == nil ? "transaction is final" : "motion is executed"
            Console.note(
                "once the \(step), upload the documents: "
                    + "\(attachments.command("NUMBER"))")
        }
    }

    /// The storage deposit that the treasury needs for an action whose limit is zero. Nodes do not
    /// simulate the treasury as a sender, but a proposal's dry run says what is missing.
    func storageDeposit(for action: ContractAction) async throws -> Amount {
        let decisions = [Decision.contract(action)]
        let draft = ProposalDraft(
            title: "Estimate", body: "", decisions: decisions,
            deposit: try await requiredDeposit(for: decisions, []))
        var planner = builder.planner
        planner.expectedFailure = "contract.deposit"
        for sender in try builder.senders.map({ try builder.account(of: $0) }) {
            // The submission reports any other failure.
            guard
                let plan = try? await planner.plan(
                    { _, _ in [.submitProposal(draft)] }, of: sender, named: "")
            else { continue }
            let facts: [String: FactJSON]? = plan.outcome.value.facts
            return Amount(facts?["needed"].flatMap { UInt64($0.value) } ?? 0)
        }
        return .zero
    }

    /// What is asked for and is so already, for people.
    ///
    /// - Throws: if nothing else is asked for: a vote about nothing costs everybody time.
    private func idleChanges(_ decisions: [Decision]) throws -> [String] {
        let chain = builder.chain
        let same = chain.unchanged(by: decisions)
        let facts = same.map { "\($0.name) is already \(chain.text(chain.parameters[$0], of: $0))" }
        guard let first = same.first, same.count == decisions.count else {
            return facts.map { $0 + ": this change has no effect" }
        }
        throw CommandError(
            "gov.nothing_changes", facts.joined(separator: ", ") + ": the proposal changes nothing",
            hint: "`\(NextCommand.text(["gov", "params", first.name]))` shows the allowed range",
            exit: .refused)
    }

    /// Proposals that need no version 3 feature keep the older actions, which every chain accepts.
    private func action(for submission: ProposalSubmission, nominations: UInt64?) throws -> Action {
        if let revised { return .community(.revise(revised.id, submission)) }
        let discussion = try options.discuss.map {
            try DurationHint.parse($0, "--discuss", code: "gov.discussion_length")
        }
        if submission.draft.decisions.election != nil {
            let period = discussion ?? nominations ?? ProposeCommand.Elect.defaultNominations
            return .community(.propose(submission, discussion: period))
        }
        guard discussion != 0 else {
            throw CommandError(
                "gov.discussion_length", "--discuss must be longer than 0",
                hint: "omit it to skip the discussion", exit: .usage)
        }
        return .propose(submission, discussion: discussion)
    }

    /// A revision replaces everything, so a forgotten flag removes that part of the draft.
    private func removals(by new: ProposalSubmission) -> [String] {
        guard let old = revised else { return [] }
        let parts = [
            ("body", old.body?.isEmpty == false && new.draft.body.isEmpty),
            ("options", old.options != nil && new.options.isEmpty),
            ("attachments", old.documents != nil && new.documents.isEmpty),
            ("conditions", !old.conditions.isEmpty && new.draft.conditions.isEmpty),
        ]
        let isRetitled = options.title == nil && old.title != new.draft.title
        return parts.filter(\.1).map { "this revision removes the draft's \($0.0)" }
            + (isRetitled ? ["this revision replaces the title `\(printable(old.title))`"] : [])
    }

    /// A revision keeps a fully funded draft fully funded, and any other at a fifth or more.
    ///
    /// - Parameter given: the one that a file names.
    private func deposit(for decisions: [Decision], _ choices: [ProposalOption], _ given: String?)
        async throws -> Amount
    {
        if let text = options.deposit { return try builder.chain.amount(text, "--deposit") }
        let held = revised?.deposit.sum.value ?? 0
        if let given { return try builder.chain.amount(given, "the deposit").lowered(by: held) }
        let required = try await requiredDeposit(for: decisions, choices)
        let fifth = Amount(multiplyDividingUp(required.value, 1, by: 5) ?? 0)
        return (revised?.deposit.missing ?? .zero > .zero ? fifth : required).lowered(by: held)
    }

    private func requiredDeposit(for decisions: [Decision], _ choices: [ProposalOption])
        async throws -> Amount
    {
        let treasury = try await builder.client.get(Routes.treasury)
        let balances = Dictionary(treasury.balances.map { ($0.asset, $0.amount) }) { $1 }
        var roles: [Address: [Track]] = [:]
        for case .committee(let decision) in decisions {
            roles[decision.committee] = try await tracks(of: decision)
        }
        let plain = RequiredDeposit.of(
            decisions, options: choices, parameters: builder.chain.parameters,
            treasury: balances[.native] ?? .zero, others: balances, roles: roles)
        guard !attachments.files.isEmpty else { return plain }
        let more = DocumentQueries.deposit(
            forBytes: attachments.documents.bytes, base: builder.chain.parameters.depositBase,
            kept: try await builder.client.get(Routes.documentBytes).bytes.value)
        return plain.adding(more) ?? Amount(.max)
    }

    /// The tracks, besides *people*, that a membership vote takes.
    private func tracks(of decision: CommitteeDecision) async throws -> [Track] {
        let (client, chain) = (builder.client, builder.chain)
        let address = chain.text(decision.committee)
        guard let sitting = try await client.find(Routes.committee, address) else {
            guard chain.revision.adoptsEarlierStreams else { return [] }
            let streams = try await client.list(
                Routes.streams, query: [("recipient", address)], limit: 1)
            return streams.isEmpty ? [] : [.constitution]
        }
        let recorded = sitting.tracks.compactMap(\.value)
        guard chain.revision.protectsCommitteeSeats, !chain.revision.overseesCommittees,
            case .elect(let plan) = decision,
            try await sitting.structure(chain).isRestructured(by: plan, at: chain.now(client))
        else { return recorded }
        return recorded + [.constitution]
    }

    /// Nodes take no document before their final state names it.
    private func sendDocuments(of id: ProposalID) async throws {
        guard !attachments.files.isEmpty else { return }
        let patience = Duration.milliseconds(
            Int64(clamping: try options.write.timeoutMilliseconds()))
        do {
            try await attachments.send(
                of: id.value, to: builder.client, patience: patience, options.write.client.output)
        } catch let error as CommandError where error.code != "document.not_spread" {
            throw CommandError(
                error.code,
                "proposal \(id) was submitted, but its documents were not uploaded: "
                    + "\(error.message)",
                hint: "do not submit it again; resume the upload with "
                    + "`\(attachments.command("\(id)"))`",
                exit: error.exit)
        }
    }

    /// Finds the proposal's number in the events of the transaction and shows its state.
    private func report(
        _ result: TransactionJSON, _ view: ProposalView, _ earliest: EarliestVote
    ) async throws {
        let client = builder.client
        let ids = result.events.compactMap { event -> ProposalID? in
            if case .revisionPublished(let id, _, _) = event { return id }
            guard case .proposalSubmitted(let id, _) = event else { return nil }
            return id
        }
        guard let id = ids.first, let height = result.height else { return }
        var proposal = try await client.get(Routes.proposal, id).value
        // With its deposit complete it opens in the next block, if a place of its track is free.
        for _ in 0..<50 {
            guard proposal.status == .deposit, proposal.deposit.missing == .zero,
                earliest.opening(of: proposal) == nil
            else { break }
            let isFollowed = try await client.unverified(Routes.status).marked.height > height
            proposal = try await client.get(Routes.proposal, id).value
            guard !isFollowed else { break }
            try await Task.sleep(for: .milliseconds(100))
        }
        if options.write.client.quiet {
            Console.write("\(id)")
            return try await sendDocuments(of: id)
        }
        options.write.note([.sentence("proposal \(id): \(view.line(proposal))")])
        try await sendDocuments(of: id)
        let accounts = try await options.write.client.selectedAccounts(
            nil, sender: options.write.from(), client, builder.chain)
        let weights = try await OwnWeights(
            proposal, accounts, client, builder.chain, home: options.write.client.home)
        options.write.note(
            NextText(view: view, voters: weights.voters, earliest: earliest).lines(proposal))
    }
}

/// What a proposal needs to open at once: only a proposal for the flag's value, since the chain
/// decides.
enum RequiredDeposit {
    /// - Parameters:
    ///   - treasury: what it has of the native asset.
    ///   - others: what it has of other assets.
    ///   - roles: the recorded tracks of the committees that the proposal seats.
    static func of(
        _ decisions: [Decision], options: [ProposalOption] = [], parameters: Parameters,
        treasury: Amount,
        others: [AssetID: Amount] = [:], roles: [Address: [Track]] = [:]
    ) -> Amount {
        do {
            return try GovernanceQueries.classify(
                decisions, options: options, parameters: parameters, roles: { roles[$0] ?? [] },
                treasury: { $0 == .native ? treasury : others[$0] ?? .zero }
            ).requiredDeposit
        } catch {
            // The chain refuses it and says why.
            return parameters.depositBase
        }
    }
}
