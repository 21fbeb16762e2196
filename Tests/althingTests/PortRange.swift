import Foundation
import Terminal

/// Twenty ports for the nodes of a test and as many a hundred above them, on the loopback and below
/// those that the system gives to connections. Tests that run at once, also of another checkout,
/// have others.
final class PortRange: Sendable {
    let first: Int
    /// Bound to the first of them for as long as the value lives; the nodes leave it alone.
    private let descriptor: Int32

    init() throws {
        // A range stays taken for a minute after its last connection.
        for block in 0..<15 {
            for part in 0..<5 {
                let port = 23_000 + 200 * block + 20 * part
                if let descriptor = PortRange.bind(port) {
                    guard PortRange.isFree(after: port) else {
                        close(descriptor)
                        continue
                    }
                    self.descriptor = descriptor
                    first = port + 1
                    return
                }
            }
        }
        throw CommandError("ports.taken", "no ports are free from 23000 to 25999")
    }

    deinit { close(descriptor) }

    /// Listens on one free port outside the ranges, of which there are too few for every stub.
    static func singleListener() throws -> (socket: Int32, port: Int) {
        for port in 26_000..<26_600 {
            guard let socket = bind(port) else { continue }
            if listen(socket, 8) == 0 { return (socket, port) }
            close(socket)
        }
        throw CommandError("ports.taken", "no port is free from 26000 to 26599")
    }

    /// Whether no other program has one of the ports that a test's nodes will take.
    private static func isFree(after port: Int) -> Bool {
        (1..<20).flatMap { [port + $0, port + 100 + $0] }.allSatisfy { port in
            guard let descriptor = bind(port) else { return false }
            close(descriptor)
            return true
        }
    }

    private static func bind(_ port: Int) -> Int32? {
        let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0)
        var address = sockaddr_in()
        address.sin_family = sa_family_t(AF_INET)
        address.sin_port = UInt16(port).bigEndian
        address.sin_addr.s_addr = UInt32(0x7F00_0001).bigEndian
        let isBound = withUnsafePointer(to: &address) { pointer in
            pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                Foundation.bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
            }
        }
        guard isBound else {
            close(descriptor)
            return nil
        }
        return descriptor
    }
}
