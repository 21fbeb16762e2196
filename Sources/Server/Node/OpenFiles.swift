import APIServer
import Chain
import Glibc
import Host
import Networking
import Storage

/// How many files and connections the process may have open at once, and who gets them.
///
/// A database that cannot open a file ends the process. So what it and the peers need is kept free,
/// and clients of the API share the rest.
struct OpenFiles: Hashable, Sendable {
    /// Besides its open tables, RocksDB needs its logs and the files that it compacts. The tree
    /// of a large state has a file per shard, and recent versions can keep as many replaced ones.
    private static let databaseExtra = 64 + 2 * TreeStore.shardCount
    /// Logs, locks and what the event loops wait on.
    private static let ownMax = 64
    /// More than all need together: some systems allow a billion, and some libraries count to the
    /// limit.
    private static let wanted: rlim_t = 65_536

    /// With fewer, even a small database and a few peers can end the process.
    static let limitMin = 128

    /// What the system allows the process.
    let limit: Int

    /// Takes as many as the system gives without asking anybody: shells and services begin with
    /// 1,024, and may have far more. To be called before the database opens its first file.
    static func raiseLimit() -> OpenFiles {
        var limits = rlimit()
        let resource = __rlimit_resource_t(RLIMIT_NOFILE.rawValue)
        guard getrlimit(resource, &limits) == 0 else { return OpenFiles(limit: 1_024) }
        let now = limits.rlim_cur
        limits.rlim_cur = max(now, min(limits.rlim_max, wanted))
        let isRaised = setrlimit(resource, &limits) == 0
        return OpenFiles(limit: Int(clamping: isRaised ? limits.rlim_cur : now))
    }

    func checked() throws(NodeError) -> OpenFiles {
        guard limit >= Self.limitMin else { throw .fewOpenFiles(limit: limit) }
        return self
    }

    /// How many connections the API may have, at most `wanted`.
    func connectionsOfAPI(wanted: Int, peers: NetworkLimits) -> Int {
        // Validators always have a place.
        let ofPeers =
            peers.inboundPeersMax + peers.guestsMax + peers.outboundPeersMax
            + peers.pendingHandshakesMax + Limits.validatorsMax
        let ofDatabase = Database.openTablesMax(fileLimit: limit) + OpenFiles.databaseExtra
        let taken = ofDatabase + OpenFiles.ownMax + ofPeers + Server.closingMax
        // Its operator can ask it how it is, whatever the system allows.
        return min(wanted, max(OpenFiles.connectionsMin, limit - taken))
    }

    private static let connectionsMin = 16
}
