import Glibc
import HTTPTypes
import HummingbirdCore
import Logging
import NIOCore
import NIOHTTP1
import NIOPosix
import ServiceLifecycle
import UnixSignals

/// Serves HTTP on one port, and adds what RFC 9110 asks of every answer: the date, and no body for
/// `HEAD`.
///
/// It stands on Hummingbird's core. The rest of that framework would bring a file system, tracing
/// and metrics, none of which a node uses, and a tenth of the first build's time.
struct Listener: Sendable {
    let host: String
    let port: Int
    var connectionsMax: Int?
    /// Those at which it stops gracefully; none where its caller sees to that.
    var signals: [UnixSignal] = []
    let onListening: @Sendable (any Channel) async -> Void
    let respond: @Sendable (Request, any Channel) async throws -> Response

    /// Ends the connection, where the library would begin a second answer.
    private struct BrokenRequest: Error {}

    /// Serves until it is stopped gracefully or the task is cancelled.
    ///
    /// - Parameter channels: sets up each connection around what answers its requests.
    /// - Throws: `ServerError` if it cannot listen.
    func run<Child: ServerChildChannel>(
        channels: (@escaping HTTPChannelHandler.Responder) -> Child
    ) async throws where Child.Value == HTTP1Channel.Value {
        // What the library tells about itself is of no use to operators.
        var logger = Logger(label: "althing.http")
        logger.logLevel = .critical
        let configuration = ServerConfiguration(
            address: .hostname(host, port: port),
            availableConnectionsDelegate: connectionsMax.map {
                MaximumAvailableConnections($0, logger: logger)
            })
        let connection = channels { request, writer, channel in
            let response = try await response(to: request, on: channel)
            do {
                try await writer.write(response: response.head, body: response.body)
            } catch is HTTPParserError {
                throw BrokenRequest()
            }
        }
        let server = HummingbirdCore.Server(
            childChannelSetup: ClosingChannel(base: connection), configuration: configuration,
            onServerRunning: onListening, eventLoopGroup: MultiThreadedEventLoopGroup.singleton,
            logger: logger)
        do {
            try await ServiceGroup(
                services: [server], gracefulShutdownSignals: signals, logger: logger
            ).run()
        } catch let error as IOError where error.errnoCode == EADDRINUSE {
            throw ServerError.portInUse(host: host, port: port)
        } catch let error where error is IOError || error is SocketAddressError {
            throw ServerError.cannotListen(host: host, port: port, reason: "\(error)")
        } catch is SocketAddressError.UnknownHost {
            throw ServerError.cannotListen(host: host, port: port, reason: "unknown host")
        }
    }

    private func response(to request: Request, on channel: any Channel) async throws -> Response {
        var response: Response
        do {
            response = try await respond(request, channel)
        } catch let error as HTTPParserError {
            // The library answers this with 400, and ends the connection.
            throw error
        } catch is NIOTooManyBytesError {
            response = Response(status: .contentTooLarge)
        } catch {
            response = Response(status: .internalServerError)
        }
        response.headers[.date] = Listener.date(secondsSince1970: time(nil))
        return request.method == .head ? response.createHeadResponse() : response
    }

    /// As RFC 9110, section 5.6.7, writes it. The program sets no locale, so the names are English.
    static func date(secondsSince1970: Int) -> String {
        var (seconds, parts) = (secondsSince1970, tm())
        gmtime_r(&seconds, &parts)
        var text = [CChar](repeating: 0, count: 64)
        let count = strftime(&text, text.count, "%a, %d %b %Y %H:%M:%S GMT", &parts)
        return String(decoding: text[..<count].map { UInt8(bitPattern: $0) }, as: UTF8.self)
    }
}
