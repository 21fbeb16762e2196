import Chain
import Codec
import Cryptography
import StateTree

/// The content of a new proposal or revision that has passed every check.
struct CheckedSubmission {
    let content: ProposalContent
    let documents: ProposalDocuments?
    let kind: ProposalClass
    private let terms: SeatingTerms?
    private let dryRuns: [DryRun]

    /// Checks the form of every decision, that they share a topic, that they would be valid and
    /// payable today, and a dry run of each alternative. Writes nothing.
    ///
    /// - Parameter deposited: what a draft holds before this revision.
    init(
        _ submission: ProposalSubmission, as id: ProposalID, isDraft: Bool,
        deposited: Amount = .zero, _ context: ActionContext, in state: inout State
    ) throws(Rejection) {
        let (draft, options) = (submission.draft, submission.options)
        let parameters = context.rules.parameters
        documents =
            submission.documents.isEmpty
            ? nil : try Documents.priced(submission.documents, parameters, in: state)
        try Self.checkForm(of: submission, isDraft: isDraft)
        try Suspensions.checkForm(of: submission, isDraft: isDraft)
        terms = Tenures.terms(for: draft.decisions, at: context.block, in: state)
        kind = try Tracks.classify(
            draft.decisions, options: options, terms, parameters: parameters, in: state
        ).adding(deposit: documents?.deposit ?? .zero)
        var decisions: [Decision] = []
        for own in options.split(draft.decisions) {
            decisions += try Decisions.prepared(own, draft.conditions, at: context.block, in: state)
        }

        let opensAtOnce = Suspensions.opensAtOnce(decisions, context.block.revision)
        let minimum = (opensAtOnce ? kind.requiredDeposit : kind.minimumDeposit)
            .lowered(by: deposited.value)
        guard draft.deposit >= minimum else {
            throw .governance(.depositTooLow(deposit: draft.deposit, minimum: minimum))
        }
        // From revision two on a proposal may outbid others from its first day.
        guard context.block.revision >= .two || draft.deposit <= kind.requiredDeposit else {
            throw .governance(
                .depositTooHigh(deposit: draft.deposit, missing: kind.requiredDeposit))
        }

        content = ProposalContent(
            id: id, proposer: context.sender, title: draft.title, body: draft.body,
            decisions: decisions, conditions: draft.conditions
        ).with(options)
        // Guards make a content longer than the transaction that brought it.
        let size = content.encoded().count
        guard size <= Limits.stateValueBytesMax else {
            throw .oversized(bytes: UInt64(size), limit: UInt64(Limits.stateValueBytesMax))
        }
        var reports: [DryRun] = []
        let tracks = Tracks.spendTracks(of: content, in: state)
        if let round = decisions.fundingRound, let track = kind.spendTrack {
            try OutflowLimits(track: track, block: context.block)
                .checkFitsAlone(round.budget, of: round.asset, in: state)
        }
        for (alternative, track) in content.trials(on: tracks) {
            let run = DryRuns.run(alternative, spendTrack: track, at: context.block, in: &state)
            if let failure = run.failure { throw failure }
            reports.append(run.report)
        }
        dryRuns = reports
    }

    private static func checkForm(of submission: ProposalSubmission, isDraft: Bool)
        throws(Rejection)
    {
        let (draft, options) = (submission.draft, submission.options)
        guard !draft.title.isEmpty else { throw .governance(.titleEmpty) }
        // Unicode scalars: what counts as one visible character changes with the library's tables.
        let characters = draft.title.unicodeScalars.count
        guard characters <= Governance.titleCharactersMax else {
            throw .governance(.titleTooLong(characters: UInt64(characters)))
        }
        do {
            if !options.isEmpty { try options.check(actionCount: draft.decisions.count) }
        } catch {
            throw .community(error)
        }
        for decision in draft.decisions where draft.decisions.count > 1 || !options.isEmpty {
            if decision == .community(.amendCharter) { throw .decision(.charterNotAlone) }
            if [decision].approvalLabels != nil { throw .community(.approvalNotAlone) }
        }
        // These hold other proposals or escrows, which only settled content may do.
        for decision in draft.decisions where isDraft || !options.isEmpty {
            if case .returnStake = decision { throw .community(.urgentAction) }
            if try decision.rules.need().track == .fast { throw .community(.urgentAction) }
        }
    }

    var contentHash: Digest { content.hash(with: documents?.documents ?? []) }

    func store(in state: inout State) {
        state.write(.proposalContent(content.id), content)
        if let documents { Documents.store(documents, of: content.id, in: &state) }
        if let terms { state.write(.committees(.seatingTerms(content.id)), terms) }
        for decision in content.decisions { decision.rules.note(content.id, in: &state) }
        DryRuns.store(dryRuns, of: content, in: &state)
        Slates.record(of: content, in: &state)
    }
}

extension Governance {
    /// Stores a proposal and takes its first deposit.
    ///
    /// - Parameter discussion: the length of the draft phase in milliseconds; 0 for none.
    static func submit(
        _ submission: ProposalSubmission, discussion: UInt64 = 0, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        let id = (state.read(.lastProposal) ?? ProposalID(0)).advanced(by: 1)
        let (isDraft, block) = (discussion > 0, context.block)
        let isElection = submission.draft.decisions.election != nil
        if isElection {
            try Elections.checkForm(
                of: submission, nominationPeriod: discussion, context.rules.parameters)
        }
        let phase =
            isDraft
            ? try Debate.draftPhase(lasting: discussion, context)
            : .collecting(until: block.now.advanced(by: context.rules.parameters.depositPeriod))
        let checked = try CheckedSubmission(
            submission, as: id, isDraft: isDraft, context, in: &state)
        var proposal = Proposal(
            id: id, proposer: context.sender, contentHash: checked.contentHash,
            group: checked.kind.group, track: checked.kind.track,
            deposit: ProposalDeposit(
                required: checked.kind.requiredDeposit, sum: .zero, escrowed: .zero, depositors: 0),
            phase: phase)
        proposal.isElection = isElection
        state.write(.lastProposal, id)
        state.emit(.governance(.submitted(id, proposer: context.sender)))
        checked.store(in: &state)
        if isDraft { Debate.publish(checked, of: &proposal, at: block, in: &state) }
        let notice = isDraft ? nil : waitNotice(for: id, checked.kind, at: block, in: state)
        move(&proposal, to: phase, notice, at: block, in: &state)
        try takeDeposit(submission.draft.deposit, of: context.sender, for: &proposal, in: &state)
        lineUpIfMet(&proposal, at: block)
        if Suspensions.opensAtOnce(checked.content.decisions, block.revision) {
            try state.work(GasSchedule.seating)
            try open(&proposal, at: block, rules: context.rules, in: &state)
        }
        store(proposal, replacing: nil, in: &state)
    }

    /// Removes everything that `CheckedSubmission.store` and later dry runs wrote.
    static func removeContent(of id: ProposalID, in state: inout State) {
        let content = content(of: id, in: state)
        state.remove(.proposalContent(id))
        state.remove(.proposals(.dryRun(id)))
        state.removeIfPresent(.committees(.seatingTerms(id)))
        // An archived election's winners depend on the version under which it opened.
        if content.decisions.election == nil { state.removeIfPresent(.committees(.role(id))) }
        Documents.remove(of: id, in: &state)
        guard content.optionDryRunCount > 0 else { return }
        for key in DryRuns.keys(of: content) { state.remove(key) }
        Slates.remove(of: content, in: &state)
    }
}
