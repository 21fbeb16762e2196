import API
import Discovery
import Metering
import StateQueries
import Synchronization

/// Runs each client's work in turn, meters it and charges it to the client's allowance.
final class Throttle: Sendable {
    /// One open request, or one step of a stream.
    final class Bill: Sendable {
        fileprivate let throttle: Throttle
        fileprivate let client: IPAddress
        fileprivate let meter = WorkMeter()
        fileprivate let paid = Atomic(0)

        fileprivate init(_ throttle: Throttle, _ client: IPAddress) {
            (self.throttle, self.client) = (throttle, client)
        }
    }

    /// What streams leave in the bucket, so that a client can still query during its replay.
    private static let streamReserve = 16 * Work.request.nanoseconds

    let limits: ClientLimits
    private let start = ContinuousClock.now
    private let limiter: Mutex<RateLimiter>
    private let turns = ClientTurns()
    private let total = Atomic(0)

    init(_ limits: ClientLimits) {
        self.limits = limits
        limiter = Mutex(RateLimiter(limits))
    }

    /// Of all clients, exempt ones included.
    var meteredNanoseconds: Int { total.load(ordering: .relaxed) }
    var streamCount: Int { limiter.withLock { $0.streamCount } }

    /// Runs a request, or refuses it if the client has no allowance left.
    func request<Value>(of client: IPAddress, _ body: (Bill) async throws -> Value) async throws
        -> Value
    {
        let (bill, unit) = (Bill(self, client), Work.request.nanoseconds)
        guard
            turns.open(
                for: client.client, limit: limits.exempts(client) ? .max : limits.connections)
        else {
            throw Problem.rateLimited(milliseconds: 0)
        }
        defer { turns.close(for: client.client) }
        await beginTurn(bill)
        defer { endTurn(bill) }
        guard limiter.withLock({ $0.takeRequest(from: client, at: now) }) else {
            throw Problem.rateLimited(milliseconds: delay(before: unit, of: client))
        }
        total.add(unit, ordering: .relaxed)
        return try await WorkMeter.$current.withValue(bill.meter) { try await body(bill) }
    }

    /// Runs a step of a stream, then pauses until the client can pay for it.
    func paced<Value>(for client: IPAddress, _ body: () async -> Value) async -> Value {
        let bill = Bill(self, client)
        _ = turns.open(for: client.client, limit: .max)
        defer { turns.close(for: client.client) }
        await beginTurn(bill)
        defer { endTurn(bill) }
        let value = await WorkMeter.$current.withValue(bill.meter) { await body() }
        // Within the turn, so that the client's other requests cannot spend the allowance
        // meanwhile.
        let pause = delay(before: bill.meter.nanoseconds + Self.streamReserve, of: client)
        if pause > 0 { try? await Task.sleep(for: .milliseconds(pause)) }
        return value
    }

    func openStream(_ client: IPAddress) throws(Problem) {
        guard limiter.withLock({ $0.openStream(from: client) }) else {
            throw Problem(
                .tooManyStreams,
                "This address has reached the limit of \(limits.streams) open streams.",
                hint: "Close a stream, or ask the node's operator to raise api.streams.")
        }
    }

    func closeStream(_ client: IPAddress) {
        limiter.withLock { $0.closeStream(from: client) }
    }

    private func beginTurn(_ bill: Bill) async {
        guard !limits.exempts(bill.client) else { return }
        await turns.begin(for: bill.client.client)
    }

    private func endTurn(_ bill: Bill) {
        let work = bill.meter.nanoseconds
        let due = work - bill.paid.exchange(work, ordering: .relaxed)
        total.add(due, ordering: .relaxed)
        guard !limits.exempts(bill.client) else { return }
        limiter.withLock { $0.charge(due, to: bill.client, at: now) }
        turns.end(for: bill.client.client)
    }

    private func delay(before work: Int, of client: IPAddress) -> Int {
        limiter.withLock { $0.delay(before: work, of: client, at: now) }
    }

    /// Milliseconds since the throttle was created.
    private var now: Int64 {
        let (seconds, attoseconds) = start.duration(to: .now).components
        return seconds * 1_000 + attoseconds / 1_000_000_000_000_000
    }

    fileprivate func waiting<Value>(_ bill: Bill, mayRefuse: Bool, _ body: () async throws -> Value)
        async throws
        -> Value
    {
        endTurn(bill)
        let result: Result<Value, any Error>
        do { result = .success(try await body()) } catch { result = .failure(error) }
        await beginTurn(bill)
        try Task.checkCancellation()
        let (value, debt) = (try result.get(), delay(before: 0, of: bill.client))
        // Requests that were admitted together would otherwise queue for as long as all of them
        // take.
        guard !mayRefuse || debt < 100 else { throw Problem.rateLimited(milliseconds: debt) }
        if debt > 0 { try await Task.sleep(for: .milliseconds(debt)) }
        return value
    }
}

extension APIContext {
    /// Gives up the client's turn while the request waits for its body, a block or a peer.
    ///
    /// - Parameter mayRefuse: false once the request has had an effect.
    func waiting<Value>(mayRefuse: Bool = true, _ body: () async throws -> Value) async throws
        -> Value
    {
        guard let bill else { return try await body() }
        return try await bill.throttle.waiting(bill, mayRefuse: mayRefuse, body)
    }
}

extension WorkMeter {
    /// Whether a list should continue on its next page: after about 50 ms of work.
    static var isPageFull: Bool { current?.nanoseconds ?? 0 >= 200 * Work.request.nanoseconds }
}

extension Problem {
    fileprivate static func rateLimited(milliseconds: Int) -> Problem {
        var problem = Problem(
            .rateLimited, "Rate limit exceeded.",
            hint: "Wait as long as Retry-After says, or ask the node's operator to raise api.rate.")
        problem.retrySeconds = max(1, (milliseconds + 999) / 1_000)
        return problem
    }
}
