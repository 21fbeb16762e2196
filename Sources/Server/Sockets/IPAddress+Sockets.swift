import Discovery
import NIOCore

// Addresses as the system reads and writes them.
extension IPAddress {
    /// Nil for a socket that has no IP address.
    public init?(_ address: SocketAddress?) {
        switch address {
        case .v4(let v4)?:
            // Safe because `sockaddr_in` has its address at byte 4, on every system.
            self.init(unsafe withUnsafeBytes(of: v4.address) { Array($0[4..<8]) })
        case .v6(let v6)?:
            // Safe because `sockaddr_in6` has its address at byte 8, on every system.
            self.init(unsafe withUnsafeBytes(of: v6.address) { Array($0[8..<24]) })
        case .unixDomainSocket?, nil: return nil
        }
    }

    /// Nil for a name.
    public init?(text: String) {
        // The system's reader stops at a zero byte.
        guard !text.utf8.contains(0) else { return nil }
        self.init(try? SocketAddress(ipAddress: text, port: 0))
    }

    public var text: String { IPEndpoint(self, port: 0).socketAddress().ipAddress ?? "::" }
}

extension IPRange {
    /// From `10.0.0.7`, `10.0.0.0/8` or `fd00::/8`.
    public init?(text: String) {
        let parts = text.split(separator: "/", omittingEmptySubsequences: false)
        guard (1...2).contains(parts.count), let address = IPAddress(text: String(parts[0])) else {
            return nil
        }
        let most = address.isIPv4 ? 32 : 128
        let digits = parts.count == 2 ? parts[1] : "\(most)"
        guard digits.allSatisfy(\.isNumber), let bitCount = Int(digits), bitCount <= most else {
            return nil
        }
        self.init(address, bitCount: bitCount)
    }

    public var text: String { "\(first.text)/\(bitCount)" }
}

extension IPEndpoint {
    public init?(_ socket: SocketAddress?) {
        guard let address = IPAddress(socket), let port = socket?.port else { return nil }
        self.init(address, port: UInt16(clamping: port))
    }

    /// - Parameter isMapped: whether an IPv4 address is wanted as an IPv6 socket takes it.
    public func socketAddress(isMapped: Bool = false) -> SocketAddress {
        let prefix: [UInt8] =
            isMapped && address.isIPv4 ? Array(repeating: 0, count: 10) + [255, 255] : []
        let bytes = ByteBuffer(bytes: prefix + address.bytes)
        guard let socket = try? SocketAddress(packedIPAddress: bytes, port: Int(port)) else {
            preconditionFailure("an address has 4 or 16 bytes")
        }
        return socket
    }
}
