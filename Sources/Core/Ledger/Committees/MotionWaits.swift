import Chain
import Cryptography

/// The wait between the approval of an elected committee's motion and its execution
/// (<doc:Committees#Waiting-motions>).
enum MotionWaits {
    /// In version 6, from the start of the wait. The wait itself lapses one delay after its end.
    private static let earlierLifetime = 60 * Milliseconds.day

    /// Call this after an approval, before the motion is stored.
    static func beginIfApproved(
        _ motion: inout Motion, of committee: Committee, _ context: ActionContext,
        in state: inout State
    ) throws(Rejection) {
        let (id, now, delay) = (
            motion.id, context.block.now, context.rules.parameters.committeeDelay
        )
        guard delay > 0, committee.isElected,
            motion.votes.count(where: \.approves) >= committee.threshold,
            Oversight.record(of: motion.committee, in: state).wait(of: id, at: now) == nil
        else { return }
        try state.work(GasSchedule.motionWait)
        let expires = context.block.revision.expiresUnusedApprovals
        let window = window(after: delay, context.rules.parameters, context.block.revision)
        let wait = MotionWait(id, start: now, delay: delay, window: window)
        Oversight.update(motion.committee, in: &state) {
            $0.waits = $0.waits.filter { $0.motion != id } + [wait]
        }
        let expiry = expires ? wait.lapse : now.advanced(by: earlierLifetime)
        moveExpiry(of: &motion, to: expiry, in: &state)
        state.emit(.committee(.motionWaiting(id, committee: motion.committee, until: wait.end)))
    }

    static func checkHasEnded(
        for motion: Motion, of committee: Committee, _ context: ActionContext, in state: State
    ) throws(Rejection) {
        guard committee.isElected else { return }
        let oversight = Oversight.record(of: motion.committee, in: state)
        let delay = context.rules.parameters.committeeDelay
        if let obstacle = oversight.obstacle(to: motion.id, delay: delay, at: context.block.now) {
            throw .committee(obstacle)
        }
    }

    /// Gives a motion a new window after a hold.
    ///
    /// - Parameter isLost: whether the motion needs a new wait, which must begin in that window.
    static func release(
        _ wait: inout MotionWait, isLost: Bool, at block: BlockContext, in state: inout State
    ) {
        let delay = wait.end.lowered(by: wait.start.value).value
        let window = window(after: delay, Decisions.parameters(in: state), block.revision)
        wait.release(at: block.now, window: window)
        guard block.revision.expiresUnusedApprovals else { return }
        guard var motion = try? Motions.record(wait.motion, in: state) else {
            return state.violate("waiting motion \(wait.motion) exists")
        }
        moveExpiry(
            of: &motion, to: isLost ? block.now.advanced(by: window) : wait.lapse, in: &state)
        state.write(.committees(.motion(motion.id)), motion)
    }

    /// Whether a hold keeps a motion open beyond its expiry.
    static func isKeptOpen(_ motion: Motion, _ revision: Revision, in state: State) -> Bool {
        revision.expiresUnusedApprovals
            && Oversight.record(of: motion.committee, in: state).isHeld(motion.id)
    }

    /// The expiry step looks at a held motion again one window later.
    static func postponeExpiry(of held: Motion, at block: BlockContext, in state: inout State) {
        var motion = held
        let window = Decisions.parameters(in: state).executionWindow
        moveExpiry(of: &motion, to: block.now.advanced(by: window), in: &state)
        state.write(.committees(.motion(motion.id)), motion)
    }

    /// How long the members have to run a motion. A devnet's execution window is only minutes.
    private static func window(after delay: UInt64, _ parameters: Parameters, _ revision: Revision)
        -> UInt64
    {
        revision.expiresUnusedApprovals ? max(parameters.executionWindow, delay) : delay
    }

    private static func moveExpiry(
        of motion: inout Motion, to expiry: Timestamp, in state: inout State
    ) {
        state.remove(.committees(.motionExpiry(motion.expiry, motion.id)))
        motion.expiry = expiry
        state.write(.committees(.motionExpiry(expiry, motion.id)), motion.id)
    }
}
