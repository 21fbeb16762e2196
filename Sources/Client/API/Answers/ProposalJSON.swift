import Chain
import Cryptography
import Ledger

/// A threshold with whether it is reached.
public struct ThresholdJSON: Codable, Hashable, Sendable {
    public let numerator: UInt32
    public let denominator: UInt32
    public let met: Bool

    init(_ ratio: Ratio, isMet: Bool) {
        numerator = ratio.numerator
        denominator = ratio.denominator
        met = isMet
    }
}

/// A vote's prospects under the reduced test of a second call.
public struct SecondCallJSON: Codable, Hashable, Sendable {
    /// Whether the second call has begun.
    public let started: Bool
    /// The Yes power that is needed: a third of the quorum.
    public let yesNeeded: Amount
    /// Whether Yes has that much, 4/5 of the non-abstaining votes and the track's approval.
    public let met: Bool
    /// Whether the vote passes by this test alone, which doubles its timelock.
    public let decisive: Bool

    init?(_ vote: ProposalVote?) {
        guard let vote, vote.allowsSecondCall else { return nil }
        started = vote.isSecondCall
        yesNeeded = Amount(vote.reducedQuorum)
        met = vote.meetsReducedTest
        decisive = vote.passesReduced
    }
}

/// Where a vote stands, against the lines that it has to pass.
public struct TallyJSON: Codable, Hashable, Sendable {
    public let yes: Amount
    public let no: Amount
    public let abstain: Amount
    public let veto: Amount
    public let cast: Digits<UInt128>
    public let ballots: Number
    public let quorum: ThresholdJSON
    public let approve: ThresholdJSON
    public let minYes: ThresholdJSON
    /// More than a third of the answers other than abstentions are vetoes.
    public let vetoed: Bool
    /// What the outcome would be if the vote ended now.
    public let passing: Bool
    /// Absent unless the vote has opened and may get a second call.
    public let secondCall: SecondCallJSON?
    /// Only in a ranked vote. The other fields then describe the leader or, without one, the
    /// option with the most support that can still win.
    public let ranked: RankedTallyJSON?
    /// Only in an approval vote. The other fields then count a ballot that approves any option as
    /// a Yes, and `passing` says whether there are winners.
    public let approval: ApprovalTallyJSON?
    /// The only options that can still win. Absent unless a ranked or approval vote was reopened,
    /// or took a ballot during its last extensions.
    public let finalists: [UInt8]?
    /// Absent unless the vote is tied.
    public let tie: TieJSON?

    init(_ view: ProposalView) {
        let vote = view.proposal.vote
        let tally = view.tally
        let total = view.totalPower
        let row = view.row
        yes = Amount(tally.yes)
        no = Amount(tally.no)
        abstain = Amount(tally.abstain)
        veto = Amount(tally.veto)
        cast = Digits(tally.cast)
        ballots = Number(vote?.ballots ?? 0)
        quorum = ThresholdJSON(
            row.quorum, isMet: Tally.hasQuorum(tally, total: total, row: row))
        approve = ThresholdJSON(row.approve, isMet: Tally.isApproved(tally, row: row))
        minYes = ThresholdJSON(
            row.minYes, isMet: total > 0 && Tally.hasMinYes(tally, total: total, row: row))
        vetoed = Tally.isVetoed(tally)
        // A receipt does not record a second call.
        passing =
            vote?.isPassing
            ?? (view.proposal.status == .executed || Tally.isPassing(tally, total: total, row: row))
        secondCall = SecondCallJSON(vote)
        ranked = RankedTallyJSON(vote)
        approval = ApprovalTallyJSON(vote)
        finalists = vote?.finalists
        tie = TieJSON(vote)
    }
}

/// A proposal.
public struct ProposalJSON: Codable, Sendable {
    public struct Deposit: Codable, Hashable, Sendable {
        public let sum: Amount
        public let required: Amount
        /// What of the proposer's own is still there.
        public let own: Amount
        public let missing: Amount
        public let depositors: UInt16
        /// `held`, `all`, `fourFifths` or `none`: what of it comes back.
        public let refund: String
    }

