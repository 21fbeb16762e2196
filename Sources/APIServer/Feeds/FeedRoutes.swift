import API
import Chain
import Cryptography
import HTTPTypes
import HummingbirdCore
import Ledger
import Metering
import NIOCore

/// What the feed and the calendar are made from.
struct FeedSource {
    let chain: ChainDescription
    let name: String
    /// The node's URL as the client used it.
    let origin: String
    let now: Timestamp
    let proposals: [ProposalJSON]

    func link(to proposal: ProposalJSON) -> String { "\(origin)/#/proposals/\(proposal.id)" }

    /// The same on every node, so that switching nodes duplicates no entry.
    func identifier(_ parts: any CustomStringConvertible...) -> String {
        (["urn:althing", chain.genesisHash.hex] + parts.map(\.description)).joined(separator: ":")
    }
}

extension Handlers {
    func addFeedRoutes(to table: inout RouteTable) {
        table.respond(Routes.feed) { request, _ in
            let feed = AtomFeed(source: await source(ProposalStatus.allCases, request))
            return request.answer(feed.text, as: "application/atom+xml")
        }
        table.respond(Routes.calendar) { request, _ in
            let open = ProposalStatus.allCases.filter { !$0.isFinal }
            let calendar = DeadlineCalendar(source: await source(open, request))
            return request.answer(calendar.text, as: "text/calendar")
        }
    }

    /// Reads each status separately, so that a flood of cheap proposals hides no open vote.
    private func source(_ statuses: [ProposalStatus], _ request: Request)
        async -> FeedSource
    {
        let (state, dates) = (await node.state(), await dates())
        let views = statuses.flatMap {
            let isUrgent = $0 == .voting || $0 == .queued
            return GovernanceQueries.proposals(status: $0, limit: isUrgent ? 100 : 25, over: state)
        }
        WorkMeter.charge(views.count, .request)
        let name = Queries.profile(of: ModuleAccounts.treasury, over: state).name
        let isSecure = request.headers.values(of: "X-Forwarded-Proto").first == "https"
        return FeedSource(
            chain: node.chain, name: name.isEmpty ? "\(node.chain.chainID)" : name,
            origin: (isSecure ? "https://" : "http://") + (request.head.authority ?? ""),
            now: await node.status().timestamp,
            proposals: views.map(node.archive.restore).filter { !$0.proposal.isReceipt }
                .map { ProposalJSON($0, node.chain, dates, hasBody: false) })
    }
}

extension Request {
    fileprivate func answer(_ text: String, as type: String) -> Response {
        answer(
            KeptBytes(ByteBuffer(string: text)), type: type + "; charset=utf-8",
            keeping: .whileUnchanged)
    }
}

extension String {
    /// One line, without the characters that XML forbids or that reorder text.
    func feedText(escaping escapes: [Unicode.Scalar: String]) -> String {
        unicodeScalars.map { scalar in
            let facts = scalar.properties
            let isUnsafe =
                facts.generalCategory == .control || facts.isBidiControl
                || facts.isNoncharacterCodePoint || Character(scalar).isNewline
            return isUnsafe ? " " : escapes[scalar] ?? String(scalar)
        }.joined()
    }
}
