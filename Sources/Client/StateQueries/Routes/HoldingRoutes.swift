import API
import Chain
import Cryptography
import Ledger
import StateTree

// What decisions set going: streams, assets, the protocol's version.
extension StateRoutes {
    func addHoldingRoutes(to table: inout Table) {
        table.answer(Routes.streams) { query, _ in try await streams(query) }
        table.answer(Routes.paymentStream) { _, path in
            let id = StreamID(try path.number("id"))
            let now = await node.status().timestamp
            let state = await node.state()
            guard let view = Queries.stream(id, at: now, over: state) else {
                throw Problem(
                    .streamNotFound, "There is no stream \(id).",
                    hint: "If it has ended, `stream payments \(id)` still lists what it paid.")
            }
            return json(view, await dates(), over: state)
        }
        table.answer(Routes.assets) { query, _ in try await assets(query) }
        table.answer(Routes.asset) { _, path in
            AssetViewJSON(
                try asset(path.parameter("asset"), over: await node.state()), node.chain)
        }
        table.answer(Routes.holders) { query, path in
            let state = await node.state()
            let (found, next) = Queries.holders(
                of: try asset(path.parameter("asset"), over: state).id,
                after: try address("cursor", in: query),
                limit: try query.pageSize(), over: state)
            return Page(
                items: found.map { HolderJSON($0, node.chain) },
                next: next?.text(prefix: node.chain.addressPrefix))
        }
        table.answer(Routes.treasuryLimits) { query, _ in
            let (status, state) = (await node.status(), await node.state())
            let limits = Queries.outflowLimits(
                of: try await asset(in: query),
                in: BlockContext(after: status, at: status.timestamp, over: state), over: state)
            return try page(of: limits.map { OutflowLimitJSON($0) }, query)
        }
        table.answer(Routes.upgrade) { _, _ in
            let state = await node.state()
            let view = Queries.upgrade(over: state)
            var monikers: [UInt16: String] = [:]
            for seat in Queries.seats(of: view.epoch, over: state) {
                monikers[seat.index] = seat.record.moniker
            }
            return UpgradeJSON(view, monikers: monikers, software: node.software)
        }
    }

    package func asset(in query: Query) async throws(Problem) -> AssetID {
        guard let text = query.text("asset") else { return .native }
        return try asset(text, over: await node.state()).id
    }

    private func streams(_ query: Query) async throws -> Page<StreamJSON> {
        let size = try query.pageSize()
        let after = try query.numberCursor().map { StreamID($0) }
        let recipient = try address("recipient", in: query)
        let now = await node.status().timestamp
        let state = await node.state()
        let (found, next) = readPage(of: size, after: after, by: \.id) {
            Queries.streams(
                of: recipient, after: $0 ?? StreamID(0), limit: $1, at: now, over: state)
        }
        let dates = await dates()
        return Page(items: found.map { json($0, dates, over: state) }, next: next?.description)
    }

    private func json(_ view: StreamView, _ dates: DeadlineDates, over reader: some StateReader)
        -> StreamJSON
    {
        StreamJSON(
            view, symbol: Queries.asset(view.record.plan.asset, over: reader)?.symbol ?? "",
            node.chain, dates)
    }

    private func assets(_ query: Query) async throws -> Page<AssetViewJSON> {
        let size = try query.pageSize()
        let after = try query.numberCursor().map { AssetID($0) }
        let state = await node.state()
        let (found, next) = readPage(of: size, after: after, by: \.id) {
            Queries.assets(after: $0, limit: $1, over: state)
        }
        return Page(items: found.map { AssetViewJSON($0, node.chain) }, next: next?.description)
    }

    /// - Parameter text: an ID or a symbol.
    package func asset(_ text: String, over state: some StateReader) throws(Problem) -> AssetView {
        let view =
            UInt64(decimal: text).map { Queries.assetView(AssetID($0), over: state) }
            ?? Queries.asset(symbol: text, over: state)
        guard let view else {
            throw Problem(
                .assetNotFound, "There is no such asset.",
                hint: "Use an ID or symbol from `althing asset list` or /v1/assets.")
        }
        return view
    }
}
