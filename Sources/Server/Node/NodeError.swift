import Chain
import Cryptography
import Host
import Networking

/// Why a node cannot start.
public enum NodeError: Error, Sendable, CustomStringConvertible {
    case storage(StorageError)
    case invalidGenesis([GenesisProblem])
    /// The data directory belongs to another chain.
    case genesisMismatch(path: String, expected: Digest, found: Digest)
    case otherHistory(OtherHistory)
    /// The record of what the consensus key has signed is gone, or never was on this host.
    case signerRecordMissing(path: String)
    /// The record is there, but its bytes are not what was written.
    case signerRecordDamaged(StorageError)
    case signerClientInUse
    case fewOpenFiles(limit: Int)
    case inconsistentData(path: String, detail: String)
    /// The halt height stopped the replay after a rollback, below the last stored block.
    case replayHalted(state: Height, last: Height)
    /// The genesis continues another chain, and the home has no state of it yet.
    case noState
    /// A setting that only a development chain accepts.
    case developmentOnly(setting: String)
    /// The file that says how a development chain's nodes are placed cannot be followed.
    case invalidConditions(String)

    public var description: String {
        switch self {
        case .storage(let error): error.description
        case .invalidGenesis(let problems):
            "the genesis is invalid: " + problems.map(\.description).joined(separator: "; ")
        case .genesisMismatch(let path, let expected, let found):
            "\(path) belongs to the genesis \(found), not to \(expected)"
        case .otherHistory(let history): history.description
        case .signerRecordMissing(let path):
            "the signing record \(path) is missing, so signing could cause double-signing"
        case .signerRecordDamaged(let error):
            "signing record: \(error)"
        case .signerClientInUse: "another node uses this node's client ID at the signer"
        case .fewOpenFiles(let limit):
            "the process may open \(limit) files, but a node needs at least \(OpenFiles.limitMin)"
        case .inconsistentData(let path, let detail): "\(path): \(detail)"
        case .replayHalted(let state, let last):
            "\(OperationsSettings.haltKey) stopped the replay after block \(state), but the node "
                + "has finalized blocks up to \(last)"
        case .noState: "the genesis continues an earlier chain, whose state is missing"
        case .developmentOnly(let setting):
            "\(setting): only a development chain accepts this setting"
        case .invalidConditions(let problem): "devnet conditions: \(problem)"
        }
    }
}
