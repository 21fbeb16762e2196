import CommandSupport
import Foundation
import GenesisTool
import Node
import Terminal

/// What to do when another program, often another node, has a port that a node needs.
enum PortAdvice {
    /// The command that takes the next free port instead; nil for any other failure.
    static func hint(
        for error: any Error, _ configuration: NodeConfiguration, home: NodeHome,
        isFree: (Int) -> Bool = LocalPort.isFree
    ) -> String? {
        let text = "\(error)"
        guard text.contains("is in use") else { return nil }
        let isOfPeers = text.contains("peer port")
        let (key, taken) =
            if isOfPeers {
                ("p2p.listen", configuration.listen)
            } else if let metrics = configuration.operations.metrics,
                text.hasPrefix("Port \(metrics.port) ")
            {
                (OperationsSettings.metricsKey, metrics)
            } else {
                ("api.listen", configuration.api)
            }
        return command(moving: key, from: taken, home: home, isFree: isFree).map {
            "choose another port: " + $0
        }
    }

    /// The command that gives a setting the next free port; nil if none is near.
    static func command(
        moving key: String, from taken: NodeConfiguration.Endpoint, home: NodeHome,
        isFree: (Int) -> Bool = LocalPort.isFree
    ) -> String? {
        guard let port = (taken.port + 1..<taken.port + 1_000).first(where: isFree) else {
            return nil
        }
        let other = NodeConfiguration.Endpoint(host: taken.host, port: port)
        return Shell.command(["node", "config", "set", key, other.description, "--home", home.path])
    }

}
