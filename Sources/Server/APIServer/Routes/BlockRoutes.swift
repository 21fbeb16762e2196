import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import Metering
import StateQueries

/// Finalized blocks and their events.
struct BlockRoutes: RouteGroup {
    let sources: RouteSources
    private let pagedBlocks = SmallCache<Height, FinalizedBlock>(capacity: 4)

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.blocks) { request, _ in try await blocks(request) }
        table.keep(Routes.block) { _, context in try await block(context) }
        table.answer(Routes.events) { request, _ in try await events(request) }
        table.answer(Routes.blockRange) { request, _ in try await range(request) }
    }

    private func blocks(_ request: Request) async throws -> Page<BlockHeadJSON> {
        let query = request.query
        let size = try query.pageSize()
        let head = await head()
        let oldest = max(await node.oldestHeight(), Height(1))
        var height = min(try query.numberCursor().map { Height($0) } ?? head, head)
        var items: [BlockHeadJSON] = []
        while items.count < size, height >= oldest, let head = await node.blockHead(height) {
            items.append(BlockHeadJSON(head))
            height = height.lowered(by: 1)
        }
        let isMore = items.count == size && height >= oldest
        return Page(items: items, next: isMore ? height.description : nil)
    }

    /// About one full block, in units of `FinalizedBlock.work`. A page ends once it is reached.
    private static let workPerPage = 8_192

    private func range(_ request: Request) async throws -> Page<
        BlockContentsJSON
    > {
        let query = request.query
        let size = try query.pageSize()
        let (from, to) = (try query.integer("from"), try query.integer("to"))
        let start = try query.numberCursor() ?? from
        let oldest = await node.oldestHeight()
        var height = max(start.map { Height($0) } ?? oldest, Height(1))
        let last = min(Height(to ?? .max), await head())
        var (items, work) = ([BlockContentsJSON](), 0)
        while height <= last, items.count < size, work < Self.workPerPage {
            guard let block = await finalizedBlock(height) else {
                throw Problem.pruned(height, oldest: await node.oldestHeight())
            }
            items.append(
                BlockContentsJSON(
                    block, node.books.movements(height), node.chain, await dates(of: block)))
            work += block.work
            height = height.advanced(by: 1)
        }
        WorkMeter.charge(work, .item)
        return Page(items: items, next: height <= last ? height.description : nil)
    }

    private func block(_ context: APIContext) async throws -> (BlockJSON, Keeping) {
        let id = context.path.parameter("id")
        let height = try await height(of: id)
        guard let block = await finalizedBlock(height) else {
            let oldest = await node.oldestHeight()
            if height > .genesis, height < oldest { throw Problem.pruned(height, oldest: oldest) }
            throw Problem(.blockNotFound, "There is no finalized block \(height).")
        }
        let power = await finalizingPower(of: block)
        // `latest` is soon another block, and a height is one of the next chain, too.
        let isSame = id == block.block.hash.hex && (power != nil || block.finalization == nil)
        return (BlockJSON(block, power: power), isSame ? .forever : .whileUnchanged)
    }

    /// What signed a block's finalization; nil where nobody knows the set any more.
    private func finalizingPower(of block: FinalizedBlock) async -> UInt64? {
        guard let certificate = block.finalization else { return nil }
        let epoch = block.block.header.epoch
        if let set = Queries.validatorSet(of: epoch, over: await node.state()) {
            return certificate.power(in: set)
        }
        guard let powers = await node.powers(epoch) else { return nil }
        let signers = certificate.bitmap.signers.map { Int($0) }
        guard signers.allSatisfy(powers.indices.contains) else { return nil }
        return signers.reduce(0) { $0 + powers[$1] }
    }

    private func height(of id: String) async throws(Problem) -> Height {
        if id == "latest" { return await head() }
        if let height = UInt64(decimal: id) { return Height(height) }
        guard let hash = Digest(hex: id) else {
            throw .badParameter("id", "Specify a block by height, hash or `latest`.")
        }
        guard let height = await node.heightOfBlock(hash) else {
            throw Problem(.blockNotFound, "There is no finalized block with this hash.")
        }
        return height
    }

    // MARK: Events

    /// Blocks that one request looks through; most have no events on a quiet chain.
    private static let blocksPerPage: UInt64 = 256

    private func events(_ request: Request) async throws -> EventPageJSON {
        let query = request.query
        let size = try query.pageSize()
        let head = await head()
        let oldest = max(await node.oldestHeight(), Height(1))
        let start = Cursor(endOf: oldest.lowered(by: 1))
        let since = try query.cursor() ?? start
        guard since >= start || oldest == Height(1) else {
            throw Problem(
                .eventsPruned, "Events before block \(oldest) have been pruned.",
                hint: "Start at \(oldest), or use an archive node.",
                details: ["oldestHeight": oldest.description])
        }
        var items: [PlacedEventJSON] = []
        let filter = try EventFilter(query, self)
        var (seen, work) = (since, 0)
        var height = max(since.height, oldest)
        let last = min(head, height.advanced(by: Self.blocksPerPage - 1))
        while height <= last, items.count < size, work < Self.workPerPage,
            let block = await pagedBlock(height)
        {
            work += block.work
            let dates = await dates(of: block)
            block.forEachItem(after: since) { item in
                seen = item.cursor
                guard case .event(let event, let transaction) = item.content,
                    let json = filter.json(of: event, dates)
                else { return true }
                let place = EventPlaceJSON(
                    cursor: item.cursor, height: height, transaction: transaction)
                items.append(PlacedEventJSON(place, json))
                return items.count < size
            }
            if items.count < size {
                seen = max(seen, Cursor(endOf: height))
            }
            height = height.advanced(by: 1)
        }
        let isDone = seen >= Cursor(endOf: head)
        return EventPageJSON(items: items, next: isDone ? nil : seen, cursor: seen)
    }

    /// A full block spans a dozen pages, and decoding it costs more than rendering one.
    private func pagedBlock(_ height: Height) async -> FinalizedBlock? {
        if let block = feed.recent(height) ?? pagedBlocks[height] { return block }
        return await node.block(height).map { pagedBlocks.insert($0, for: height) }
    }
}

extension Problem {
    fileprivate static func pruned(_ height: Height, oldest: Height) -> Problem {
        Problem(
            .blockPruned, "Block \(height) has been pruned.",
            hint: "This node has blocks from \(oldest) onward. Use an archive node.",
            details: ["oldestHeight": oldest.description])
    }
}

extension FinalizedBlock {
    /// The cost of rendering the block: one unit for each event and for 128 bytes of transactions.
    fileprivate var work: Int {
        block.body.transactions.reduce(0) { $0 + $1.encodedByteCount } / 128
            + receipts.reduce(events.count) { $0 + $1.events.count }
    }
}

extension Query {

    /// Where a reader of events stands.
    func cursor() throws(Problem) -> Cursor? {
        // A pager adds `cursor` and leaves `since` in the query.
        let since = try cursor(named: "since")
        return try cursor(named: "cursor") ?? since
    }

    private func cursor(named name: String) throws(Problem) -> Cursor? {
        guard let text = text(name) else { return nil }
        guard let cursor = Cursor(text: text) else {
            throw .badParameter(name, "A cursor is a height, or height.position.")
        }
        return cursor
    }
}
