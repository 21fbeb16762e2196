import Discovery
import Metering
import StateQueries
import TestScale
import Testing

@testable import API
@testable import APIServer

@Suite(.live) struct ThrottleTests {
    private let client = ip("192.0.2.1")

    @Test func `parallel requests cannot spend the same allowance`() async {
        let throttle = Throttle(.strict(burst: 250))
        let served = await withTaskGroup(of: Int.self) { group in
            for _ in 0..<100 {
                group.addTask {
                    let count = try? await throttle.request(of: client) { _ in
                        await Task.yield()
                        WorkMeter.charge(99, .request)
                        return 1
                    }
                    return count ?? 0
                }
            }
            return await group.reduce(0, +)
        }
        #expect(served == 3)
    }

    @Test(arguments: [1, 2])
    func `a waiting request frees its turn, but counts as open`(limit: Int) async throws {
        var limits = ClientLimits.strict()
        limits.connections = limit
        let throttle = Throttle(limits)
        let isServed = try await throttle.request(of: client) { bill in
            var context = APIContext(for: client)
            context.bill = bill
            return try await context.waiting {
                (try? await throttle.request(of: client) { _ in true }) ?? false
            }
        }
        #expect(isServed == (limit == 2))
    }

    @Test func `a stream pauses until it has paid, and leaves enough for a query`() async throws {
        let start = ContinuousClock.now
        let throttle = Throttle(.strict(burst: 100, rate: 1_000))
        for _ in 0..<6 { await throttle.paced(for: client) { WorkMeter.charge(50, .request) } }
        #expect(start.duration(to: .now) >= .milliseconds(200))
        #expect(try await throttle.request(of: client) { _ in true })
    }

    @Test func `Retry-After covers the client's debt`() async throws {
        let throttle = Throttle(.strict(burst: 1, rate: 1))
        try await throttle.request(of: client) { _ in WorkMeter.charge(9_000, .request) }
        let problem = await #expect(throws: Problem.self) {
            try await throttle.request(of: client) { _ in }
        }
        #expect((8_000...9_001).contains(problem?.retrySeconds ?? 0))
    }
}
