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

    /// Tells the system from which of its addresses an answer leaves: a control message as
    /// `recvmsg` gave it (`IP_PKTINFO` in ip(7), `IPV6_PKTINFO` in RFC 3542). A machine with
    /// several would else answer from its first, and the asker would not take that.
    struct Source: Sendable {
        fileprivate var control: [UInt8] = []
    }

    typealias Receive = @Sendable (_ bytes: [UInt8], _ sender: IPEndpoint, _ source: Source) -> Void

    private let isIPv6: Bool
    private let open: Mutex<Open?>
    private let closed: EventLoopFuture<Void>

    /// - Parameter receive: takes each datagram, one after the other.
    init(at address: SocketAddress, on loop: any EventLoop, receive: @escaping Receive)
        throws(IOError)
    {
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
        let (level, option) = isIPv6 ? (IPPROTO_IPV6, IPV6_RECVPKTINFO) : (IPPROTO_IP, IP_PKTINFO)
        var isOn: Int32 = 1
        // Safe because the call only reads the number. Without the option the system chooses.
        _ = unsafe setsockopt(descriptor, Int32(level), option, &isOn, 4)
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
    func send(_ bytes: [UInt8], to endpoint: IPEndpoint, from source: Source = Source()) {
        guard isIPv6 || endpoint.address.isIPv4 else { return }
        // Safe because the bytes are copied within the length that comes with them.
        var name = unsafe endpoint.socketAddress(isMapped: isIPv6).withSockAddr {
            Array(UnsafeRawBufferPointer(start: $0, count: $1))
        }
        var (bytes, control) = (bytes, source.control)
        open.withLock { open in
            guard let descriptor = open?.descriptor else { return }
            _ = Self.withMessage(&bytes, &name, &control) { unsafe sendmsg(descriptor, &$0, 0) }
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

    private static func read(_ descriptor: Int32, _ receive: Receive) {
        // With one byte more than a packet may have, a longer one is refused and not cut.
        var buffer = [UInt8](repeating: 0, count: PeerPacket.bytesMax + 1)
        var name = [UInt8](repeating: 0, count: MemoryLayout<sockaddr_storage>.size)
        for _ in 0..<64 {
            var control = [UInt8](repeating: 0, count: 64)
            let (count, controlCount) = withMessage(&buffer, &name, &control) {
                (unsafe recvmsg(descriptor, &$0, 0), Int($0.msg_controllen))
            }
            guard count >= 0 else { return }
            // Safe because the storage has room for an address of either family.
            let address = unsafe name.withUnsafeBytes { raw in
                raw.baseAddress.flatMap { SocketAddress(system: $0) }
            }
            guard let sender = IPEndpoint(address) else { continue }
            receive(
                Array(buffer.prefix(count)), sender, source(Array(control.prefix(controlCount))))
        }
    }

    /// The message without its interface, since the way back may lead through another one.
    private static func source(_ control: [UInt8]) -> Source {
        let header = MemoryLayout<cmsghdr>.size
        // Of IPv4 it has 12 bytes and begins with the interface; of IPv6 20, and ends with it.
        let interface = control.count >= header + 20 ? header + 16 : header
        guard control.count >= interface + 4 else { return Source() }
        var control = control
        control.replaceSubrange(interface..<interface + 4, with: [0, 0, 0, 0])
        return Source(control: control)
    }

    /// Safe because each pointer comes with the length of its array, and none outlives the call.
    private static func withMessage<Result>(
        _ bytes: inout [UInt8], _ name: inout [UInt8], _ control: inout [UInt8],
        _ call: (inout msghdr) -> Result
    ) -> Result {
        unsafe bytes.withUnsafeMutableBytes { bytes in
            name.withUnsafeMutableBytes { name in
                control.withUnsafeMutableBytes { control in
                    var vector = iovec(iov_base: bytes.baseAddress, iov_len: bytes.count)
                    return withUnsafeMutablePointer(to: &vector) { vector in
                        var message = msghdr(
                            msg_name: name.baseAddress, msg_namelen: socklen_t(name.count),
                            msg_iov: vector, msg_iovlen: 1, msg_control: control.baseAddress,
                            msg_controllen: control.count, msg_flags: 0)
                        return call(&message)
                    }
                }
            }
        }
    }
}

extension SocketAddress {
    /// Of an address that the system has written; nil unless it is an IP address.
    init?(system raw: UnsafeRawPointer) {
        // Safe because the family says which structure lies there.
        switch unsafe Int32(raw.loadUnaligned(as: sa_family_t.self)) {
        case AF_INET: self.init(unsafe raw.loadUnaligned(as: sockaddr_in.self))
        case AF_INET6: self.init(unsafe raw.loadUnaligned(as: sockaddr_in6.self))
        default: return nil
        }
    }
}
