import Foundation

package enum LocalPort {
    /// Whether nobody listens there on this machine.
    package static func isFree(_ port: Int) -> Bool { isFree(port, for: SOCK_STREAM) }

    package static func isFreeForDatagrams(_ port: Int) -> Bool { isFree(port, for: SOCK_DGRAM) }

    /// Whether the text is 0.0.0.0 or one of this machine's IPv4 addresses.
    package static func canListen(on host: String) -> Bool {
        isFree(0, for: SOCK_STREAM, on: host)
    }

    private static func isFree(
        _ port: Int, for kind: __socket_type, on host: String = "0.0.0.0"
    ) -> Bool {
        var address = sockaddr_in()
        guard let port = UInt16(exactly: port), inet_pton(AF_INET, host, &address.sin_addr) == 1
        else { return false }
        let descriptor = socket(AF_INET, Int32(kind.rawValue), 0)
        defer { close(descriptor) }
        // As nodes do: what is left of ended connections takes no port from them. For datagrams
        // the option would share the port.
        var isReused: Int32 = kind == SOCK_STREAM ? 1 : 0
        setsockopt(
            descriptor, SOL_SOCKET, SO_REUSEADDR, &isReused, socklen_t(MemoryLayout<Int32>.size))
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = port.bigEndian
        return withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
    }
}
