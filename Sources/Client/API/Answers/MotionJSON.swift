import Chain
import Cryptography
import Ledger

/// A committee's pending or ended transaction.
public struct MotionJSON: Codable, Sendable {
    public let id: MotionID
    public let committee: AddressJSON
    /// Self-declared unless `elected`; empty after a dissolution.
    public let committeeName: String
    public let elected: Bool
    public let author: AddressJSON
    public let title: String
    public let status: Name<MotionStatus>
    public let contentHash: Digest
    /// Equal for motions that make the same payments; null without payments.
    @Nullable public var paymentsHash: Digest?
    /// While the motion is open, these omit votes that a change of the member's rights has voided.
    public let approvals: [AddressJSON]
    public let rejections: [AddressJSON]
    /// The members without a valid vote; empty unless the motion is open.
    public let awaiting: [AddressJSON]
    /// Null unless the motion is open.
    @Nullable public var threshold: UInt8?
    /// Whether it has enough approvals, and the term has not ended. The dry run shows whether an
    /// execution would succeed.
    public let executable: Bool
    /// Whether it is `executable` and its wait and any hold have ended. Absent if it need not wait.
    public let due: Bool?
    /// How long it waits once it has enough approvals, in milliseconds. Absent if it need not wait,
    /// and unless it is open.
    public let delay: Number?
    /// If a motion with a `delay` has enough approvals but no wait, any approval starts one.
    public let wait: MotionWaitJSON?
    /// Refunded to the author at `endedHeight`.
    public let deposit: Amount
    public let openedHeight: Height
    public let expires: TimeJSON
    public let expiresMs: Timestamp
    /// Null while the motion is open, or voided and not yet cleared.
    @Nullable public var endedHeight: Height?
    @Nullable public var endedAt: TimeJSON?
    @Nullable public var endedAtMs: Timestamp?
    /// Absent in lists, and for an ended motion whose actions the node's archive lacks.
    public var actions: [ActionJSON]?
    /// The other open or recently executed motions with the same payments. Absent in lists.
    public var duplicates: [MotionID]?
    /// True if a peer supplied this motion and the chain has no hash of it; otherwise absent.
    public let unverified: Bool?

    public init(_ view: MotionView, after head: NodeStatus, _ chain: ChainDescription) {
        let motion = view.motion
        let deciding = view.status == .open ? view.committee : nil
        let approving = motion.votes.filter(\.approves)
        (id, title, status) = (motion.id, motion.title, Name(view.status))
        (committee, author) = (chain.text(motion.committee), chain.text(motion.author))
        committeeName = view.committee?.name ?? ""
        elected = view.committee?.isElected ?? false
        contentHash = motion.contentHash
        unverified = view.isUnverified ? true : nil
        approvals = approving.map { chain.text($0.member) }
        rejections = motion.votes.filter { !$0.approves }.map { chain.text($0.member) }
        let voters = motion.votes.map(\.member)
        awaiting = (deciding?.roster.members ?? []).filter { !voters.contains($0) }
            .map { chain.text($0) }
        delay = view.delay > 0 ? Number(view.delay) : nil
        wait = view.oversight.flatMap { oversight in
            oversight.wait(of: motion.id, at: head.chainTime)
                .map { MotionWaitJSON($0, oversight, after: head) }
        }
        executable =
            deciding.map { approving.count >= $0.threshold && !$0.hasTermEnded(after: head) }
            ?? false
        let isClear = view.obstacle(at: head.chainTime) == nil
        due = delay == nil && wait == nil ? nil : executable && isClear
        (deposit, openedHeight) = (motion.deposit, motion.openedHeight)
        (expires, expiresMs) = DeadlineDates(after: head).date(of: motion.expiry).told
        paymentsHash = motion.paymentsHash
        threshold = deciding?.threshold
        endedHeight = motion.end?.height
        (endedAt, endedAtMs) = (motion.end?.time).told
    }

    /// Whether a member may execute it now.
    public var isReady: Bool { due ?? executable }

    /// What members approve; nil without `actions`.
    ///
    /// - Throws: unless the committee, title and actions match `contentHash`.
    public func content(_ chain: ChainDescription) throws(IntentProblem) -> MotionContent? {
        guard let actions else { return nil }
        let content = try chain.motion(committee, title, actions)
        guard content.hash == contentHash else {
            throw IntentProblem("contentHash", "does not match the motion's content")
        }
        return content
    }
}

/// What a motion's dry run adds to a simulation.
public struct MotionFactsJSON: Codable, Sendable {
    public let contentHash: Digest
    /// The author's refundable deposit.
    public let deposit: Amount
    /// The other open or recently executed motions with exactly the same payments. `warnings` names
    /// only those that are likely to be a mistake.
    public let duplicates: [MotionID]
    /// All the motion's outflows, by asset. Absent if the node lacks its actions.
    public var totals: [BalanceJSON]?
    /// Absent unless the motion is open.
    public var deadline: MotionDeadlineJSON?

    package init(contentHash: Digest, deposit: Amount, duplicates: [MotionID]) {
        (self.contentHash, self.deposit, self.duplicates) = (contentHash, deposit, duplicates)
    }
}

/// The earliest time from which a motion can no longer succeed.
public struct MotionDeadlineJSON: Codable, Sendable {
    /// What ends then: the `motion`, the committee's `term`, a `vote`, a `petition` or a `budget`.
    public let cause: String
    public let time: TimeJSON
    public let timeMs: Timestamp
    public let passed: Bool

    /// - Parameter deadline: in chain time.
    package init(_ cause: String, at deadline: Timestamp, after head: NodeStatus) {
        (self.cause, passed) = (cause, deadline <= head.chainTime)
        (time, timeMs) = DeadlineDates(after: head).date(of: deadline).told
    }
}

extension MotionContent {
    /// `Pay from stream (40 actions)`. A command's own summary would publish private contact names.
    package static func defaultTitle(for actions: [Action]) -> String {
        for draft in actions.compactMap(\.proposalDraft) {
            let title = "Propose: \(draft.title)"
            if isPlainText(title, bytesMax: titleBytesMax) { return title }
        }
        if let id = actions.compactMap(\.ballotProposal).first { return "Vote on proposal \(id)" }
        let words = (actions.first?.name ?? "").map {
            $0.isUppercase ? " \($0.lowercased())" : "\($0)"
        }.joined()
        return words.prefix(1).uppercased() + words.dropFirst()
            + (actions.count > 1 ? " (\(actions.count) actions)" : "")
    }
}

/// What a motion's actions would do now if it had enough approvals. There is no transaction yet, so
/// `fee` is 0 and `gasUsed` excludes intrinsic gas.
public typealias MotionDryRunJSON = Joined<MotionFactsJSON, SimulationJSON>

extension SimulationJSON {
    /// - Parameter run: nil if the node could not run the motion.
    package init(
        _ run: MotionDryRun?, failure: Reason?, _ chain: ChainDescription, _ dates: DeadlineDates
    ) {
        let reason = failure.map { ReasonJSON($0, chain, dates) }
        code = reason?.code ?? "ok"
        (gasUsed, fee) = (Digits(run?.gasUsed ?? 0), .zero)
        events = (run?.events ?? []).map { EventJSON($0, chain, dates) }
        proposals = (run?.proposals ?? []).map { ProposalJSON($0, chain, dates, hasBody: false) }
        (error, hint, facts) = (reason?.message, reason?.hint, reason?.facts)
    }
}
