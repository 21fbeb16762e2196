import Chain
import Codec
import Cryptography
import StateTree

/// A proposal as it is shown, with everything that can be said about it at one height.
public struct ProposalView: Hashable, Sendable {
    public let proposal: Proposal
    /// Nil for a receipt.
    public let content: ProposalContent?
    /// What of the proposer's own deposit is still there.
    public let ownDeposit: Amount
    /// The rules of its vote: frozen since the opening; before it, those of now.
    public let row: TrackRow
    /// The latest; of an executed proposal, what the execution did.
    public let dryRun: DryRun?
    /// None are left of a receipt, or of a proposal that ended without a vote.
    public var documents: [Document] = []
    /// Whether the proposal is queued and a petition may reopen its vote.
    public var isReopenable = false
    /// One for each ranked option or bid. Such a proposal has no `dryRun` until it executes.
    public var optionDryRuns: [DryRun] = []
    public var slates: [SlateView] = []
    /// Nil unless the state has only a receipt, whether or not the view was restored from it.
    public var archive: ArchiveStatus?
    /// Nil unless the proposal is an election. A receipt keeps the list.
    public var candidates: CandidateList?
    /// Nil for a receipt, and unless the proposal is an election under the rules of version 5.
    public var isRestructuring: Bool?
    /// Nil until the vote opens. Of the receipts, only an election's has it.
    public var role: OversightRole?
    /// Whether this is an election whose present winners need a ratification without a petition.
    public var requiresRatification = false
    /// Whether this is a suspension that holds motions.
    public var isHolding = false

    /// A yes/no proposal has only option 0.
    public func dryRun(of option: Int) -> DryRun? {
        let isBid = content?.decisions.fundingRound != nil
        if let dryRun, !isBid, option == Int(proposal.winner ?? 0) { return dryRun }
        return optionDryRuns.indices.contains(option) ? optionDryRuns[option] : nil
    }

    public var tally: BallotAmounts { proposal.vote?.tally ?? proposal.outcome?.tally ?? .zero }

    /// Of all accounts at the snapshot; 0 before the opening.
    public var totalPower: UInt64 {
        proposal.vote?.totalPower ?? proposal.outcome?.totalPower ?? 0
    }
}

public struct BallotView: Hashable, Sendable {
    public let voter: Address
    public let ballot: Ballot

    public init(voter: Address, ballot: Ballot) {
        (self.voter, self.ballot) = (voter, ballot)
    }
}

public struct DepositView: Hashable, Sendable {
    public let account: Address
    public let amount: Amount
}

/// Reads of governance for the API and the command line.
public enum GovernanceQueries {
    /// Entries of one answer.
    public static let limitMax = 100

    public static func proposal(_ id: ProposalID, over reader: some StateReader) -> ProposalView? {
        view(of: id, in: State(over: reader))
    }

    /// The rules that a proposal of these decisions would fall under now: what a client needs to
    /// know before it submits one.
    ///
    /// - Throws: if no proposal may have these decisions.
    public static func classify(
        _ decisions: [Decision], over reader: some StateReader
    ) throws(Rejection) -> ProposalClass {
        let parameters = Rules(over: reader).parameters
        return try Tracks.classify(decisions, parameters: parameters, in: State(over: reader))
    }

    /// The same for a client that asked for the parameters and what the treasury has.
    public static func classify(
        _ decisions: [Decision], parameters: Parameters, treasury balance: (AssetID) -> Amount
    ) throws(Rejection) -> ProposalClass {
        try classify(decisions, options: [], parameters: parameters, treasury: balance)
    }

    /// The same for a proposal that may have options.
    public static func classify(
        _ decisions: [Decision], options: [ProposalOption], parameters: Parameters,
        treasury balance: (AssetID) -> Amount
    ) throws(Rejection) -> ProposalClass {
        try classify(
            decisions, options: options, parameters: parameters, roles: { _ in [] },
            treasury: balance)
    }

    /// The same for a proposal that may seat a committee.
    ///
    /// - Parameter roles: the `tracks` of an elected committee; empty if it does not exist.
    public static func classify(
        _ decisions: [Decision], options: [ProposalOption], parameters: Parameters,
        roles: (Address) -> [Track], treasury balance: (AssetID) -> Amount
    ) throws(Rejection) -> ProposalClass {
        try Tracks.classify(
            decisions, options: options, parameters: parameters, roles: roles, treasury: balance)
    }

    /// What leaves the treasury if these decisions execute. A stream counts in full.
    public static func outflows(of decisions: [Decision]) -> [TreasuryPayment] {
        Tracks.outflows(of: decisions)
    }

    /// The accounts that these decisions pay or give a role.
    public static func beneficiaries(of decisions: [Decision]) -> [Address] {
        decisions.flatMap(CommitteeRoles.beneficiaries)
    }

    /// The last id that was given; 0 before the first.
    public static func lastProposal(over reader: some StateReader) -> ProposalID {
        State(over: reader).read(.lastProposal) ?? ProposalID(0)
    }

