import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import StateTree

// What decisions set going: streams, assets, the protocol's version.
extension Handlers {
    func addHoldingRoutes(to table: inout RouteTable) {
        table.answer(Routes.streams) { request, _ in try await streams(request) }
        table.answer(Routes.paymentStream) { _, context in
            let id = StreamID(try context.number("id"))
            let now = await node.status().timestamp
            let state = await node.state()
            guard let view = Queries.stream(id, at: now, over: state) else {
                throw Problem(
                    .streamNotFound, "There is no stream \(id).",
                    hint: "If it has ended, `stream payments \(id)` still lists what it paid.")
            }
            return json(view, await dates(), over: state)
        }
        table.answer(Routes.assets) { request, _ in try await assets(request) }
        table.answer(Routes.asset) { _, context in
            AssetViewJSON(
                try asset(context.parameter("asset"), over: await node.state()), node.chain)
        }
        table.answer(Routes.holders) { request, context in
            let state = await node.state()
            let (found, next) = Queries.holders(
                of: try asset(context.parameter("asset"), over: state).id,
                after: try address("cursor", in: request.query),
                limit: try request.query.pageSize(), over: state)
            return Page(
                items: found.map { HolderJSON($0, node.chain) },
                next: next?.text(prefix: node.chain.addressPrefix))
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
        table.answer(Routes.upgradePreview) { _, context in
            let version = try context.digest("version")
            let state = await node.state()
            let shifts = Revision(version: version).map {
                Queries.powerShifts(upgradingTo: $0, over: state)
            }
            return UpgradePreviewJSON(
                version, from: Queries.revision(over: state), shifts ?? [], node.chain)
        }
    }

    private func streams(_ request: Request) async throws -> Page<StreamJSON> {
        let query = request.query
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

    private func assets(_ request: Request) async throws -> Page<AssetViewJSON> {
        let query = request.query
        let size = try query.pageSize()
        let after = try query.numberCursor().map { AssetID($0) }
        let state = await node.state()
        let (found, next) = readPage(of: size, after: after, by: \.id) {
            Queries.assets(after: $0, limit: $1, over: state)
        }
        return Page(items: found.map { AssetViewJSON($0, node.chain) }, next: next?.description)
    }

    /// - Parameter text: an ID or a symbol.
    func asset(_ text: String, over state: some StateReader) throws(Problem) -> AssetView {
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
