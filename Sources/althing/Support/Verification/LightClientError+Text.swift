import Chain
import LightClient

extension LightClientError {
    /// Why a proof is not taken, for people.
    var sentence: String {
        switch self {
        case .needsEpochs(let epoch): "it does not show the validators of epoch \(epoch)"
        case .forgottenEpoch(let header):
            "block \(header.height) is older than what this home follows"
        case .invalidGenesis: "its genesis is none"
        case .otherCheckpoint(.none): "the epoch of the checkpoint has not ended there"
        case .otherCheckpoint(.some): "the epoch of the checkpoint ended with another block there"
        case .otherChain: "it is of another chain with the same name"
        case .otherValidators(let epoch): "epoch \(epoch) has other validators than were elected"
        case .otherEpoch(let header): "block \(header.height) is not the end of its epoch"
        case .otherParent(let header): "block \(header.height) has another parent"
        case .otherFinalization(let header), .notFinal(let header, _):
            "no quorum of the validators signed block \(header.height)"
        case .fromFuture(let header): "block \(header.height) is from the future"
        case .notInState, .repeatedRecord: "the state that was signed says something else"
        }
    }

    /// What the person can do about it.
    var advice: String {
        switch self {
        case .fromFuture: "is this machine's clock right?"
        case .forgottenEpoch, .needsEpochs, .otherCheckpoint:
            "ask another node, or begin with a newer --checkpoint"
        case .otherChain, .otherValidators:
            "ask another node; if the network was founded anew, delete its file in the folder "
                + "`light` of your home, and replace the genesis.json if the home has one"
        case .invalidGenesis, .otherEpoch, .otherParent, .otherFinalization, .notFinal, .notInState,
            .repeatedRecord:
            "do not trust this node; ask another one"
        }
    }
}
