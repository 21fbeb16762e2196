import Chain
import LightClient

extension LightClientError {
    /// Why a proof is not taken, for people.
    var sentence: String {
        switch self {
        case .needsEpochs(let epoch): "the validator set of epoch \(epoch) is missing"
        case .forgottenEpoch(let header):
            "block \(header.height) is beyond the trusting period, and its validators have left"
        case .invalidGenesis: "its genesis is invalid, or of a newer protocol version"
        case .otherCheckpoint(.none): "the checkpoint's epoch has not ended on that node"
        case .otherCheckpoint(.some): "the node's history does not match the checkpoint"
        case .otherChain: "it belongs to a different chain with the same chain ID"
        case .otherValidators(let epoch):
            "the validator set of epoch \(epoch) does not match the elected set"
        case .otherEpoch(let header): "block \(header.height) is not the last block of its epoch"
        case .otherParent(let header): "block \(header.height) has the wrong parent"
        case .otherFinalization(let header), .notFinal(let header, _):
            "block \(header.height) is not signed by a quorum"
        case .fromFuture(let header): "block \(header.height) has a timestamp in the future"
        case .notInState, .repeatedRecord: "the response does not match the signed state"
        }
    }

    /// What the person can do about it.
    var advice: String {
        switch self {
        case .fromFuture: "check this machine's clock"
        case .forgottenEpoch: "use --no-verify with a node that you trust"
        case .needsEpochs, .otherCheckpoint:
            "use another node, or pass a newer --checkpoint"
        case .otherChain, .otherValidators:
            "use another node. If the chain was replaced, or a devnet was restored, pin it again: "
                + NextCommand.text(["genesis", "follow"])
        case .invalidGenesis: "update this binary, or use another node"
        case .otherEpoch, .otherParent, .otherFinalization, .notFinal, .notInState,
            .repeatedRecord:
            "do not trust this node; use another one"
        }
    }
}
