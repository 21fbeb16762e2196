import Chain
import Codec
import Cryptography
import StateTree

/// What a motion's actions would do in the next block if it had enough approvals.
public struct MotionDryRun: Hashable, Sendable {
    /// Excludes the intrinsic gas of the transaction that would execute it.
    public let gasUsed: UInt64
    public let failure: Rejection?
    /// Empty after a failure.
    public let events: [Event]
    /// The proposals that it would submit or revise.
    public let proposals: [ProposalView]
}

// These skip the approvals and the wait, and nothing else.
extension Ledger {
    /// Tries an open motion.
    ///
    /// - Parameter executor: a member; the author by default.
    public static func dryRun(
        _ id: MotionID, executor: Address? = nil, gasLimit: UInt64, context: BlockContext,
        over reader: some StateReader
    ) throws(BrokenInvariant) -> MotionDryRun {
        try dryRun(gasLimit: gasLimit, context: context, over: reader) {
            block, rules, state throws(Rejection) in
            let record = try Motions.record(id, in: state)
            let action = try actionContext(of: executor ?? record.author, block, rules, in: state)
            let motion = try Motions.pending(id, record.contentHash, action, in: &state).motion
            try Motions.carryOut(motion, action, in: &state)
        }
    }

    /// Tries a motion before it is opened.
    public static func dryRun(
        _ content: MotionContent, executor: Address, gasLimit: UInt64, context: BlockContext,
        over reader: some StateReader
    ) throws(BrokenInvariant) -> MotionDryRun {
        try dryRun(gasLimit: gasLimit, context: context, over: reader) {
            block, rules, state throws(Rejection) in
            let (size, limit) = (
                UInt64(content.encoded().count), UInt64(Limits.transactionBytesMax)
            )
            guard size <= limit else { throw .oversized(bytes: size, limit: limit) }
            try content.check()
            let action = try actionContext(of: executor, block, rules, in: state)
            let (committee, _) = try Committees.activate(executor, in: content.committee, &state)
            try Motions.checkCanAct(committee, content.committee, action, in: state)
            try Motions.run(content, as: Motions.nextID(in: state), action, in: &state)
        }
    }

    /// A listed address may since have become a module's account, which must never pay.
    private static func actionContext(
        of executor: Address, _ block: BlockContext, _ rules: Rules, in state: State
    ) throws(Rejection) -> ActionContext {
        guard Custodies.canSign(executor, in: state) else { throw .moduleCannotSign(executor) }
        return ActionContext(sender: executor, block: block, rules: rules)
    }

    private static func dryRun(
        gasLimit: UInt64, context: BlockContext, over reader: some StateReader,
        _ body: (BlockContext, Rules, inout State) throws(Rejection) -> Void
    ) throws(BrokenInvariant) -> MotionDryRun {
        var run = BlockRun(context, over: reader)
        try run.begin()
        var state = run.state
        let (start, limit) = (state.spentGas, min(gasLimit, run.rules.blockGasLimit))
        var failure: Rejection?
        state.beginBudget(limit, limit: limit)
        do throws(Rejection) {
            try body(run.context, run.rules, &state)
            try state.checkBudget()
            guard state.events.count <= Receipt.eventsMax else { throw .contract(.events) }
        } catch {
            failure = error
        }
        try state.checkInvariants()
        let events = failure == nil ? state.events : []
        return MotionDryRun(
            gasUsed: min(state.spentGas - start, limit), failure: failure,
            events: events, proposals: GovernanceQueries.submitted(by: events, in: state))
    }
}
