import Discovery
import NIOCore
import Synchronization

/// The way from a peer to this node. Development chains make it longer, or take it away, to show
/// what comes of that; on all others it is as it is.
public struct Link: Equatable, Sendable {
    public var isCut: Bool
    /// What everything takes longer that comes over it.
    public var delayMilliseconds: Int64

    public init(isCut: Bool = false, delayMilliseconds: Int64 = 0) {
        self.isCut = isCut
        self.delayMilliseconds = delayMilliseconds
    }
}

/// Holds back what a peer sent for as long as its link says. Both ends do so with what they
/// receive, so that a cut looks as in a real network: nothing comes, and after some time each side
/// gives the connection up.
final class LinkHandler: ChannelInboundHandler {
    typealias InboundIn = ByteBuffer
    typealias InboundOut = ByteBuffer

    /// A peer sends for as long as it takes the silence for a slow answer; that is far less.
    private static let heldBytesMax = 64 << 20
    /// How often it is looked whether the link is another one by now.
    private static let lookMilliseconds: Int64 = 10

    private let id: ConnectionID
    private let network: Network
    private var held = CircularBuffer<(arrival: NIODeadline, bytes: ByteBuffer)>()
    private var heldBytes = 0
    private var isWaiting = false

    init(id: ConnectionID, network: Network) {
        self.id = id
        self.network = network
    }

    func channelRead(context: ChannelHandlerContext, data: NIOAny) {
        let bytes = unwrapInboundIn(data)
        held.append((.now(), bytes))
        heldBytes += bytes.readableBytes
        guard heldBytes <= LinkHandler.heldBytesMax else { return context.close(promise: nil) }
        release(context)
    }

    private func release(_ context: ChannelHandlerContext) {
        let link = network.link(of: id)
        let latest = NIODeadline.now() - .milliseconds(link.delayMilliseconds)
        while !link.isCut, let first = held.first, first.arrival <= latest {
            held.removeFirst()
            heldBytes -= first.bytes.readableBytes
            context.fireChannelRead(wrapInboundOut(first.bytes))
        }
        guard !held.isEmpty, !isWaiting else { return }
        isWaiting = true
        context.eventLoop.assumeIsolated().scheduleTask(
            in: .milliseconds(LinkHandler.lookMilliseconds)
        ) { [self] in
            isWaiting = false
            // The connection may have ended meanwhile.
            guard context.channel.isActive else { return }
            release(context)
            context.fireChannelReadComplete()
        }
    }
}

extension Network {
    /// How the ways from peers are from now on; those of all others are open. Only a network whose
    /// configuration says that its links change heeds it.
    public func setLinks(_ links: [PeerID: Link]) {
        let isRestored = state.withLock { state in
            // A peer that is to be heard again is called at once, and not after the pause that a
            // peer gets who could not be reached for long.
            let restored = state.links.filter { $0.value.isCut && links[$0.key]?.isCut != true }
            for peer in restored.keys { state.dialing.hurry(peer, at: .now()) }
            state.links = links
            return !restored.isEmpty
        }
        if isRestored { tell(.lineRestored) }
    }

    /// The link that a connection uses; open until the peer has said who it is.
    func link(of connection: ConnectionID) -> Link {
        state.withLock { state in
            guard !state.links.isEmpty,
                let peer = state.active.first(where: { $0.value.id == connection })?.key
            else { return Link() }
            return state.links[peer] ?? Link()
        }
    }
}
