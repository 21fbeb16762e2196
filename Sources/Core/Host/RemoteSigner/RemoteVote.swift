import Chain
import Codec
import Consensus
import Cryptography
import Replica

/// A vote for a remote signer to sign. The signer derives the instance ID and the signed bytes
/// itself, so a compromised node can neither misstate the epoch nor get anything else signed.
public struct VoteRequest: CanonicalCodable, Hashable, Sendable, CustomStringConvertible {
    public var key: PublicKey
    var epoch: Epoch
    var base: Digest
    var validators: Digest
    var view: View
    var seat: UInt16
    var statement: Statement
    /// The node needs no more votes up to this view, so the signer may prune them.
    var floor: View

    public var description: String { "\(statement.kind) in view \(view) of epoch \(epoch)" }

    public func intent(on chain: ChainID) -> VoteIntent {
        VoteIntent(
            instance: Instance.id(of: chain, epoch, base: base, validators: validators),
            epoch: epoch, view: view, signer: seat, statement: statement)
    }
}

extension VoteRequest {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        (key, epoch, base, validators) = try reader.read()
        (view, seat, floor) = try reader.read()
        guard let statement = try Statement(kind: reader.read(), candidate: reader.read()) else {
            throw .invalidValue(type: "VoteRequest")
        }
        self.statement = statement
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(key, epoch, base, validators)
        writer.write(view, seat, floor, statement.kind, statement.candidate)
    }
}

/// A vote that awaits the remote signer's reply.
public struct RemoteVote: Sendable {
    public let request: VoteRequest
    private let instance: Instance

    /// Nil if the vote belongs to another instance.
    init?(_ intent: VoteIntent, in instance: Instance, floor: View) {
        guard intent.instance == instance.id,
            let key = instance.validators.validator(at: intent.signer)?.key
        else { return nil }
        self.instance = instance
        request = VoteRequest(
            key: key, epoch: instance.epoch, base: instance.base.hash,
            validators: instance.validators.hash, view: intent.view, seat: intent.signer,
            statement: intent.statement, floor: floor)
    }

    /// The replica's input for a reply. An invalid signature counts as a refusal, because peers
    /// would ban the node for sending it.
    public func outcome(of reply: SignerReply, signatures: SignatureCheck) -> ReplicaInput {
        if case .signed(let signature) = reply {
            let vote = Vote(
                epoch: request.epoch, view: request.view, signer: request.seat,
                statement: request.statement, signature: signature)
            if let verified = try? Verified(vote, in: instance, signatures: signatures) {
                return .signed(verified)
            }
        }
        return .refused(instance: instance.id, kind: request.statement.kind, view: request.view)
    }
}
