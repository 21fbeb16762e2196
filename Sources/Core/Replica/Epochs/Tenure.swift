import Chain
import Consensus
import Cryptography

/// One epoch while it is at work: the validator set in office, and all that a node does for it. The
/// next epoch begins with a new value, so that nothing of the last one is left over but what is
/// handed on by name.
struct Tenure: Sendable {
    let instance: Instance
    let roster: Roster
    let timing: Timing
    var blockIntervalMilliseconds: UInt64 { timing.blockInterval }
    /// The signing record may lack votes up to this view.
    let forgotten: View
    var engine: Engine
    /// What made the last block of the epoch before final.
    let previous: FinalizedHead?
    /// The instance before, about whose votes evidence can still come.
    let previousInstance: Instance?
    /// The votes for the last blocks of the epoch before, newest first.
    let previousVotes: [Verified<Certificate>]
    /// The seats that the state excludes from leading.
    let excluded: [UInt16]
    /// Who is named as the reporter of evidence in the own blocks.
    let reporter: Address?

    var currentView = View.zero
    var builder = Builder.idle
    var awaitedTime: (view: View, timestamp: Timestamp)?
    /// Blocks that were asked for: answers to nothing else are taken.
    var blockQuestions = Questions<Digest>()
    var certificateQuestions = Questions<CertificateRequest>()
    var turns: MessageTurns
    /// Whether the engine was told that there is something to put into a block.
    var isWorkPending = false

    /// The first epoch of a process.
    init(_ start: EpochStart) {
        self.init(
            start, previous: start.previous, previousInstance: start.previousInstance,
            previousVotes: [])
    }

    /// The epoch that follows another one.
    init(_ start: EpochStart, after last: borrowing Tenure) {
        precondition(
            start.instance.epoch.value == last.instance.epoch.value + 1,
            "epochs follow one another")
        self.init(
            start, previous: start.previous ?? last.engine.finalizedHead,
            previousInstance: last.instance,
            previousVotes: last.engine.participation(
                upTo: View(.max), limit: Replica.lateBlocksMax + 1))
    }

    private init(
        _ start: EpochStart, previous: FinalizedHead?, previousInstance: Instance?,
        previousVotes: [Verified<Certificate>]
    ) {
        instance = start.instance
        roster = Roster(seats: start.seats, own: start.ownIndex)
        timing = start.timing
        forgotten = start.recovery.forgotten
        engine = Engine(
            Engine.Configuration(
                instance: start.instance, own: start.ownIndex, timing: start.timing))
        self.previous = previous
        self.previousInstance = previousInstance
        self.previousVotes = previousVotes
        excluded = start.excluded
        reporter = start.reporter
        turns = MessageTurns(interval: start.timing.retryInterval)
    }
}
