import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import Metering
import NIOCore
import StateTree
import Texts

extension Handlers {
    func addContractRoutes(to table: inout RouteTable) {
        table.answer(Routes.contracts) { request, _ in try await contracts(request.query) }
        table.answer(Routes.contract) { _, context in
            let state = await node.state()
            let view = try contract(context, over: state)
            return json(view, await interface(of: view, over: state), await node.status())
        }
        table.answer(Routes.contractTable) { request, context in
            try await storage(request.query, context)
        }
        table.answer(Routes.contractQuery) { request, context in
            let body = try await request.collectBody(
                limit: ContractQueryJSON.bytesMax, within: bodyTime, context)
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
        table.answer(Routes.code) { _, context in
            let code = try context.digest("code")
            guard let image = Queries.image(code, over: await node.state()) else {
                throw Problem(.codeNotFound, "The chain has no code \(code).")
            }
            return await inTurn { (CodeJSON(image: image), Queries.descriptionGasMax) }.0
        }
    }

    private func contracts(_ query: Query) async throws -> Page<ContractJSON> {
        let size = try query.pageSize()
        let last = try address("cursor", in: query)
        let code = try query.text("code").map { try Digest(parameter: "code", $0) }
        let status = await node.status()
        let state = await node.state()
        let found = Queries.contracts(of: code, after: last, limit: size + 1, over: state)
        return Page(first: size, of: found.map { json($0, nil, status) }) { $0.address.text }
    }

    private func storage(
        _ query: Query, _ context: APIContext
    ) async throws -> Page<StorageEntryJSON> {
        guard let table = UInt8(exactly: try context.number("table")) else {
            throw Problem.badParameter("table", "A table number must be at most 255.")
        }
        let size = try query.pageSize()
        let last = try query.text("cursor").map { text in
            guard let key = [UInt8](hex: text), key.count <= Limits.Contract.keyBytesMax else {
                throw Problem.badCursor
            }
            return key
        }
        let state = await node.state()
        let contract = try contract(context, over: state).address
        let found = Queries.table(table, of: contract, after: last, limit: size + 1, over: state)
        return Page(first: size, of: found.map { StorageEntryJSON(key: $0, $1) }) {
            $0.key.formText
        }
    }

    private func answer(
        _ query: ContractQueryJSON, _ context: APIContext
    ) async throws -> QueryResultJSON {
        let status = await node.status()
        let state = await node.state()
        let view = try contract(context, over: state)
        let caller = try query.caller.map { try address("caller", $0.text) }
        guard let method = await interface(of: view, over: state)?[query.method] else {
            throw Problem(
                .methodNotFound, "The contract has no such method.",
                hint: "Its methods are at /v1/contracts/ADDRESS.")
        }
        let terms = CallTerms(
            arguments: try ContractText.encode(
                query.arguments ?? [], for: method, prefix: node.chain.addressPrefix),
            payments: query.payments?.map(\.value) ?? [], depositMax: .zero)
        let (outcome, gas) = await inTurn {
            Queries.call(
                method.name, of: view.address, terms,
                as: caller ?? Address(words: Digest.zero.words), after: status.height,
                at: status.timestamp, over: state, onViolation: node.onViolation)
        }
        return QueryResultJSON(
            outcome, gas: gas, of: method, arguments: terms.arguments, after: status, node.chain)
    }

    private func contract(
        _ context: APIContext, over state: some StateReader
    ) throws(Problem) -> ContractView {
        let address = try address(in: context)
        guard let view = Queries.contract(address, over: state) else {
            throw Problem(
                .contractNotFound, "There is no contract at this address.",
                hint: "See the list of contracts.")
        }
        return view
    }

    private func interface(
        of view: ContractView, over state: some StateReader
    ) async -> ContractInterface? {
        guard let image = Queries.image(view.record.code, over: state) else { return nil }
        return await inTurn { Queries.describe(image) }.0
    }

    private func json(
        _ view: ContractView, _ interface: ContractInterface?, _ status: NodeStatus
    ) -> ContractJSON {
        ContractJSON(
            view, interface, at: status.timestamp.lowered(by: status.stood), node.chain,
            DeadlineDates(after: status))
    }
}