    public let id: ProposalID
    public let title: String
    /// Lists leave it out: it may have 48 KiB.
    public let body: String?
    public let status: Name<ProposalStatus>
    public let track: Name<Track>
    public let group: Name<TopicGroup>
    public let proposer: AddressJSON
    public let contentHash: Digest
    /// After retention or a free withdrawal only a receipt is left: no text, actions or ballots.
    public let isReceipt: Bool
    /// Present on a receipt, whose other fields then come from the governance archive.
    public let archive: ArchiveStatusJSON?
    /// In a ranked proposal, the actions of all options. Only the winner's execute.
    public var actions: [ActionJSON]
    /// This and `slates` are absent unless the proposal is ranked.
    public let options: [OptionJSON]?
    /// One for each ranked option, or for each bid of a funding round.
    public var optionDryRuns: [DryRunJSON]?
    public let slates: [SlateJSON]?
    /// The index of the option that won when a ranked vote last closed.
    public let winner: UInt8?
    /// The indexes of the options that won when an approval vote last closed; absent for none.
    public let winners: [UInt8]?
    /// Absent unless the proposal is an election.
    public var election: ElectionJSON?
    /// The election whose winners this vote ratifies. This and the next two fields are absent
    /// where they do not apply, and before the vote.
    public let ratifies: ProposalID?
    public let suspension: SuspensionJSON?
    /// Ballots record Veto as No.
    public let vetoCountsAsNo: Bool?
    /// Absent unless the proposal is a draft.
    public let discussion: DiscussionJSON?
    /// Absent without comments.
    public let comments: HashChainJSON?
    /// Absent unless the proposal began as a draft.
    public let revisions: HashChainJSON?
    /// Left out where it has none.
    public let documents: [DocumentJSON]?
    public let deposit: Deposit
    @Nullable public var submittedAt: TimeJSON?
    @Nullable public var submittedAtMs: Timestamp?
    @Nullable public var depositUntil: TimeJSON?
    @Nullable public var depositUntilMs: Timestamp?
    @Nullable public var opensAt: TimeJSON?
    @Nullable public var opensAtMs: Timestamp?
    @Nullable public var endsAt: TimeJSON?
    @Nullable public var endsAtMs: Timestamp?
    @Nullable public var hardEndsAt: TimeJSON?
    @Nullable public var hardEndsAtMs: Timestamp?
    /// When it is executed.
    @Nullable public var eta: TimeJSON?
    @Nullable public var etaMs: Timestamp?
    /// The height whose stake votes.
    @Nullable public var snapshot: Height?
    @Nullable public var totalPower: Amount?
    public let tally: TallyJSON
    public let rules: RowJSON
    public let conditions: [ConditionJSON]
    @Nullable public var dryRun: DryRunJSON?
    public let petitions: PetitionsJSON
    @Nullable public var failure: FailureJSON?
    /// The last step of what has ended.
    @Nullable public var result: StepJSON?
    public let history: [StepJSON]
    /// Of the account that a list was asked for.
    public let mine: WeightJSON?

