import Discovery
import NIOCore
import Sockets
import StateQueries

/// What a route knows of a request besides the request: the connection it came by, if it did.
struct APIContext: Sendable {
    let channel: (any Channel)?
    /// Who asks: the other end of the connection, or whom a trusted proxy names.
    var client: IPAddress
    /// What stands in the path for the route's parameters.
    var path = PathParameters()
    var bill: Throttle.Bill?

    init(_ channel: any Channel) {
        self.channel = channel
        client = IPAddress(channel.remoteAddress) ?? .unknown
    }

    /// Of a question that this process asks itself.
    init(for client: IPAddress) {
        channel = nil
        self.client = client
    }

    /// Ends the connection after the answer had time to leave.
    func closeSoon() {
        channel?.eventLoop.scheduleTask(in: .seconds(1)) { [channel] in
            channel?.close(promise: nil)
        }
    }
}
