import API
import Chain

/// An answer that is no success, in the form of RFC 9457.
package struct Problem: Error, Equatable {
    package let kind: ProblemKind
    package let detail: String
    package var hint: String?
    package var details: [String: String] = [:]
    /// What the refusal of a transaction is about.
    package var facts: [String: FactJSON]?
    /// Whether the connection is of no more use: the rest of a request is still on its way.
    package var closesConnection = false
    package var retrySeconds: Int?

    package init(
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
    package init(_ refusal: Refusal, _ chain: ChainDescription, _ dates: DeadlineDates) {
        // The node has no room for it now; nothing is wrong with the transaction.
        let isBusy = ["pool.busy", "pool.full", "node.stopping"].contains(refusal.code)
        self.init(isBusy ? 503 : 422, ReasonJSON(refusal.reason, chain, dates))
        details = ["mayBeCuredByWaiting": String(refusal.mayBeCuredByWaiting)]
    }

    /// A transaction that was taken, and has left the pool without a block.
    package init(departure: Refusal, _ chain: ChainDescription, _ dates: DeadlineDates) {
        self.init(404, ReasonJSON(departure.reason, chain, dates))
        details = ["mayStillHappen": String(departure.mayBeCuredByWaiting)]
    }

    private init(_ status: UInt16, _ reason: ReasonJSON) {
        self.init(ProblemKind(status, reason.code), reason.message, hint: reason.hint)
        facts = reason.facts
    }

    package static func badParameter(_ name: String, _ detail: String) -> Problem {
        Problem(.badParameter, detail, details: ["parameter": name])
    }

    package static let badCursor = badParameter("cursor", "The cursor is not valid for this list.")

    package static let unknownRoute = Problem(
        .unknownRoute, unknownDetail,
        hint: "The resources are under /v1: status, chain, blocks, txs, accounts, validators, gov.")

    package static let unknownMethod = Problem(.unknownMethod, unknownDetail)

    private static let unknownDetail = "No route matches this path and method."

    private static let titles: [UInt16: String] = [
        400: "Bad Request", 403: "Forbidden", 404: "Not Found", 405: "Method Not Allowed",
        410: "Gone", 413: "Payload Too Large", 421: "Misdirected Request",
        422: "Unprocessable Entity", 429: "Too Many Requests", 503: "Service Unavailable",
        504: "Gateway Timeout",
    ]

    package var document: ProblemJSON {
        ProblemJSON(
            status: Int(kind.status), title: Self.titles[kind.status] ?? "Error", code: kind.code,
            detail: detail,
            hint: hint, details: details, facts: facts)
    }
}
