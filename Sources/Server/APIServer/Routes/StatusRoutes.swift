import API
import Chain
import Discovery
import HTTPTypes
import HummingbirdCore
import Ledger
import NIOCore
import Sockets
import StateQueries

/// The node's status, probes and metrics.
struct StatusRoutes: RouteGroup {
    let sources: RouteSources
    let connections: Connections
    let gate: Gate
    let metricsNamespace: String
    let hasMetricsListener: Bool
    private let process = ProcessMetrics()
    private let start = ContinuousClock.now

    /// - Parameter isPrivate: whether these are the routes of the metrics listener.
    func addProbes(to table: inout RouteTable, isPrivate: Bool) {
        table.respond(Routes.live) { _, _ in textResponse("ok\n") }
        table.respond(Routes.ready) { request, _ in
            // `?verbose` stands without a value.
            let isVerbose = request.query.text("verbose") != nil
            let view = ReadinessJSON(
                await node.status(), validatorCount: node.chain.validatorCount,
                isVerbose: isVerbose)
            return jsonResponse(view, status: view.ready ? .ok : .serviceUnavailable)
        }
        table.respond(Routes.health) { request, context in
            if !isPrivate { try requireOperator(request, context) }
            return healthResponse(node.health())
        }
        table.respond(Routes.metrics) { request, context in
            if !isPrivate { try requireOperator(request, context) }
            return metricsResponse(
                await node.metrics() + gate.metrics + connections.metrics + process.families,
                namespace: metricsNamespace)
        }
    }

    /// With a metrics listener, the API shows operational data only to this machine's commands.
    private func requireOperator(_ request: Request, _ context: APIContext) throws(Problem) {
        let isLocal =
            context.client.isLoopback || context.client == IPAddress(context.channel?.localAddress)
        let isProxied = !request.headers.values(of: "X-Forwarded-For").isEmpty
        if hasMetricsListener, !isLocal || isProxied { throw .unknownRoute }
    }

    func addRoutes(to table: inout RouteTable) {
        addProbes(to: &table, isPrivate: false)
        table.answer(Routes.status) { _, _ in
            let status = await node.status()
            var response = StatusJSON(
                status, absence: await node.absence(after: status, queries.validatorIndex),
                node.chain,
                uptimeSeconds: UInt64(start.duration(to: .now).components.seconds))
            response.genesisBytes = node.genesisByteCount.map { Number($0) }
            return response
        }
        table.answer(Routes.mempool) { _, _ in MempoolJSON(await node.status()) }
        table.answer(Routes.peers) { request, context in
            try requireOperator(request, context)
            return try page(of: await node.peers().map { PeerJSON($0) }, request.query)
        }
    }
}

func textResponse(
    _ text: String, type: String = "text/plain; charset=utf-8"
) -> Response {
    Response(
        status: .ok, headers: [.contentType: type],
        body: ResponseBody(byteBuffer: ByteBuffer(string: text)))
}
