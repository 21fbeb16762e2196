import Chain
import Ledger
import Texts

/// The tally of a vote with what is still missing, exactly, so that no client counts by itself.
public struct ProposalTallyJSON: Codable, Sendable {
    public struct Missing: Codable, Sendable {
        /// Power of any answer until the quorum is met.
        public let quorum: Digits<UInt128>
        /// Power of yes until enough of the answers are yes; null if no yes could do it.
        @Nullable public var approve: Digits<UInt128>?
        /// Power of yes until enough of all power is yes.
        public let minYes: Digits<UInt128>
        /// Power of answers other than veto until no more than a third are vetoes.
        public let veto: Digits<UInt128>
    }

    public let id: ProposalID
    public let status: Name<ProposalStatus>
    public let track: Name<Track>
    public let totalPower: Amount
    @Nullable public var snapshot: Height?
    @Nullable public var endsAt: TimeJSON?
    @Nullable public var endsAtMs: Timestamp?
    @Nullable public var hardEndsAtMs: Timestamp?
    /// Whether nothing can change it any more.
    public let isFinal: Bool
    public let tally: TallyJSON
    public let missing: Missing

    public init(_ view: ProposalView, _ dates: DeadlineDates) {
        let proposal = view.proposal
        let vote = dates.dates(of: proposal)
        id = proposal.id
        status = Name(proposal.status)
        track = Name(proposal.track)
        totalPower = Amount(view.totalPower)
        snapshot = proposal.vote?.snapshot
        (endsAt, endsAtMs) = (vote?.end).told
        hardEndsAtMs = vote?.hardEnd
        isFinal = proposal.status.isFinal
        tally = TallyJSON(view)
        let missing = MissingPower(view.tally, total: view.totalPower, row: view.row)
        self.missing = Missing(
            quorum: Digits(missing.quorum), approve: missing.approve.map { Digits($0) },
            minYes: Digits(missing.minYes), veto: Digits(missing.veto))
    }
}

/// The least power that each line of a vote still lacks; products of 96 bits in 128.
struct MissingPower: Equatable {
    let quorum: UInt128
    /// Nil if the line is everything: then no yes beside another answer can pass it.
    let approve: UInt128?
    let minYes: UInt128
    let veto: UInt128

    init(_ tally: BallotAmounts, total: UInt64, row: TrackRow) {
        let yes = UInt128(tally.yes)
        let answers = yes + UInt128(tally.no) + UInt128(tally.veto)
        let cast = answers + UInt128(tally.abstain)
        quorum = MissingPower.rest(cast, row.quorum, of: UInt128(total))
        minYes = MissingPower.rest(yes, row.minYes, of: UInt128(total))
        // The least x with (yes + x)·d > n·(answers + x).
        let n = UInt128(row.approve.numerator)
        let d = UInt128(row.approve.denominator)
        if yes * d > n * answers {
            approve = 0
        } else {
            approve = n < d ? (n * answers - yes * d) / (d - n) + 1 : nil
        }
        // 3·veto ≤ answers.
        let vetoes = 3 * UInt128(tally.veto)
        veto = vetoes > answers ? vetoes - answers : 0
    }

    /// What `part` lacks to be at least n/d of `whole`.
    private static func rest(_ part: UInt128, _ ratio: Ratio, of whole: UInt128) -> UInt128 {
        let d = UInt128(ratio.denominator)
        let needed = (UInt128(ratio.numerator) * whole + d - 1) / d
        return needed > part ? needed - part : 0
    }
}

/// What became of a proposal so far, and what comes next as things stand.
public struct TimelineJSON: Codable, Sendable {
    public struct Next: Codable, Sendable {
        public let event: String
        /// Null for what waits for something else than a time.
        @Nullable public var at: TimeJSON?
        @Nullable public var atMs: Timestamp?
        public let note: String

        init(_ event: String, at time: Timestamp?, _ note: String) {
            self.event = event
            (at, atMs) = time.told
            self.note = note
        }
    }

    public let id: ProposalID
    public let status: Name<ProposalStatus>
    public let isFinal: Bool
    public let items: [StepJSON]
    public let next: [Next]

    public init(_ view: ProposalView, _ chain: ChainDescription, _ dates: DeadlineDates) {
        let proposal = view.proposal
        id = proposal.id
        status = Name(proposal.status)
        isFinal = proposal.status.isFinal
        items = proposal.steps.map { StepJSON($0, chain, dates) }
        next = TimelineJSON.next(view, dates)
    }

    private static func next(_ view: ProposalView, _ dates: DeadlineDates) -> [Next] {
        let proposal = view.proposal
        switch proposal.phase {
        case .draft(_, let until):
            let note = proposal.isElection ? "nominations close" : "the deposit stage begins"
            return [Next("discussionEnds", at: dates.date(of: until), "then \(note)")]
        case .collecting(let until):
            return [
                Next(
                    "expires", at: dates.date(of: until),
                    "unless \(proposal.deposit.missing) more base units are deposited first")
            ]
        case .waiting(let until):
            return [
                Next(
                    "opens", at: nil,
                    "once its track has a free slot and any opening delay has ended"),
                Next("expires", at: dates.date(of: until), "if no slot becomes free by then"),
            ]
        case .voting:
            guard let count = proposal.vote, let vote = dates.dates(of: proposal) else {
                return []
            }
            let end = Next(
                "voteEnds", at: vote.end,
                proposal.vote?.endsEarly == true
                    ? "or as soon as it passes"
                    : "a late change of outcome extends voting, until "
                        + "\(TimeText.print(vote.hardEnd)) at the latest")
            guard count.isPassing else {
                guard count.meetsReducedTest else { return [end] }
                return [end, Next("secondCall", at: vote.end, "if turnout is still too low then")]
            }
            return [
                end,
                Next(
                    "execution", at: vote.end.advanced(by: count.timelock),
                    "if it still passes then"),
            ]
        case .queued(let eta):
            guard let failure = proposal.failure else {
                return [
                    Next(
                        "execution", at: dates.date(of: eta),
                        "unless a petition stops it first")
                ]
            }
            return [
                Next(
                    "execution", at: nil,
                    "the last attempt failed; it is retried at the start of the next three "
                        + "epochs, and by any executeProposal action"
                ),
                Next(
                    "fails", at: dates.date(of: failure.until),
                    "if no attempt succeeds by then"),
            ]
        case .ended: return claims(view)
        }
    }

    private static func claims(_ view: ProposalView) -> [Next] {
        let (deposit, candidates) = (view.proposal.deposit, view.candidates?.candidates ?? [])
        let claimants =
            (deposit.sum > .zero && deposit.refund != .none ? ["depositors"] : [])
            + (candidates.contains { $0.deposit > .zero } ? ["candidates"] : [])
        return claimants.map { Next("claims", at: nil, "\($0) can claim their refunds") }
    }
}

/// A change of a proposal's status, with why.
public struct StepJSON: Codable, Sendable {
    public let status: Name<ProposalStatus>
    public let height: Height
    public let time: TimeJSON
    public let timeMs: Timestamp
    /// Begins with the code if something was refused.
    public let reason: String
    @Nullable public var code: String?
    @Nullable public var facts: [String: FactJSON]?

    init(_ step: ProposalStep, _ chain: ChainDescription, _ dates: DeadlineDates) {
        status = Name(step.status)
        height = step.height
        (time, timeMs) = step.timestamp.told
        let json = step.told.map { ReasonJSON($0, chain, dates) }
        reason = json.map { $0.isRefusal ? "\($0.code): \($0.message)" : $0.message } ?? step.text
        code = json?.code
        facts = json?.facts
    }
}