    public init(
        _ view: ProposalView, _ chain: ChainDescription, _ dates: DeadlineDates, hasBody: Bool,
        mine: WeightJSON? = nil
    ) {
        let proposal = view.proposal
        let content = view.content
        id = proposal.id
        title = content?.title ?? ""
        body = hasBody ? content?.body ?? "" : nil
        status = Name(proposal.status)
        track = Name(proposal.track)
        group = Name(proposal.group)
        proposer = chain.text(proposal.proposer)
        contentHash = proposal.contentHash
        isReceipt = view.archive != nil
        archive = view.archive.map { ArchiveStatusJSON($0) }
        actions = (content?.decisions ?? []).map { ActionJSON($0, chain) }
        let isRanked = content?.options.isEmpty == false
        options = isRanked ? content?.options.map { OptionJSON($0) } : nil
        let runs = view.optionDryRuns.map { DryRunJSON($0, chain, dates) }
        optionDryRuns = content?.optionDryRunCount ?? 0 > 0 ? runs : nil
        let slates = view.slates.map {
            SlateJSON(account: chain.text($0.account), signersChanged: $0.hasChangedSigners)
        }
        self.slates = isRanked ? slates : nil
        (winner, winners) = (proposal.winner, proposal.winners.isEmpty ? nil : proposal.winners)
        election = ElectionJSON(view, chain)
        ratifies = if case .ratification(let election) = view.role { election } else { nil }
        suspension = SuspensionJSON(view, chain)
        vetoCountsAsNo = proposal.countsVetoAsNo(role: view.role) ? true : nil
        discussion = DiscussionJSON(proposal.phase, dates)
        comments = HashChainJSON(proposal.comments)
        revisions = HashChainJSON(proposal.revisions)
        documents = view.documents.isEmpty ? nil : view.documents.map { DocumentJSON($0) }
        deposit = Deposit(proposal.deposit, own: view.ownDeposit)
        let vote = dates.dates(of: proposal)
        (submittedAt, submittedAtMs) = proposal.steps.first.map(\.timestamp).told
        (depositUntil, depositUntilMs) = proposal.phase.depositEnd.map(dates.date).told
        (opensAt, opensAtMs) = (vote?.openedAt).told
        (endsAt, endsAtMs) = (vote?.end).told
        (hardEndsAt, hardEndsAtMs) = (vote?.hardEnd).told
        (eta, etaMs) = proposal.phase.execution.map(dates.date).told
        snapshot = proposal.vote?.snapshot
        totalPower = view.totalPower > 0 ? Amount(view.totalPower) : nil
        tally = TallyJSON(view)
        rules = RowJSON(view.row, endsEarly: proposal.vote?.endsEarly)
        conditions = (content?.conditions ?? []).map { ConditionJSON($0, chain) }
        dryRun = view.dryRun.map { DryRunJSON($0, chain, dates) }
        petitions = PetitionsJSON(view)
        failure = proposal.failure.map { FailureJSON($0, chain, dates) }
        history = proposal.steps.map { StepJSON($0, chain, dates) }
        result = proposal.status.isFinal ? history.last : nil
        self.mine = mine
    }
}

extension ProposalJSON.Deposit {
    fileprivate init(_ deposit: ProposalDeposit, own: Amount) {
        sum = deposit.sum
        required = deposit.required
        self.own = own
        missing = deposit.missing
        depositors = deposit.depositors
        refund =
            switch deposit.refund {
            case .held: "held"
            case .all: "all"
            case .fourFifths: "fourFifths"
            case .none: "none"
            }
    }
}

extension ProposalPhase {
    fileprivate var depositEnd: Timestamp? {
        switch self {
        case .collecting(let until), .waiting(let until): until
        case .draft, .voting, .queued, .ended: nil
        }
    }

    fileprivate var execution: Timestamp? {
        guard case .queued(let time) = self else { return nil }
        return time
    }
}

/// One account's answer.
public struct BallotJSON: Codable, Sendable {
    public let voter: AddressJSON
    public let weights: WeightsJSON
    /// All of it: its own and what it was lent, less what was taken back.
    public let power: Amount
    public let own: Amount
    public let received: Amount
    public let amounts: AmountsJSON
    public let height: Height
    public let reason: String
    /// The rank of each option, then of `none`. The weights of such a ballot are a summary: Yes if
    /// it accepts any option, otherwise No.
    public let ranks: [UInt8]?
    /// How a Yes ballot divides its power in an election that opened before version 7.
    public let allocation: [VoteShareJSON]?
    /// The indexes of the options, bids or candidates that a Yes ballot in an approval vote ticks.
    public let approved: [UInt8]?

    public init(_ voter: Address, _ ballot: Ballot, _ chain: ChainDescription) {
        self.init(voter, ballot, among: nil, chain)
    }

    public init(
        _ voter: Address, _ ballot: Ballot, among candidates: CandidateList?,
        _ chain: ChainDescription
    ) {
        self.voter = chain.text(voter)
        weights = WeightsJSON(ballot.weights)
        power = Amount(ballot.power)
        own = Amount(ballot.own)
        received = Amount(ballot.received)
        amounts = AmountsJSON(ballot.amounts)
        height = ballot.height
        reason = ballot.reason
        ranks = ballot.ranking?.ranks
        allocation = candidates?.shares(of: ballot, chain)
        approved = ballot.approved.isEmpty ? nil : ballot.approved
    }
}

/// One account's part of a deposit.
public struct DepositorJSON: Codable, Sendable {
    public let account: AddressJSON
    public let amount: Amount

    public init(_ view: DepositView, _ chain: ChainDescription) {
        account = chain.text(view.account)
        amount = view.amount
    }
}
