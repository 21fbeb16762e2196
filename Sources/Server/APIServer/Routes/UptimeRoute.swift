import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import StateQueries

/// A validator's uptime in past epochs.
struct UptimeRoute: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.uptime) { request, context in try await uptime(request, context) }
    }

    /// The last two epochs come from the state, those before them from what the node has kept.
    private func uptime(
        _ request: Request, _ context: APIContext
    ) async throws -> UptimeSeriesJSON {
        let query = request.query
        let size = UInt64(try query.pageSize())
        let before = try query.numberCursor().map { Epoch($0) }
        let state = await node.state()
        let validator = try queries.record(context.path.parameter("id"), over: state)
            .operatorAddress
        let present = Queries.epoch(over: state)
        let last = present.lowered(by: 1)
        var oldest = last
        if let kept = await node.keptUptimes(), kept.upperBound.advanced(by: 1) >= last {
            oldest = kept.lowerBound
        }
        let end = min(before ?? Epoch(.max), present.advanced(by: 1))
        let start = max(end.lowered(by: size), min(oldest, end))
        var uptimes = await node.uptimes(validator, start..<max(start, min(last, end)))
        for epoch in Set([last, present]).sorted() where epoch >= start && epoch < end {
            uptimes += StakeQueries.uptimes(in: epoch, over: state)
                .filter { $0.validator == validator }.map(\.uptime)
        }
        return UptimeSeriesJSON(
            uptimes, next: start > oldest ? start : nil, completeFrom: oldest)
    }
}
