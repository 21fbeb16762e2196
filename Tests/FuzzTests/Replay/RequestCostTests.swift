import API
import CRocksDB
import Metering
import Testing

@testable import APIServer
@testable import LedgerFixtures

/// Compares each request's charge with its work as RocksDB's own counters see it.
@Suite struct RequestCostTests {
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

    /// The highest work per charged unit among a route's requests, in percent.
    private static func ratio(of route: RouteDescription, _ api: InProcessAPI) throws -> Int {
        let book = AddressBook(api.history.chain)
        // Few accounts have a long statement, so finding one takes more requests.
        let count: UInt64 = route.path == Routes.statement.description.path ? 96 : 24
        return try (0..<count).map { seed in
            let call = CallGenerator(api.history, book, seed: seed, isHostile: false).call(
                to: route)
            let (work, charge) = (databaseWork, api.gate.throttle.meteredNanoseconds)
            let sent = try api.send(call).body.count * Work.transferredByte.nanoseconds
            return 100 * (Work.request.nanoseconds + databaseWork - work + sent)
                / (api.gate.throttle.meteredNanoseconds - charge)
        }.reduce(0, max)
    }

    @Test func `no route's work per charged unit grows with the chain`() throws {
        let histories = [try InProcessAPI.shared.get().history, try StoredHistory(scale: 10)]
        func growing(_ prefix: String, _ edit: (inout NodeAccess) -> Void) throws -> [String] {
            let apis = histories.map { InProcessAPI($0, edit: edit) }
            return try apis[0].routes.filter { route in
                guard route.path.hasPrefix(prefix) else { return false }
                // Up to 100 %, all of the work is paid for.
                return try Self.ratio(of: route, apis[1]) > max(100, Self.ratio(of: route, apis[0]))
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
}
