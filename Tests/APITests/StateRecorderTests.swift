import API
import Cryptography
import Metering
import StateQueries
import StateTree
import TestScale
import Testing

@testable import APIServer

@Suite(.live) struct StateRecorderTests {
    /// An empty state whose proofs are each charged a second.
    private struct SlowState: StateReader {
        let root = Digest.zero

        func value(for key: [UInt8]) -> [UInt8]? { nil }

        func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? { nil }

        func tree(proving keyHash: Digest) -> StateTree {
            WorkMeter.charge(1_000_000_000 / Work.request.nanoseconds, .request)
            return tree
        }
    }

    private func prove(_ count: UInt8, _ meter: WorkMeter) async throws -> [StateRecord] {
        let recorder = StateRecorder(SlowState())
        for key in 0..<count { _ = recorder.value(for: [key]) }
        return try await WorkMeter.$current.withValue(meter) { try await recorder.records() }
    }

    @Test func `proofs within the work limit are all served`() async throws {
        let records = try await prove(19, WorkMeter())
        #expect(records.count(where: { $0.holds(under: .zero) }) == 19)
    }

    @Test func `a query is refused as soon as it exceeds the work limit`() async {
        let meter = WorkMeter()
        let problem = await #expect(throws: Problem.self) { try await prove(200, meter) }
        #expect(problem?.kind.status == 400)
        #expect(meter.nanoseconds < StateRecorder.nanosecondsMax + 1_000_000_000)
    }
}
