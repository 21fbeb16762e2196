import Cryptography
import NIOCore

/// One end of a private request-response connection: the peer handshake, then whole messages, each
/// a little-endian u32 length and a ciphertext. Any fault closes the connection.
final class RequestHandler: ChannelDuplexHandler {
    typealias InboundIn = ByteBuffer
    typealias OutboundIn = [UInt8]
    typealias OutboundOut = ByteBuffer

    enum Event {
        case established
        case message([UInt8], from: PublicKey)
        case closed(PeerFault?)
    }

    private let server: PublicKey?
    private let bytesMax: Int
    private let deliver: (Event, any NIOCore.Channel) -> Void
    private var handshake: SecureHandshake
    private var session: (peer: PublicKey, send: CipherState, receive: CipherState)?
    private var received = ByteBuffer()
    private var fault: PeerFault?

    /// - Parameters:
    ///   - server: the key that a client expects; nil on the server.
    ///   - bytesMax: the limit for incoming messages.
    init(
        _ identity: LocalIdentity, server: PublicKey?, bytesMax: Int,
        deliver: @escaping (Event, any NIOCore.Channel) -> Void
    ) {
        self.server = server
        self.bytesMax = bytesMax
        self.deliver = deliver
        handshake = SecureHandshake(
            role: server == nil ? .responder : .initiator, identity: identity, status: .init(),
            ephemeral: NoiseKey(AgreementKey.random()))
    }

    func channelActive(context: ChannelHandlerContext) {
        if server != nil, let first = try? handshake.begin() { send(first, context) }
    }

    func channelInactive(context: ChannelHandlerContext) {
        deliver(.closed(fault), context.channel)
    }

    func errorCaught(context: ChannelHandlerContext, error: any Error) {
        context.close(promise: nil)
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        received.writeImmutableBuffer(unwrapInboundIn(data))
        do throws(PeerFault) {
            while context.channel.isActive,
                try session == nil ? readHandshake(context) : readMessage(context)
            {}
        } catch {
            fault = error
            context.close(promise: nil)
        }
        received.discardReadBytes()
    }

    func write(context: ChannelHandlerContext, data: NIOAny, promise: EventLoopPromise<Void>?) {
        let message = unwrapOutboundIn(data)
        guard let sealed = try? session?.send.seal(message) else {
            return context.close(promise: promise)
        }
        var buffer = ByteBuffer(integer: UInt32(sealed.count), endianness: .little)
        buffer.writeBytes(sealed)
        context.write(wrapOutboundOut(buffer), promise: promise)
    }

    private func readHandshake(_ context: ChannelHandlerContext) throws(PeerFault) -> Bool {
        guard let bytes = received.readBytes(length: handshake.expectedBytes) else { return false }
        switch try handshake.receive(bytes) {
        case .reply(let reply): send(reply, context)
        case .identified(let peer):
            if let server, server != peer.nodeKey {
                throw .unexpectedPeer(expected: PeerID(server), found: PeerID(peer.nodeKey))
            }
            let end = try handshake.complete()
            if let message = end.message { send(message, context) }
            session = (peer.nodeKey, end.send, end.receive)
            deliver(.established, context.channel)
        }
        return true
    }

    private func readMessage(_ context: ChannelHandlerContext) throws(PeerFault) -> Bool {
        var rest = received
        guard let length = rest.readInteger(endianness: .little, as: UInt32.self) else {
            return false
        }
        guard length <= bytesMax else { throw .frameLength(Int(length)) }
        guard let sealed = rest.readBytes(length: Int(length)) else { return false }
        received = rest
        guard let peer = session?.peer, let message = try? session?.receive.open(sealed) else {
            throw .frameForged
        }
        // Unread responses would otherwise pile up in memory.
        guard context.channel.isWritable else { throw .notReading }
        deliver(.message(message, from: peer), context.channel)
        return true
    }

    private func send(_ bytes: [UInt8], _ context: ChannelHandlerContext) {
        context.writeAndFlush(wrapOutboundOut(ByteBuffer(bytes: bytes)), promise: nil)
    }
}

extension LocalIdentity {
    init(_ key: consuming SigningKey, service: Digest) {
        let holder = KeyHolder(key)
        self.init(
            networkID: service, nodeKey: holder.publicKey, role: .full,
            staticKey: NoiseKey(AgreementKey.random()), sign: holder.sign)
    }
}
