import API
import Chain
import Cryptography
import Terminal
import Texts

extension TransactionBuilder {
    /// The part of a review that describes the motion which a transaction opens.
    func motionLines(of plan: TransactionPlan) async -> [Line] {
        guard let acting = planner.acting, let content = plan.transaction.openedMotion else {
            return []
        }
        let (committee, address) = (acting.committee, chain.text(acting.address))
        let names = await options.client.names(in: [address], client, chain)
        let wait =
            Line.field(
                "waits",
                "\(DurationText.print(acting.delay)) once approved, so that holders can "
                    + "object")
        let execution = acting.delay == 0 ? "; a second transaction executes it" : ""
        return [
            .field("as", names.long(address)),
            .field(
                "opens",
                "the motion “\(printable(content.title))”, for "
                    + DurationText.print(acting.lifetime)),
            committee.threshold == 1
                ? .field("needs", "only your approval" + execution)
                : .field(
                    "needs",
                    "\(committee.threshold) of \(committee.members.count) "
                        + "approvals; opening it counts as yours"),
        ] + (acting.delay == 0 ? [] : [wait])
    }

    /// Reports a new motion, and executes it if its author's approval is enough.
    ///
    /// - Returns: the transaction that executed it, if any.
    func conclude(_ content: MotionContent, openedBy result: TransactionJSON?) async throws
        -> [TransactionJSON]
    {
        guard let acting = planner.acting, let id = result?.openedMotion else { return [] }
        let missing = Int(acting.committee.threshold) - 1
        if options.client.quiet, missing > 0 || acting.delay > 0 || !hasOtherID {
            Console.write("\(id)")
        }
        for case .motionWaiting(id, _, _, let end) in result?.events ?? [] {
            options.note(
                "motion \(id) has no effect yet: it waits until \(WhenText.print(at: end))",
                "to execute it afterwards: "
                    + NextCommand.text(
                        ["committee", "execute", "\(id)"], from: [acting.memberName]))
            return []
        }
        guard missing == 0 else {
            options.note(
                "motion \(id) is open, and takes effect after \(missing) more "
                    + (missing == 1 ? "approval" : "approvals")
                    + (acting.delay == 0
                        ? "" : " and a wait of \(DurationText.print(acting.delay))"),
                "to approve it: "
                    + NextCommand.text(["committee", "approve", "\(id)"], from: ["MEMBER"]))
            return []
        }
        let saved = (planner, isReviewed, willRelease)
        defer { (planner, isReviewed, willRelease) = saved }
        (planner.acting, planner.cancelled, planner.memo) = (nil, nil, content.title)
        (isReviewed, willRelease) = (true, { _ in })
        do {
            return try await send(
                [.committee(.execute(id, contentHash: content.hash))],
                summary: "execute motion \(id)")
        } catch {
            Console.note(
                "motion \(id) was opened, so do not repeat this command. To retry its execution: "
                    + NextCommand.text(
                        ["committee", "execute", "\(id)"], from: [acting.memberName]))
            throw error
        }
    }
}
