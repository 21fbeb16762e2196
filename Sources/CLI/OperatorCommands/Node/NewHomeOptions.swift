import ArgumentParser
import Node

/// The flags of the commands that make a node's home.
struct NewHomeOptions: ParsableArguments {
    @Option(help: "The node's name in logs.")
    var moniker = "node"

    @Option(help: "The listen address for peers, host:port (default: 0.0.0.0:26656).")
    var peerAddress: String?

    @Option(help: "The listen address for the API, host:port (default: 127.0.0.1:7070).")
    var apiAddress: String?

    @Option(help: "Block retention: archive (executes and keeps all blocks), default or small.")
    var keep: String?

    /// The settings that flags name, which also change a home that is there.
    var given: [(flag: String, key: String, value: String)] {
        [
            ("--peer-address", "p2p.listen", peerAddress),
            ("--api-address", "api.listen", apiAddress), ("--keep", DiskSettings.keepKey, keep),
        ].compactMap { flag, key, value in value.map { (flag, key, $0) } }
    }
}
