import Foundation
import GenesisTool
import Node
import Terminal

/// What to do when another program, often another node, has a port that a node needs.
enum PortAdvice {
    /// The command that takes the next free port instead; nil for any other failure.
    static func hint(
        for error: any Error, _ configuration: NodeConfiguration, home: NodeHome,
        isFree: (Int) -> Bool = PortAdvice.isFree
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
        isFree: (Int) -> Bool = PortAdvice.isFree
    ) -> String? {
        guard let port = (taken.port + 1..<taken.port + 1_000).first(where: isFree) else {
            return nil
        }
        let other = NodeConfiguration.Endpoint(host: taken.host, port: port)
        return Shell.command(["node", "config", "set", key, other.description, "--home", home.path])
    }

    /// Whether nobody listens there on this machine.
    static func isFree(_ port: Int) -> Bool { isFree(port, for: SOCK_STREAM) }

    static func isFreeForDatagrams(_ port: Int) -> Bool { isFree(port, for: SOCK_DGRAM) }

    private static func isFree(_ port: Int, for kind: __socket_type) -> Bool {
        guard let port = UInt16(exactly: port) else { return false }
        let descriptor = socket(AF_INET, Int32(kind.rawValue), 0)
        defer { close(descriptor) }
        // As nodes do: what is left of ended connections takes no port from them. For datagrams
        // the option would share the port.
        var isReused: Int32 = kind == SOCK_STREAM ? 1 : 0
        setsockopt(
            descriptor, SOL_SOCKET, SO_REUSEADDR, &isReused, socklen_t(MemoryLayout<Int32>.size))
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = port.bigEndian
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
    }
}
