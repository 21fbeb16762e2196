import Discovery
import Dispatch
import Glibc
import NIOCore
import Sockets
import Synchronization

/// The UDP socket of a node, with a queue of its own so that no flood delays a vote.
///
/// It is no channel of NIO, which closes one for good when a single destination has no route; and
/// strangers choose the destinations.
final class DatagramSocket: Sendable {
    private struct Open {
        let descriptor: Int32
        let source: any DispatchSourceRead
    }

    private let isIPv6: Bool
    private let open: Mutex<Open?>
    private let closed: EventLoopFuture<Void>

    /// - Parameter receive: takes each datagram, one after the other.
    init(
        at address: SocketAddress, on loop: any EventLoop,
        receive: @escaping @Sendable ([UInt8], IPEndpoint) -> Void
    ) throws(IOError) {
        isIPv6 = address.protocol == .inet6
        let kind = SOCK_DGRAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue
        let descriptor = socket(isIPv6 ? AF_INET6 : AF_INET, Int32(kind), 0)
        guard descriptor >= 0 else { throw IOError(errnoCode: errno, reason: "socket") }
        // Safe because the call only reads the address, within the length that comes with it.
        guard unsafe address.withSockAddr({ bind(descriptor, $0, socklen_t($1)) }) == 0 else {
            let error = IOError(errnoCode: errno, reason: "bind")
            Glibc.close(descriptor)
            throw error
        }
        let promise = loop.makePromise(of: Void.self)
        closed = promise.futureResult
        let source = DispatchSource.makeReadSource(
            fileDescriptor: descriptor, queue: DispatchQueue(label: "datagrams"))
        source.setEventHandler { Self.read(descriptor, receive) }
        source.setCancelHandler {
            Glibc.close(descriptor)
            promise.succeed()
        }
        source.activate()
        open = Mutex(Open(descriptor: descriptor, source: source))
    }

    /// What cannot be sent is lost, as any datagram may be.
    func send(_ bytes: [UInt8], to endpoint: IPEndpoint) {
        guard isIPv6 || endpoint.address.isIPv4 else { return }
        let address = endpoint.socketAddress(isMapped: isIPv6)
        open.withLock { open in
            guard let descriptor = open?.descriptor else { return }
            // Safe because the call only reads, within the lengths that it is given.
            _ = unsafe address.withSockAddr {
                sendto(descriptor, bytes, bytes.count, 0, $0, socklen_t($1))
            }
        }
    }

    /// Returns when the port is free.
    func close() async {
        open.withLock { open in
            open?.source.cancel()
            open = nil
        }
        try? await closed.get()
    }

    private static func read(_ descriptor: Int32, _ receive: ([UInt8], IPEndpoint) -> Void) {
        // With one byte more than a packet may have, a longer one is refused and not cut.
        var buffer = [UInt8](repeating: 0, count: PeerPacket.bytesMax + 1)
        for _ in 0..<64 {
            var storage = sockaddr_storage()
            var length = socklen_t(MemoryLayout<sockaddr_storage>.size)
            // Safe because the call fills buffer and address within the lengths that it is given,
            // and the storage has room for an address of either family.
            let (count, sender) = unsafe withUnsafeMutableBytes(of: &storage) { raw in
                let address = raw.baseAddress?.assumingMemoryBound(to: sockaddr.self)
                let count = recvfrom(descriptor, &buffer, buffer.count, 0, address, &length)
                return (count, address.flatMap { IPEndpoint(SocketAddress(system: $0)) })
            }
            guard count >= 0 else { return }
            if let sender { receive(Array(buffer.prefix(count)), sender) }
        }
    }
}

extension SocketAddress {
    /// Of an address that the system has written; nil unless it is an IP address.
    init?(system address: UnsafePointer<sockaddr>) {
        // Safe because the family says which structure lies there.
        let raw = unsafe UnsafeRawPointer(address)
        switch unsafe Int32(raw.loadUnaligned(as: sa_family_t.self)) {
        case AF_INET: self.init(unsafe raw.loadUnaligned(as: sockaddr_in.self))
        case AF_INET6: self.init(unsafe raw.loadUnaligned(as: sockaddr_in6.self))
        default: return nil
        }
    }
}
