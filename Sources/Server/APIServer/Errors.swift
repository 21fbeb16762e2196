import API
import Chain
import HTTPTypes
import HummingbirdCore
import NIOCore
import NIOHTTP1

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

/// An answer that is no success, in the form of RFC 9457.
struct Problem: Error, Equatable {
    let kind: ProblemKind
    let detail: String
    var hint: String?
    var details: [String: String] = [:]
    /// What the refusal of a transaction is about.
    var facts: [String: FactJSON]?
    /// Whether the connection is of no more use: the rest of a request is still on its way.
    var closesConnection = false
    var retrySeconds: Int?

    init(
        _ kind: ProblemKind, _ detail: String, hint: String? = nil,
        details: [String: String] = [:], closesConnection: Bool = false
    ) {
        self.kind = kind
        self.detail = detail
        self.hint = hint
        self.details = details
        self.closesConnection = closesConnection
    }

    /// A transaction that is not taken.
    init(_ refusal: Refusal, _ chain: ChainDescription, _ dates: DeadlineDates) {
        // The node has no room for it now; nothing is wrong with the transaction.
        let isBusy = ["pool.busy", "pool.full", "node.stopping"].contains(refusal.code)
        self.init(isBusy ? 503 : 422, ReasonJSON(refusal.reason, chain, dates))
        details = ["mayBeCuredByWaiting": String(refusal.mayBeCuredByWaiting)]
    }

    /// A transaction that was taken, and has left the pool without a block.
    init(departure: Refusal, _ chain: ChainDescription, _ dates: DeadlineDates) {
        self.init(404, ReasonJSON(departure.reason, chain, dates))
        details = ["mayStillHappen": String(departure.mayBeCuredByWaiting)]
    }

    private init(_ status: UInt16, _ reason: ReasonJSON) {
        self.init(ProblemKind(status, reason.code), reason.message, hint: reason.hint)
        facts = reason.facts
    }

    static func badParameter(_ name: String, _ detail: String) -> Problem {
        Problem(.badParameter, detail, details: ["parameter": name])
    }

    static let badCursor = badParameter("cursor", "The cursor is not valid for this list.")

    static let unknownRoute = Problem(
        .unknownRoute, unknownDetail,
        hint: "The resources are under /v1: status, chain, blocks, txs, accounts, validators, gov.")

    static let unknownMethod = Problem(.unknownMethod, unknownDetail)

    private static let unknownDetail = "No route matches this path and method."

    var document: ProblemJSON {
        let status = HTTPResponse.Status(named: kind.status)
        return ProblemJSON(
            status: status.code, title: status.reasonPhrase, code: kind.code, detail: detail,
            hint: hint, details: details, facts: facts)
    }

    func response() -> Response {
        var response = problemResponse(document, status: kind.status)
        if let retrySeconds { response.headers[.retryAfter] = String(retrySeconds) }
        if closesConnection {
            response.headers[.connection] = "close"
        }
        return response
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
