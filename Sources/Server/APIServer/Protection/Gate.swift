import API
import Discovery
import HTTPTypes
import HummingbirdCore
import Metering
import NIOCore
import Sockets
import StateQueries
import Synchronization

/// What the API counts about itself.
struct RequestCounts: Sendable {
    /// By the hundreds of the status: index 2 counts 200 to 299.
    var byClass: [UInt64] = [0, 0, 0, 0, 0, 0]
    var submitted: UInt64 = 0
}

/// The rules that every request passes before its route: its host, its origin and its
/// allowance. All that goes wrong behind it becomes a problem document here.
final class Gate: Sendable {
    private let hosts: HostRule
    private let proxies: TrustedProxies
    private let origins: CrossOrigins
    let throttle: Throttle
    /// Charges nothing, because browsers do not retry a refused script, but still takes turns.
    private let files: Throttle
    private let counts = Mutex(RequestCounts())

    init(
        hosts: HostRule, proxies: TrustedProxies, limits: ClientLimits,
        origins: CrossOrigins = .init()
    ) {
        self.origins = origins
        self.hosts = hosts
        self.proxies = proxies
        (throttle, files) = (Throttle(limits), Throttle(limits))
    }

    func pass(
        _ request: Request, _ context: APIContext, to router: Router
    ) async throws -> Response {
        var context = context
        context.client = proxies.client(
            of: context.client, forwarded: request.headers.values(of: "X-Forwarded-For"),
            own: IPAddress(context.channel?.localAddress))
        var response: Response
        do {
            try admit(request)
            let isAPI = request.head.path?.hasPrefix("/v1/") == true
            let file =
                isAPI ? nil : await files.paced(for: context.client) { PageRoutes.answer(request) }
            response =
                if let file { file } else {
                    try await route(request, context, to: router)
                }
        } catch let problem as Problem {
            response = answer(problem, context)
        }
        if response.headers[.cacheControl] == nil {
            // Caches may keep some answers by themselves: "not found" is one.
            response.headers[.cacheControl] = "no-store"
        }
        origins.addHeaders(for: request, to: &response.headers)
        let statusClass = min(max(response.status.code / 100, 0), 5)
        counts.withLock { $0.byClass[statusClass] += 1 }
        return response
    }

    private func admit(_ request: Request) throws(Problem) {
        guard hosts.allows(request.head.authority) else {
            throw Problem(
                .badHost,
                "The requested host name is not allowed.",
                hint: "Use the node's IP address, or add the name to api.hosts in althing.toml.")
        }
        try origins.checkWrite(request)
    }

    private func route(_ request: Request, _ context: APIContext, to router: Router) async throws
        -> Response
    {
        try await throttle.request(of: context.client) { bill in
            WorkMeter.charge((request.head.path?.utf8.count ?? 0) / 64, .item)
            if let preflight = origins.preflight(request) { return preflight }
            var context = context
            context.bill = bill
            let response = try await router.respond(to: request, context)
            WorkMeter.charge(response.body.contentLength ?? 0, .transferredByte)
            return response
        }
    }

    private func answer(_ problem: Problem, _ context: APIContext) -> Response {
        if problem.closesConnection {
            context.closeSoon()
        }
        return problem.response()
    }

    func countSubmitted(_ count: Int) {
        counts.withLock { $0.submitted += UInt64(count) }
    }

    /// The API's own metrics.
    var metrics: [MetricFamily] {
        let counts = counts.withLock { $0 }
        let streams = throttle.streamCount
        let samples = (1...5).map { index in
            MetricSample(
                MetricValue(counts.byClass[index]), labels: [("status", "\(index)xx")])
        }
        return [
            MetricFamily(
                name: "api_requests_total", help: "Requests served, by status class.",
                content: .counter(samples)),
            .counter(
                "api_transactions_submitted_total", "Transactions submitted through the API.",
                MetricValue(counts.submitted)),
            .counter(
                "api_work_units_total", "Metered work of all clients, in rate limit units.",
                MetricValue(throttle.meteredNanoseconds / Work.request.nanoseconds)),
            .gauge("api_streams", "Open event streams.", MetricValue(streams)),
        ]
    }
}
