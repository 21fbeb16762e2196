import ArgumentParser
import Node

/// The flags of the commands that make a node's home.
struct NewHomeOptions: ParsableArguments {
    @Option(help: "The name that logs show.")
    var moniker = "node"

    @Option(help: "Where the node listens for peers, host:port; 0.0.0.0:26656 if not given.")
    var peerAddress: String?

    @Option(help: "Where the node serves its API, host:port; 127.0.0.1:7070 if not given.")
    var apiAddress: String?

    @Option(help: "Which blocks it keeps: archive, which executes all, default or small.")
    var keep: String?

    /// The settings that flags name, which also change a home that is there.
    var given: [(flag: String, key: String, value: String)] {
        [
            ("--peer-address", "p2p.listen", peerAddress),
            ("--api-address", "api.listen", apiAddress), ("--keep", DiskSettings.keepKey, keep),
        ].compactMap { flag, key, value in value.map { (flag, key, $0) } }
    }
}
