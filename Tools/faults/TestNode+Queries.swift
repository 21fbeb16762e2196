import Foundation
import Harness

/// The files that the scenarios damage, and the queries that they make.
extension TestNode {
    var data: String { home + "/data" }
    var voteLog: String { home + "/data/log" }
    var database: String { home + "/data/db" }
    var tree: String { database + "/tree" }
    var signedVotes: String { home + "/signer/signed-votes" }
    var api: NodeAPI { NodeAPI(base: address) }

    /// Repeats a query until the node responds. A node that is starting or busy may not at once.
    func answer<Value>(
        _ subject: String, within seconds: Int64 = 30, _ question: (NodeAPI) async -> Value?
    ) async throws -> Value {
        try await wait(within: seconds, else: "does not say \(subject)") { await question(api) }
    }

    /// The blocks from `first` to `last`, ascending.
    func blocks(from first: UInt64, through last: UInt64) async throws -> [NodeAPI.Block] {
        try await answer("its blocks \(first) to \(last)") {
            await $0.blocks(from: first, through: last)
        }
    }
}