    /// Newest first.
    ///
    /// - Parameters:
    ///   - status: only these; nil for all.
    ///   - before: the cursor: only ids below this one.
    ///   - limit: at most `limitMax`.
    public static func proposals(
        status: ProposalStatus? = nil, before: ProposalID? = nil, limit: Int,
        over reader: some StateReader
    ) -> [ProposalView] {
        let state = State(over: reader)
        let count = min(max(limit, 0), limitMax)
        let last: ProposalID = state.read(.lastProposal) ?? ProposalID(0)
        let first = min(before?.lowered(by: 1) ?? last, last)
        let ids: [ProposalID]
        if let status {
            let range = StateKeyRange(
                from: .proposalOfStatus(status, first), to: .proposalOfStatus(status, ProposalID(0))
            )
            ids = state.values(in: range, limit: count)
        } else {
            let lowest = first.lowered(by: UInt64(count)).value
            ids = stride(from: first.value, to: lowest, by: -1).map { ProposalID($0) }
        }
        return ids.compactMap { view(of: $0, in: state) }
    }

    /// The newest `limitMax` proposals of each status that is not final, without their content.
    public static func unfinished(over reader: some StateReader) -> [Proposal] {
        let state = State(over: reader)
        return [ProposalStatus.queued, .voting, .deposit, .draft].flatMap { status in
            let ids: [ProposalID] = state.values(in: .proposals(ofStatus: status), limit: limitMax)
            return ids.compactMap { Governance.find($0, in: state) }
        }
    }

    /// The ballots of a proposal, by the voter's address.
    ///
    /// - Parameter after: the cursor: only addresses above this one.
    public static func ballots(
        of id: ProposalID, after: Address? = nil, limit: Int, over reader: some StateReader
    ) -> [BallotView] {
        let all = StateKeyRange.ballots(of: id)
        let range = after.map { all.after(.ballot(id, $0)) } ?? all
        return reader.entries(from: range.lower, to: range.upper, limit: min(limit, limitMax)).map {
            BallotView(voter: Address(Array($0.key.suffix(32))), ballot: State.decode($0.value))
        }
    }

    /// The ballot of one account.
    public static func ballot(
        of voter: Address, on id: ProposalID, over reader: some StateReader
    ) -> Ballot? {
        State(over: reader).read(.ballot(id, voter))
    }

    /// The deposits that are still there, by address; at most 64.
    public static func deposits(of id: ProposalID, over reader: some StateReader) -> [DepositView] {
        State(over: reader).entries(in: .deposits(of: id), limit: limitMax).map {
            DepositView(account: Address(Array($0.key.suffix(32))), amount: State.decode($0.value))
        }
    }

    /// The proposals that a dry run with these events has submitted or revised.
    static func submitted(by events: [Event], in state: State) -> [ProposalView] {
        events.compactMap { event -> ProposalView? in
            if case .community(.revised(let revision)) = event, revision.number > 1 {
                return view(of: revision.content.id, in: state)
            }
            guard case .governance(.submitted(let id, _)) = event else { return nil }
            return view(of: id, in: state)
        }
    }

    static func view(of id: ProposalID, in state: State) -> ProposalView? {
        guard let proposal = Governance.find(id, in: state) else { return nil }
        let content: ProposalContent? =
            proposal.isReceipt
            ? nil : state.read(.proposalContent(proposal.id), as: ProposalContent.self)
        // A proposal without documents is told from the same records as under version 1, so that
        // its proof is the same from any node.
        let hasDocuments = content.map { $0.hash != proposal.contentHash } ?? false
        let terms =
            proposal.isElection && Tenures.areRecorded(in: state)
            ? Tenures.terms(of: id, in: state) : nil
        var view = ProposalView(
            proposal: proposal, content: content,
            ownDeposit: state.read(.deposit(proposal.id, proposal.proposer)) ?? .zero,
            row: proposal.vote?.row ?? presentRow(of: content, terms, proposal.track, in: state),
            dryRun: state.read(.proposals(.dryRun(proposal.id))),
            documents: hasDocuments ? Documents.record(of: id, in: state)?.documents ?? [] : [],
            isReopenable: proposal.status == .queued && proposal.isReopenable,
            archive: proposal.isReceipt ? .absent : nil)
        if let content, content.optionDryRunCount > 0 {
            view.optionDryRuns = DryRuns.keys(of: content).compactMap { state.read($0) }
            view.slates = Slates.views(of: content, in: state)
        }
        view.isRestructuring = terms?.isRestructuring
        if proposal.group == .people || content?.decisions.first?.actionType == .recallStream,
            Oversight.isRecorded(in: state)
        {
            view.addOversight(in: state)
        }
        if proposal.isElection { view.candidates = Nominations.list(of: id, in: state) }
        return view
    }

    private static func presentRow(
        of content: ProposalContent?, _ terms: SeatingTerms?, _ track: Track, in state: State
    ) -> TrackRow {
        let parameters = Rules(over: state.base).parameters
        guard let content else { return parameters.row(track) }
        let present = try? Tracks.classify(content, terms, parameters: parameters, in: state)
        return present?.row ?? parameters.row(track)
    }
}

extension ProposalView {
    fileprivate mutating func addOversight(in state: State) {
        role = Oversight.role(of: proposal.id, in: state)
        if case .election(let isRegular, _) = role {
            requiresRatification = Ratifications.isRequired(
                for: proposal, isRegular: isRegular, Decisions.parameters(in: state))
        } else if case .suspension(let committee) = role, let vote = proposal.vote {
            isHolding =
                state.contains(.committees(.hold(committee, vote.openedHeight, proposal.id)))
                && !Appointments.isSeated(committee, since: vote, in: state)
        }
    }
}
