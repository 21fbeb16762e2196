import Chain
import Cryptography

/// The wait between the approval of an elected committee's motion and its execution
/// (<doc:Committees#Waiting-motions>).
enum MotionWaits {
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
        let wait = MotionWait(id, start: now, delay: delay)
        Oversight.update(motion.committee, in: &state) {
            $0.waits = $0.waits.filter { $0.motion != id } + [wait]
        }
        state.remove(.committees(.motionExpiry(motion.expiry, id)))
        motion.expiry = now.advanced(by: CommitteeOversight.waitingMotionLifetime)
        state.write(.committees(.motionExpiry(motion.expiry, id)), id)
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
}
