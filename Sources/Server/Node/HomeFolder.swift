import Cryptography
import Foundation
import HomeDirectory
import Host
import Storage

/// Where a node keeps what is its own.
public struct HomeFolder: Equatable, Sendable {
    public let path: String

    public init(path: String) {
        self.path = path
    }

    public var configuration: String { HomeEntry.configuration.path(in: path) }
    public var genesis: String { HomeEntry.genesis.path(in: path) }
    /// The accounts of this home's user.
    public var keys: String { HomeEntry.keys.path(in: path) }
    /// The consensus key and the record of what it signed.
    public var signer: String { HomeEntry.signer.path(in: path) }
    public var consensusKey: String { HomeEntry.consensusKey.path(in: path) }
    public var signedVotes: String { HomeEntry.signedVotes.path(in: path) }
    /// The key by which a remote signer knows the node.
    var signerClientKey: String { HomeEntry.signerClientKey.path(in: path) }
    /// The public consensus key of the validator that this node last served.
    public var validator: String { HomeEntry.validator.path(in: path) }
    /// The key by which peers know the node.
    public var networkKey: String { HomeEntry.networkKey.path(in: path) }
    /// The peers that the node has reached.
    public var peers: String { HomeEntry.peers.path(in: path) }
    /// The roots of the documents that the node wants nothing to do with.
    public var refusedDocuments: String { HomeEntry.refusedDocuments.path(in: path) }
    public var data: String { HomeEntry.data.path(in: path) }
    /// How often the node has started without getting on.
    public var starts: String { HomeEntry.starts.path(in: path) }
    /// The divergence that ended the last run.
    public var divergence: String { HomeEntry.divergence.path(in: path) }
    public var documents: String { HomeEntry.documents.path(in: path) }
    public var database: String { HomeEntry.database.path(in: path) }
    public var voteLog: String { HomeEntry.voteLog.path(in: path) }
    public var snapshots: SnapshotShelf<SystemFiles> {
        SnapshotShelf(root: HomeEntry.snapshots.path(in: path), on: SystemFiles())
    }

    /// The last state of an earlier chain, with which clients prove what a restart undid.
    public func restartState(of ancestor: Digest) -> SnapshotFolder<SystemFiles> {
        SnapshotFolder(
            path: "\(HomeEntry.restarts.path(in: path))/\(ancestor.hex)", on: SystemFiles())
    }
}
