import API
import Discovery
import HTTPTypes
import HummingbirdCore
import NIOCore
import Sockets
import Synchronization

/// What the API counts about itself.
struct RequestCounts: Sendable {
    /// By the hundreds of the status: index 2 counts 200 to 299.
    var byClass: [UInt64] = [0, 0, 0, 0, 0, 0]
    var submitted: UInt64 = 0
}

/// The rules that every request passes before its route: the host it names, and how often its
/// address asks. All that goes wrong behind it becomes a problem document here.
final class Gate: Sendable {
    private let hosts: HostRule
    private let proxies: TrustedProxies
    private let origins: CrossOrigins
    private let clock = ContinuousClock()
    private let start: ContinuousClock.Instant
    private let limiter: Mutex<RateLimiter>
    private let counts = Mutex(RequestCounts())

    init(
        hosts: HostRule, proxies: TrustedProxies, limiter: RateLimiter,
        origins: CrossOrigins = .init()
    ) {
        self.origins = origins
        self.hosts = hosts
        self.proxies = proxies
        self.limiter = Mutex(limiter)
        start = clock.now
    }

    /// Milliseconds since the gate was built.
    var now: Int64 {
        let (seconds, attoseconds) = start.duration(to: clock.now).components
        return seconds * 1_000 + attoseconds / 1_000_000_000_000_000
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
            try admit(request, context)
            response =
                if let preflight = origins.preflight(request) { preflight } else {
                    try await router.respond(to: request, context)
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

    private func admit(_ request: Request, _ context: APIContext) throws(Problem) {
        guard hosts.allows(request.head.authority) else {
            throw Problem(
                .badHost,
                "The requested host name is not allowed.",
                hint: "Use the node's IP address, or add the name to api.hosts in althing.toml.")
        }
        try origins.checkWrite(request)
        guard limiter.withLock({ $0.takeRequest(from: context.client, at: now) }) else {
            throw Problem(
                .rateLimited,
                "Rate limit exceeded.",
                hint: "Use /v1/txs/batch to send many transactions in one request.")
        }
    }

    private func answer(_ problem: Problem, _ context: APIContext) -> Response {
        if problem.closesConnection {
            context.closeSoon()
        }
        return problem.response()
    }

    /// Counts a request that was dear as so many more.
    func charge(_ requests: Int64, to client: IPAddress) {
        limiter.withLock { $0.charge(requests, to: client, at: now) }
    }

    /// Takes one of the address's places for streams.
    func openStream(_ client: IPAddress) throws(Problem) {
        guard limiter.withLock({ $0.openStream(from: client, at: now) }) else {
            throw Problem(
                .tooManyStreams,
                "This address has reached the limit of \(RateLimiter.streamsMax) open streams.")
        }
    }

    func closeStream(_ client: IPAddress) {
        limiter.withLock { $0.closeStream(from: client) }
    }

    func countSubmitted(_ count: Int) {
        counts.withLock { $0.submitted += UInt64(count) }
    }

    /// The API's own metrics.
    var metrics: [MetricFamily] {
        let counts = counts.withLock { $0 }
        let streams = limiter.withLock { $0.streamCount }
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
            .gauge("api_streams", "Open event streams.", MetricValue(streams)),
        ]
    }
}
