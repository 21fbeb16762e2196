import Codec
import Discovery
import Foundation
import HomeDirectory
import Networking
import ServiceLifecycle

/// The peers that the node has reached, for its next start. The file is a help and no record: one
/// that cannot be read is an empty one, and one that cannot be written is left as it is.
struct PeersFile {
    let path: String

    func read() -> ReachedPeers {
        FileManager.default.contents(atPath: path).flatMap {
            try? ReachedPeers(decoding: Array($0))
        }
            ?? ReachedPeers()
    }

    /// A node that has lost all its peers keeps those of better times.
    func write(_ peers: ReachedPeers) {
        guard !peers.entries.isEmpty else { return }
        try? DurableFile.replace(path, with: peers.encoded(), access: HomeEntry.peers.access)
    }

    /// Writes every ten minutes, and when the node stops.
    func follow(_ network: Network) async {
        await cancelWhenGracefulShutdown {
            while (try? await Task.sleep(for: .seconds(600))) != nil { write(network.reachedPeers) }
        }
        write(network.reachedPeers)
    }
}
