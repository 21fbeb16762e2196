import Discovery
import Hummingbird
import Logging
import NIOCore
import Sockets

/// What a route knows of a request besides the request: the connection it came by, if it did.
struct APIContext: RequestContext {
    var coreContext: CoreRequestContextStorage
    let channel: (any Channel)?
    /// Who asks: the other end of the connection, or whom a trusted proxy names.
    var client: IPAddress

    init(source: ApplicationRequestContextSource) {
        coreContext = CoreRequestContextStorage(source: source)
        channel = source.channel
        client = IPAddress(source.channel.remoteAddress) ?? .unknown
    }

    /// Of a question that this process asks itself.
    init(_ parameters: [(key: Substring, value: Substring)], for client: IPAddress) {
        coreContext = CoreRequestContextStorage(source: NoConnection())
        coreContext.parameters = Parameters(parameters)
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

private struct NoConnection: RequestContextSource {
    let logger = Logger(label: "althing") { _ in SwiftLogNoOpLogHandler() }
}
