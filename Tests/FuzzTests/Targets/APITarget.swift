import API
import Chain
import Codec
import Foundation
import HTTPTypes

@testable import LedgerFixtures

extension FuzzTarget {
    /// Each step is four bytes: one selects the route, and all of them seed the request.
    static let api = FuzzTarget(
        name: "api", summary: "every HTTP route in-process, over a node's database", bytesMax: 400,
        seeds: { [(0..<UInt8(8)).flatMap { [$0 * 31, 0, 0, $0] }] },
        run: { input throws(FuzzFailure) in
            do {
                let api = try InProcessAPI.shared.get()
                let book = AddressBook(api.history.chain)
                var program = ByteProgram(input)
                while !program.isAtEnd {
                    let step = program.take(4)
                    let calls = CallGenerator(
                        api.history, book, seed: step.reduce(0) { $0 << 8 | UInt64($1) },
                        isHostile: true)
                    try perform(step: Int(step[0]), calls, api)
                }
            } catch {
                throw FuzzFailure(description: "\(error)")
            }
        })

    /// Routes with a body have the most inputs, and so get the steps that are left over.
    private static func perform(step: Int, _ calls: CallGenerator, _ api: InProcessAPI) throws {
        guard step >= 128 else {
            let writes = api.routes.filter { $0.method != .get }
            let route = step < api.routes.count ? api.routes[step] : writes[step % writes.count]
            _ = try check(calls.call(to: route), api)
            return
        }
        _ = try calls.generator.grownTransaction { transaction in
            let body = SignedTransaction(transaction: transaction, signatures: []).encoded()
            let answer = try check(
                .init(method: .post, target: Routes.simulate.description.path, body: body), api)
            let simulation = try? JSONDecoder().decode(SimulationJSON.self, from: Data(answer))
            return simulation.flatMap { $0.gasUsed.value > 0 ? $0.error == nil : nil }
        }
    }

    private static func check(_ call: InProcessAPI.Call, _ api: InProcessAPI) throws -> [UInt8] {
        let (status, body) = try api.send(call)
        FuzzCounts.add(1, "requests")
        try require(status != 500, "\(call.target) fails with status 500")
        let isJSON = body.first == UInt8(ascii: "{")
        try require(isJSON || status < 400, "\(call.target) fails without a problem document")
        return body
    }
}
