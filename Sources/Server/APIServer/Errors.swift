import API
import Chain
import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOHTTP1
import StateQueries

/// Why the server could not start.
public enum ServerError: Error, Equatable, Sendable, CustomStringConvertible {
    case portInUse(host: String, port: Int)
    case cannotListen(host: String, port: Int, reason: String)

    public var description: String {
        switch self {
        case .portInUse(let host, let port):
            "Port \(port) on \(host) is in use by another process."
        case .cannotListen(let host, let port, let reason):
            "Cannot listen on port \(port) of \(host): \(reason)"
        }
    }
}

/// - Parameter document: a problem's, perhaps with more fields.
func problemResponse(_ document: some Encodable, status: UInt16) -> Response {
    let status = HTTPResponse.Status(named: status)
    var response = jsonResponse(document, status: status)
    response.headers[.contentType] = "application/problem+json"
    if status == .tooManyRequests || status == .serviceUnavailable {
        response.headers[.retryAfter] = "1"
    }
    return response
}

extension HTTPResponse.Status {
    /// With its usual words, which an integer literal leaves out.
    fileprivate init(named code: UInt16) {
        self.init(
            code: Int(code),
            reasonPhrase: HTTPResponseStatus(statusCode: Int(code)).reasonPhrase)
    }
}

extension Problem {
    func response() -> Response {
        var response = problemResponse(document, status: kind.status)
        if let retrySeconds { response.headers[.retryAfter] = String(retrySeconds) }
        if closesConnection {
            response.headers[.connection] = "close"
        }
        return response
    }
}
