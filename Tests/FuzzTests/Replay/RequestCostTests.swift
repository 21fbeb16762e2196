import API
import CRocksDB
import Chain
import Codec
import Foundation
import HTTPTypes
import Metering
import TestScale
import Testing

@testable import APIServer
@testable import LedgerFixtures

/// Compares each request's charge with its work as RocksDB's own counters see it.
/// Serialized, because waiting for the long history would block a thread of the test runner.
@Suite(.slow, .serialized) struct RequestCostTests {
    /// Continues the shared history to several times its length.
    private static let longHistory = Result { try StoredHistory(scale: scaled(5, full: 10)) }

    /// In the meter's nanoseconds, at its lowest prices: this thread's database work so far.
    private static var databaseWork: Int {
        let context = unsafe rocksdb_perfcontext_create()
        defer { unsafe rocksdb_perfcontext_destroy(context) }
        let counters: [(Int, Work)] = [
            (rocksdb_get_from_memtable_count, .row), (rocksdb_seek_on_memtable_count, .row),
            (rocksdb_internal_delete_skipped_count, .tombstone),
            (rocksdb_get_read_bytes, .storedByte), (rocksdb_iter_read_bytes, .storedByte),
        ]
        return counters.reduce(0) {
            $0 + Int(unsafe rocksdb_perfcontext_metric(context, Int32($1.0))) * $1.1.nanoseconds
        }
    }

    /// A request's work per charged unit, in percent, and its response.
    private static func measure(
        _ call: InProcessAPI.Call, _ api: InProcessAPI
    ) throws -> (ratio: Int, body: [UInt8]) {
        let (before, charge) = (databaseWork, api.gate.throttle.meteredNanoseconds)
        let body = try api.send(call).body
        let sent = body.count * Work.transferredByte.nanoseconds
        let work = Work.request.nanoseconds + databaseWork - before + sent
        return (100 * work / (api.gate.throttle.meteredNanoseconds - charge), body)
    }

    /// The highest ratio among a route's requests.
    private static func ratio(of route: RouteDescription, _ api: InProcessAPI) throws -> Int {
        let book = AddressBook(api.history.chain)
        // Few accounts have a long statement, so finding one takes more requests.
        let count: UInt64 = route.path == Routes.statement.description.path ? 96 : 24
        return try (0..<count).map { seed in
            let call = CallGenerator(api.history, book, seed: seed, isHostile: false).call(
                to: route)
            return try measure(call, api).ratio
        }.reduce(0, max)
    }

    @Test func `no route's work per charged unit grows with the chain`() throws {
        let histories = [try InProcessAPI.shared.get().history, try Self.longHistory.get()]
        func growing(_ prefix: String, _ edit: (inout NodeAccess) -> Void) throws -> [String] {
            let apis = histories.map { InProcessAPI($0, edit: edit) }
            return try apis[0].routes.filter { route in
                guard route.path.hasPrefix(prefix) else { return false }
                // A request that reads next to nothing measures 101 % on a chain of any length.
                return try Self.ratio(of: route, apis[1]) > max(101, Self.ratio(of: route, apis[0]))
            }.map(\.path)
        }
        #expect(try growing("/") { _ in } == [])

        let planted = try growing("/v1/accounts/:address/stat") { node in
            node.books.statement = { [read = node.books.statement] request in
                try WorkMeter.$current.withValue(nil) { try read(request) }
            }
        }
        #expect(planted == [Routes.statement.description.path])
    }

    @Test func `a submission pays for prefetching each further action`() throws {
        let api = InProcessAPI(try InProcessAPI.shared.get().history)
        func cost(actionCount: Int) throws -> Int {
            let (chain, sender) = (api.history.chain, Community.members[0])
            let actions = [Action](repeating: .staking(.claim), count: actionCount)
            let body = [1] + chain.signed(chain.transaction(actions, from: sender)).encoded()
            let before = api.gate.throttle.meteredNanoseconds
            let response = try api.send(.init(method: .post, target: "/v1/txs/batch", body: body))
            #expect(response.status == 200)
            return api.gate.throttle.meteredNanoseconds - before
        }
        _ = try cost(actionCount: 1)  // Caches the sender's records.
        // Without a Content-Length header, both bodies cost the same.
        let extra = try cost(actionCount: 64) - cost(actionCount: 1)
        #expect(extra == 63 * Work.seek.nanoseconds)
    }

    @Test func `a proof at a past height is paid for, and equals the one served at that height`()
        throws
    {
        let then = InProcessAPI(try InProcessAPI.shared.get().history)
        let now = InProcessAPI(try Self.longHistory.get())
        let (history, routes) = (then.history, then.routes.filter(\.isOfState))
        let book = AddressBook(history.chain)
        func json(_ body: [UInt8]) throws -> NSDictionary {
            try #require(JSONSerialization.jsonObject(with: Data(body)) as? NSDictionary)
        }
        var proven: Set<String> = []
        for route in routes {
            for seed in 0..<scaled(2, full: 12) {
                let path = CallGenerator(history, book, seed: UInt64(seed), isHostile: false)
                    .call(to: route).target.prefix { $0 != "?" }
                let call = InProcessAPI.Call(
                    target: "\(path)?proof=1&at=\(history.chain.head.height.value)")
                let (ratio, body) = try Self.measure(call, now)
                let (found, expected) = (try json(body), try json(then.send(call).body))
                #expect(ratio <= 100, "\(call.target)")
                #expect(found == expected, "\(call.target)")
                if found["proof"] != nil { proven.insert(route.path) }
            }
        }
        // A few routes require other query parameters.
        #expect(proven.count > routes.count * 3 / 4)
    }
}
