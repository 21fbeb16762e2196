import Foundation
import Host
import Storage

/// Where a node keeps what is its own.
public struct HomeFolder: Equatable, Sendable {
    public let path: String

    public init(path: String) {
        self.path = path
    }

    public var configuration: String { path + "/althing.toml" }
    public var genesis: String { path + "/genesis.json" }
    /// The accounts of this home's user.
    public var keys: String { path + "/keys" }
    /// The consensus key and the record of what it signed.
    public var signer: String { path + "/signer" }
    public var consensusKey: String { signer + "/consensus.json" }
    public var signedVotes: String { signer + "/signed-votes" }
    /// The key by which a remote signer knows the node.
    var signerClientKey: String { signer + "/client.json" }
    /// The public consensus key of the validator that this node last served.
    public var validator: String { path + "/validator" }
    /// The key by which peers know the node.
    public var networkKey: String { path + "/network.json" }
    /// The peers that the node has reached.
    public var peers: String { path + "/peers" }
    /// The roots of the documents that the node wants nothing to do with.
    public var refusedDocuments: String { path + "/documents.refused" }
    public var data: String { path + "/data" }
    /// How often the node has started without getting on.
    public var starts: String { data + "/starts" }
    /// The divergence that ended the last run.
    public var divergence: String { data + "/divergence" }
    public var documents: String { data + "/documents" }
    public var database: String { data + "/db" }
    public var voteLog: String { data + "/log" }
    public var snapshots: SnapshotShelf<SystemFiles> {
        SnapshotShelf(root: data + "/snapshots", on: SystemFiles())
    }
}
