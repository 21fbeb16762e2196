import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import Metering
import StateQueries

/// Which places of an account's history are asked for.
public struct HistoryQuestion: Sendable {
    public let account: Address
    /// nil for all.
    public let activity: Activity?
    /// Only older places than this one.
    public let before: Cursor?
    public let limit: Int
}

/// Where final blocks speak of an account, the newest place first.
public struct HistoryPlaces: Sendable {
    public let places: [Cursor]
    /// The place to go on behind; nil if nothing is older.
    public let next: Cursor?
    /// The height from which on none is missing.
    public let completeFrom: Height

    public init(_ places: [Cursor], next: Cursor?, completeFrom: Height) {
        self.places = places
        self.next = next
        self.completeFrom = completeFrom
    }
}

/// An account's past transactions and votes.
struct HistoryRoutes: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.history) { request, context in
            try await history(request, context)
        }
        table.answer(Routes.accountVotes) { request, context in
            try await votes(request, context)
        }
    }

    private func history(_ request: Request, _ context: APIContext) async throws -> HistoryJSON {
        let account = try queries.address(in: context.path)
        let query = request.query
        let name = query.text("kind") ?? HistoryKind.all.rawValue
        guard let kind = HistoryKind(rawValue: name) else {
            let names = HistoryKind.allCases.map(\.rawValue).joined(separator: ", ")
            throw Problem.badParameter("kind", "The kind must be one of \(names).")
        }
        let found = await node.history(
            HistoryQuestion(
                account: account, activity: kind.activity, before: try query.cursor(),
                limit: try query.pageSize()))
        var items: [HistoryEntryJSON] = []
        var seen: Cursor?
        var block: FinalizedBlock?
        var parts: [BlockItem] = []
        for place in found.places {
            if block?.height != place.height {
                guard seen == nil || !WorkMeter.isPageFull else { break }
                block = await finalizedBlock(place.height)
                parts = block?.items ?? []
            }
            seen = place
            guard let block, let entry = block.entry(at: place, among: parts) else { continue }
            items.append(
                HistoryEntryJSON(
                    entry.receipt, of: entry.transaction, at: place, in: block.block.header,
                    for: account, node.chain, await dates(of: block)))
        }
        return HistoryJSON(
            items: items, next: seen == found.places.last ? found.next : seen,
            completeFrom: max(found.completeFrom, await node.oldestHeight()))
    }

    private func votes(
        _ request: Request, _ context: APIContext
    ) async throws -> Page<AccountBallotJSON> {
        let account = try queries.address(in: context.path)
        let query = request.query
        let size = try query.pageSize()
        let before = try query.numberCursor().map { ProposalID($0) }
        let page = GovernanceQueries.ballots(
            by: account, before: before, limit: size, over: await node.state()
        ) { id in node.archive.ballot(id, account).map { ($0, node.archive.proposal(id)?.content) }
        }
        return Page(
            items: page.found.map { AccountBallotJSON($0, node.chain) },
            next: page.next?.description)
    }
}

extension FinalizedBlock {
    /// The transaction at a place, or what the block did by itself from there on.
    ///
    /// - Parameter items: of this block.
    func entry(
        at place: Cursor, among items: [BlockItem]
    ) -> (receipt: Receipt, transaction: Transaction?)? {
        guard let item = items.dropFirst(Int(place.position)).first else { return nil }
        switch item.content {
        case .transaction(let index):
            return (receipts[index], block.body.transactions[index].transaction)
        case .event(_, transaction: nil): return (.ofBlock(events: events), nil)
        case .block, .event: return nil
        }
    }
}
