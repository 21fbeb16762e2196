import NIOCore

/// What others may tell a connection's handler, from any thread.
enum ConnectionSignal: Sendable {
    /// Messages wait in the outbox.
    case wake
    /// The connection before this one has ended: speak.
    case activate
    /// Ask the peer at once whether it lives.
    case nudge
    /// Close if the handshake has not ended: others need its place.
    case giveWay
    /// Close; with a goodbye when this node means it, without when another connection stays.
    case close(sayGoodbye: Bool)
}

/// One connection as all threads may see it.
final class PeerConnection: Sendable {
    let id: ConnectionID
    let channel: any NIOCore.Channel
    let outbox: Outbox

    init(id: ConnectionID, channel: any NIOCore.Channel, outbox: Outbox) {
        self.id = id
        self.channel = channel
        self.outbox = outbox
    }

    /// Each event loop is woken once, and only after all have the message: it may take the sender's
    /// core.
    static func send(
        _ message: [UInt8], on channel: Channel, over connections: [PeerConnection]
    ) -> [SendOutcome] {
        var asleep: [any NIOCore.Channel] = []
        let outcomes = connections.map { connection in
            let (outcome, mustWake) = connection.outbox.enqueue(message, on: channel)
            if mustWake { asleep.append(connection.channel) }
            return outcome
        }
        while let loop = asleep.first?.eventLoop {
            let own = asleep.filter { $0.eventLoop === loop }
            asleep.removeAll { $0.eventLoop === loop }
            loop.execute {
                for channel in own {
                    channel.pipeline.fireUserInboundEventTriggered(ConnectionSignal.wake)
                }
            }
        }
        return outcomes
    }

    /// Always through the loop's queue, also from the loop itself, whose handler may be at work.
    func signal(_ signal: ConnectionSignal) {
        channel.eventLoop.execute { [channel] in
            channel.pipeline.fireUserInboundEventTriggered(signal)
        }
    }
}
