import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import Metering
import NIOCore
import StateQueries
import Texts

/// Runs a contract method without a transaction.
struct ContractQueryRoute: RouteGroup {
    let sources: RouteSources

    func addRoutes(to table: inout RouteTable) {
        table.answer(Routes.contractQuery) { request, context in
            let body = try await request.collectBody(
                limit: ContractQueryJSON.bytesMax, within: sources.bodyTime, context)
            WorkMeter.charge(body.readableBytes, .parsedJSONByte)
            do {
                return try await answer(ContractQueryJSON(reading: Array(buffer: body)), context)
            } catch let error as IntentProblem {
                let place = error.place.isEmpty ? "" : error.place + ": "
                throw Problem(.malformedQuery, place + error.detail)
            } catch let error as ContractText.Problem {
                throw Problem(.malformedQuery, "arguments: " + error.message)
            }
        }
    }

    private func answer(
        _ query: ContractQueryJSON, _ context: APIContext
    ) async throws -> QueryResultJSON {
        let status = await node.status()
        let state = await node.state()
        let view = try queries.contract(context.path, over: state)
        let caller = try query.caller.map { try queries.address("caller", $0.text) }
        guard let method = await queries.interface(of: view, over: state)?[query.method] else {
            throw Problem(
                .methodNotFound, "The contract has no such method.",
                hint: "Its methods are at /v1/contracts/ADDRESS.")
        }
        let terms = CallTerms(
            arguments: try ContractText.encode(
                query.arguments ?? [], for: method, prefix: node.chain.addressPrefix),
            payments: query.payments?.map(\.value) ?? [], depositMax: .zero)
        let (outcome, gas) = await queries.inTurn {
            Queries.call(
                method.name, of: view.address, terms,
                as: caller ?? Address(words: Digest.zero.words), after: status.height,
                at: status.timestamp, over: state, onViolation: node.onViolation)
        }
        return QueryResultJSON(
            outcome, gas: gas, of: method, arguments: terms.arguments, after: status, node.chain)
    }
}
