import API
import Chain
import Cryptography
import HTTPTypes
import HummingbirdCore
import Ledger
import Metering
import NIOCore
import StateQueries
import StateTree

/// What the feed and the calendar are made from.
struct FeedSource {
    let chain: ChainDescription
    let name: String
    /// The node's URL as the client used it.
    let origin: String
    /// Whose motions are included.
    let account: AddressJSON?
    let now: Timestamp
    let proposals: [ProposalJSON]
    let elected: [CommitteeJSON]
    let motions: [(motion: MotionJSON, opened: Timestamp)]
    let waiting: [WaitingMotionJSON]

    func link(to path: String) -> String { "\(origin)/#/\(path)" }

    /// The same on every node, so that switching nodes duplicates no entry.
    func identifier(_ parts: any CustomStringConvertible...) -> String {
        (["urn:althing", chain.genesisHash.hex] + parts.map(\.description)).joined(separator: ":")
    }
}

/// The governance feed and calendar.
struct FeedRoutes: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.respond(Routes.feed) { request, _ in
            let feed = AtomFeed(source: try await source(ProposalStatus.allCases, request))
            return request.answer(feed.text, as: "application/atom+xml")
        }
        table.respond(Routes.calendar) { request, _ in
            let open = ProposalStatus.allCases.filter { !$0.isFinal }
            let calendar = DeadlineCalendar(source: try await source(open, request))
            return request.answer(calendar.text, as: "text/calendar")
        }
    }

    /// Reads each status separately, so that a flood of cheap proposals hides no open vote.
    private func source(_ statuses: [ProposalStatus], _ request: Request)
        async throws -> FeedSource
    {
        let (state, dates) = (await node.state(), await queries.dates())
        let views = statuses.flatMap {
            let isUrgent = $0 == .voting || $0 == .queued
            return GovernanceQueries.proposals(status: $0, limit: isUrgent ? 100 : 25, over: state)
        }
        let (status, account) = (
            await node.status(), try queries.address("account", in: request.query)
        )
        let elected = CommitteeQueries.committees(.elected, limit: .max, over: state)
        WorkMeter.charge(views.count + elected.count, .request)
        let name = Queries.profile(of: ModuleAccounts.treasury, over: state).name
        let isSecure = request.headers.values(of: "X-Forwarded-Proto").first == "https"
        return FeedSource(
            chain: node.chain, name: name.isEmpty ? "\(node.chain.chainID)" : name,
            origin: (isSecure ? "https://" : "http://") + (request.head.authority ?? ""),
            account: account.map { node.chain.text($0) }, now: status.timestamp,
            proposals: views.map(node.archive.restore).filter { !$0.proposal.isReceipt }
                .map { ProposalJSON($0, node.chain, dates, hasBody: false) },
            elected: elected.map { CommitteeJSON($0, after: status, node.chain) },
            motions: await feedMotions(of: account, after: status, over: state),
            // All of them, or decoys would hide a raid. Only votes create elected committees.
            waiting: WaitingMotionRoutes(sources: sources)
                .waitingMotions(limit: .max, after: status, over: state))
    }

    /// The newest 50 open and 25 ended motions.
    private func feedMotions(
        of account: Address?, after status: NodeStatus, over state: some StateReader
    ) async -> [(motion: MotionJSON, opened: Timestamp)] {
        guard let account else { return [] }
        let member = Committee.Member(account, isActive: true)
        let views =
            CommitteeQueries.committee(account, over: state).map { [$0] }
            ?? CommitteeQueries.committees(.member(member), limit: .max, over: state)
        let open = views.flatMap(\.committee.queue).map(\.motion)
        let ended = views.flatMap { $0.committee.executed + $0.committee.discarded }
        let ids = open.sorted().suffix(50) + ended.sorted().suffix(25)
        WorkMeter.charge(views.count + ids.count, .request)
        var found: [(motion: MotionJSON, opened: Timestamp)] = []
        for view in ids.compactMap({
            CommitteeQueries.motion($0, at: status.chainTime, over: state)
        }) {
            let motion = MotionJSON(view, after: status, node.chain)
            // If the block is pruned, the earliest possible time stands in.
            let opened = await node.blockHead(motion.openedHeight)?.header.timestamp
            found.append((motion, opened ?? motion.expiresMs.lowered(by: Motion.lifetimeMax)))
        }
        return found
    }
}

extension MotionJSON {
    var opening: CommitteeMoment { .opening(id, of: committee, title: title, expiry: expiresMs) }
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
