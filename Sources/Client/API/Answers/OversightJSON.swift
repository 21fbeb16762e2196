import Chain
import Cryptography
import Ledger

/// The time in which holders can object to an elected committee's approved motion.
public struct MotionWaitJSON: Codable, Sendable {
    public let start: TimeJSON
    public let startMs: Timestamp
    /// A suspension that opens before this time can hold the motion.
    public let end: TimeJSON
    public let endMs: Timestamp
    public let ended: Bool
    /// The motion must run before this time. Null while it is held.
    @Nullable public var lapse: TimeJSON?
    @Nullable public var lapseMs: Timestamp?
    /// The suspension that holds the motion.
    @Nullable public var heldBy: ProposalID?
    /// The suspension that objectors to this motion join. If it is null, or if you have no power in
    /// it, propose another.
    @Nullable public var suspension: ProposalID?
    /// To object, vote Yes on each of these that is open for votes. They include the two above.
    public let suspensions: [ProposalID]

    init(_ wait: MotionWait, _ oversight: CommitteeOversight, after head: NodeStatus) {
        let (dates, hold) = (DeadlineDates(after: head), oversight.hold(of: wait))
        (start, startMs) = dates.date(of: wait.start).told
        (end, endMs) = dates.date(of: wait.end).told
        ended = head.chainTime >= wait.end
        (lapse, lapseMs) = (hold == nil ? dates.date(of: wait.lapse) : nil).told
        heldBy = hold?.proposal
        suspension = oversight.rally(against: wait)?.proposal
        suspensions = oversight.supported
    }
}

/// What holders need to judge a waiting motion.
public struct MotionOutlineJSON: Codable, Sendable {
    /// All its outflows, by asset.
    public let totals: [BalanceJSON]
    /// Largest payment first.
    public let payees: [AddressJSON]
    /// Why it deserves a closer look; empty for a routine payment.
    public let unusual: [String]

    package init(totals: [BalanceJSON], payees: [AddressJSON], unusual: [String]) {
        (self.totals, self.payees, self.unusual) = (totals, payees, unusual)
    }
}

public typealias WaitingMotionJSON = Joined<MotionJSON, MotionOutlineJSON>

/// Whether an election's winners need a yes/no vote before they are seated.
public struct RatificationJSON: Codable, Sendable {
    /// Whether they do without a petition: the election is irregular, or leaves seats empty.
    public let required: Bool
    /// The power with which the petition to reopen demands it. This replaces that petition's
    /// `needed`.
    public let needed: Amount
    /// The vote, once it has opened.
    @Nullable public var proposal: ProposalID?

    init?(_ view: ProposalView) {
        guard case .election(_, let id) = view.role, let power = view.proposal.vote?.powerToRatify
        else { return nil }
        (required, needed) = (view.requiresRatification, Amount(power))
        proposal = id
    }
}

/// A vote on suspending a committee.
public struct SuspensionJSON: Codable, Sendable {
    public let committee: AddressJSON
    /// The Yes power from which it holds the committee's waiting motions.
    public let needed: Amount
    public let holding: Bool

    init?(_ view: ProposalView, _ chain: ChainDescription) {
        guard case .suspension(let address) = view.role else { return nil }
        (committee, holding) = (chain.text(address), view.isHolding)
        needed = Amount(CommitteeOversight.objectionPower(of: view.totalPower))
    }
}
