import API
import Chain
import Cryptography
import Ledger
import StateQueries

/// A proposal's comments and revisions.
struct DebateRoutes: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.comments) { request, context in
            let state = await node.state()
            let proposal = try queries.proposal(context.path, over: state).proposal
            let hidden = node.archive.hiddenTexts()
            return try page(of: proposal.comments, request.query) { number in
                node.archive.comment(proposal.id, number).map {
                    CommentJSON(
                        $0, isHidden: hidden.contains($0.header.textHash),
                        stake: Queries.bonded(of: $0.header.author, over: state), node.chain)
                }
            }
        }
        table.answer(Routes.revisions) { request, context in
            let proposal = try queries.proposal(context.path, over: await node.state()).proposal
            return try page(of: proposal.revisions, request.query) { number in
                node.archive.revision(proposal.id, number).map { RevisionJSON($0, node.chain) }
            }
        }
    }

    /// Newest first, so that each page verifies against the state or the page before. The list
    /// ends at the first missing entry, because nothing older could be verified.
    private func page<Item>(of chain: HashChain, _ query: Query, entry: (UInt64) -> Item?) throws
        -> Page<Item>
    {
        let size = try query.pageSize()
        var end = min(try query.numberCursor() ?? .max, chain.count + 1)
        var items: [Item] = []
        while end > 1, let item = entry(end - 1) {
            guard items.count < size else { return Page(items: items, next: String(end)) }
            items.append(item)
            end -= 1
        }
        return Page(items: items, next: nil)
    }
}
