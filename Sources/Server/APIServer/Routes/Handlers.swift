import API
import StateQueries

/// Assembles all routes.
struct Handlers: NodeReader {
    let sources: RouteSources
    let gate: Gate
    let status: StatusRoutes

    func makeRouter() -> Router {
        var table = makeTable()
        let routes = table.routes.map(\.description) + [Routes.openAPI.description]
        // The first client that asks waits a tenth of a second for it, and no start does.
        let document = MadeOnce { OpenAPI.document(of: routes) }
        table.keep(Routes.openAPI) { _, _ in (document.value, .whileUnchanged) }
        return Router(routes: table.routes, states: StateRule(node: node))
    }

    func makeTable() -> RouteTable {
        let gas = GasRoute(sources: sources)
        let labels = LabelRoute(sources: sources)
        let groups: [any RouteGroup] = [
            status, gas, TransactionRoutes(sources: sources, gate: gate, gas: gas),
            StreamRoute(sources: sources, gate: gate), BlockRoutes(sources: sources),
            KeyRoutes(sources: sources), labels,
            SearchRoute(sources: sources), HistoryRoutes(sources: sources),
            BookRoutes(sources: sources, labels: labels), ProofRoutes(sources: sources),
            DebateRoutes(sources: sources), FeedRoutes(sources: sources),
            WaitingMotionRoutes(sources: sources),
            DocumentRoutes(sources: sources), ContractQueryRoute(sources: sources),
            ForecastRoutes(sources: sources), UptimeRoute(sources: sources),
        ]
        var table = RouteTable()
        for group in groups { group.addRoutes(to: &table) }
        for handler in queries.handlers() { table.add(handler) }
        return table
    }
}
