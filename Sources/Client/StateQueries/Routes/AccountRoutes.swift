import API
import Chain
import Cryptography
import Ledger
import StateTree

extension StateRoutes {
    func addAccountRoutes(to table: inout Table) {
        table.answer(Routes.account) { _, path in try await account(path) }
        table.answer(Routes.balances) { query, path in
            let address = try address(in: path)
            let size = try query.pageSize()
            let last = try query.numberCursor().map { AssetID($0) }
            let state = await node.state()
            let found = Queries.balances(of: address, after: last, limit: size + 1, over: state)
            return Page(first: size, of: balances(found, over: state)) { "\($0.asset)" }
        }
        table.answer(Routes.lanes) { query, path in
            try await lanes(query, path)
        }
        table.answer(Routes.treasury) { _, _ in
            let state = await node.state()
            return TreasuryJSON(
                balances: balances(Queries.treasury(over: state), over: state), node.chain)
        }
        table.answer(Routes.supply) { query, _ in
            // The first ones; all are at /v1/assets.
            let assets = Queries.assets(limit: Queries.assetsMax, over: await node.state())
            return try page(of: assets.map { SupplyJSON($0) }, query)
        }
    }

    private func account(_ path: PathParameters) async throws -> AccountJSON {
        let address = try address(in: path)
        let status = await node.status()
        let state = await node.state()
        let account = Queries.account(address, over: state)
        return AccountJSON(
            account, balances: balances(account.balances, over: state),
            signer: account.authority == nil ? await node.laneSigner(address) : nil,
            pendingSequence: await node.nextSequence(address, 0),
            lanes: Queries.liveLaneCount(
                of: address, at: status.height.advanced(by: 1), over: state),
            after: status, node.chain)
    }

    /// The lanes other than 0 that an account uses, and where each goes on.
    private func lanes(
        _ query: Query, _ path: PathParameters
    ) async throws -> Page<LaneJSON> {
        let address = try address(in: path)
        let height = await node.status().height.advanced(by: 1)
        var items: [LaneJSON] = []
        for lane in Queries.liveLanes(of: address, at: height, over: await node.state()) {
            let pending = await node.nextSequence(address, lane.number)
            items.append(LaneJSON(lane, pendingSequence: pending))
        }
        return try page(of: items, query)
    }

    /// The address that the path names.
    package func address(in path: PathParameters) throws(Problem) -> Address {
        try address("address", path.parameter("address"))
    }

    /// The address that a query names; nil if it has no such parameter.
    package func address(_ name: String, in query: Query) throws(Problem) -> Address? {
        try query.text(name).map { text throws(Problem) in try address(name, text) }
    }

    /// An address of this chain.
    package func address(_ name: String, _ text: String) throws(Problem) -> Address {
        do {
            return try Address(text: text, prefix: node.chain.addressPrefix)
        } catch {
            throw .badParameter(
                name,
                "Invalid address: expected the prefix \(node.chain.addressPrefix)1 and a valid "
                    + "checksum.")
        }
    }

    private func balances(
        _ balances: [AssetBalance], over reader: some StateReader
    ) -> [BalanceJSON] {
        balances.map { balance in
            BalanceJSON(balance, of: Queries.asset(balance.asset, over: reader))
        }
    }
}
