import Chain
import Cryptography
import Host
import Metering
import Networking
import Replica

/// What can arrive at the loop.
enum LoopInput: Sendable {
    /// The credit is the room in its peer's inbox of the message that this came of: held until the
    /// loop has handled it, so that peers cannot fill the loop's mailbox faster than it is emptied.
    case replica(ReplicaInput, credit: InboxCredit? = nil)
    /// A peer's message, decoded.
    case message(PeerMessage, from: Peer, credit: InboxCredit)
    /// A question of the API about the replica, as `ask` makes it. The loop calls exactly one of
    /// the two: `refuse` if it has ended.
    case question(answer: @Sendable (borrowing Replica) -> Void, refuse: @Sendable () -> Void)
    /// Work of a shell's own thread failed in a way that the process cannot go on from.
    case fatal(NodeFailure)
    /// The block that this leader filled failed its own check, and an empty one took its place.
    case substituted(View)
    /// The chain goes on under rules that this program does not know.
    case outdated(ProtocolVersion)
    /// An earlier run ended with a safety halt, which a new start does not undo.
    indirect case halted(SafetyHalt)
    /// The record of this validator names this network key, and the node has another one.
    case misnamed(PublicKey)
    /// Network keys that validators have taken in this epoch, with those that their seats had
    /// before.
    case newKeys([PublicKey: PublicKey])
    case stop
}

extension Mailbox<LoopInput> {
    /// Has the loop read something of the replica between two inputs; nil if the loop has ended.
    ///
    /// - Parameter read: consensus waits for it, so it must be short.
    func ask<Answer: Sendable>(
        _ read: @escaping @Sendable (borrowing Replica) -> Answer?
    ) async -> Answer? {
        WorkMeter.charge(1, .roundTrip)
        return await withCheckedContinuation {
            (continuation: CheckedContinuation<Answer?, Never>) in
            let question = LoopInput.question(
                answer: { continuation.resume(returning: read($0)) },
                refuse: { continuation.resume(returning: nil) })
            if !send(question) { continuation.resume(returning: nil) }
        }
    }
}

/// Why a node stopped by itself.
public indirect enum NodeFailure: Error, Sendable, CustomStringConvertible {
    /// More than a third of the power broke the protocol: two certificates exclude one another.
    case safetyHalt(SafetyHalt)
    /// This node's execution disagrees with the chain's.
    case divergence(Divergence)
    /// Somebody else has voted with this node's consensus key, or this node has before its record
    /// was put back to an earlier state.
    case keyInUse(UnknownVote)
    /// The chain goes on under rules that this program does not know.
    case outdated(ProtocolVersion)
    /// Its peers have given it blocks of another chain than the checkpoint's.
    case otherHistory(OtherHistory)
    /// The disk did not do what it must.
    case storage(StorageError)

    public var description: String {
        switch self {
        case .safetyHalt(let halt): halt.description
        case .divergence(let divergence): divergence.description
        case .outdated(let version):
            "the chain has used protocol version \(version.number) (\(version.hash)) since epoch "
                + "\(version.since), which this binary does not support"
        case .keyInUse(let vote):
            "the consensus key is in use elsewhere"
                + (vote.isBeyondRecord ? ", or its home was restored from a backup" : "")
                + ": \(vote)"
        case .otherHistory(let history): history.description
        case .storage(let error): error.description
        }
    }

    /// What an operator does now, where that is more than the description says.
    public var advice: String? {
        switch self {
        case .safetyHalt(let halt): halt.advice
        case .divergence(let divergence): divergence.advice
        case .keyInUse, .outdated, .otherHistory, .storage: nil
        }
    }
}
