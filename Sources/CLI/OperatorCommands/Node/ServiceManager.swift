import Glibc

/// Tells systemd how far the node is, by the protocol of `sd_notify(3)`: one datagram of lines to
/// the socket that the environment names.
struct ServiceManager {
    /// Of `sun_path`.
    private static let pathBytesMax = 108

    private let path: [UInt8]

    /// Gives nil where no manager waits for a message.
    ///
    /// - Parameter socket: a path, or `@` and a name in the abstract namespace.
    init?(socket: String?) {
        guard let socket, socket.hasPrefix("/") || socket.hasPrefix("@"),
            socket.utf8.count <= Self.pathBytesMax
        else { return nil }
        path = socket.hasPrefix("@") ? [0] + socket.utf8.dropFirst() : Array(socket.utf8)
    }

    /// - Parameter status: one line, which `systemctl status` shows.
    /// - Returns: whether the system took the message.
    func sayReady(_ status: String) -> Bool {
        let file = socket(AF_UNIX, Int32(SOCK_DGRAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard file >= 0 else { return false }
        defer { close(file) }
        let message = Array("READY=1\nSTATUS=\(status)\n".utf8)
        // The length of the address ends an abstract name, so nothing may follow the path.
        let address = withUnsafeBytes(of: sa_family_t(AF_UNIX)) { Array($0) } + path
        // Safe because the system only reads both arrays, within their lengths.
        let sent = address.withUnsafeBytes { bytes in
            sendto(
                file, message, message.count, 0,
                bytes.baseAddress?.assumingMemoryBound(to: sockaddr.self), socklen_t(bytes.count))
        }
        return sent == message.count
    }
}
