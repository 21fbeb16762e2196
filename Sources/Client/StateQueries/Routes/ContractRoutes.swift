import API
import Chain
import Cryptography
import Ledger
import Metering
import StateTree

extension StateRoutes {
    func addContractRoutes(to table: inout Table) {
        table.answer(Routes.contracts) { query, _ in try await contracts(query) }
        table.answer(Routes.contract) { _, path in
            let state = await node.state()
            let view = try contract(path, over: state)
            return json(view, await interface(of: view, over: state), await node.status())
        }
        table.answer(Routes.contractTable) { query, path in
            try await storage(query, path)
        }
        table.answer(Routes.code) { _, path in
            let code = try path.digest("code")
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
        _ query: Query, _ path: PathParameters
    ) async throws -> Page<StorageEntryJSON> {
        guard let table = UInt8(exactly: try path.number("table")) else {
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
        let contract = try contract(path, over: state).address
        let found = Queries.table(table, of: contract, after: last, limit: size + 1, over: state)
        return Page(first: size, of: found.map { StorageEntryJSON(key: $0, $1) }) {
            $0.key.formText
        }
    }

    package func contract(
        _ path: PathParameters, over state: some StateReader
    ) throws(Problem) -> ContractView {
        let address = try address(in: path)
        guard let view = Queries.contract(address, over: state) else {
            throw Problem(
                .contractNotFound, "There is no contract at this address.",
                hint: "See the list of contracts.")
        }
        return view
    }

    package func interface(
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
