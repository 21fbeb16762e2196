import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import StateTree

extension Handlers {
    func addAccountRoutes(to table: inout RouteTable) {
        table.answer(Routes.account) { _, context in try await account(context) }
        table.answer(Routes.balances) { request, context in
            let address = try address(in: context)
            let size = try request.query.pageSize()
            let last = try request.query.numberCursor().map { AssetID($0) }
            let state = await node.state()
            let found = Queries.balances(of: address, after: last, limit: size + 1, over: state)
            return Page(first: size, of: balances(found, over: state)) { "\($0.asset)" }
        }
        table.answer(Routes.lanes) { request, context in
            try await lanes(request, context)
        }
        table.answer(Routes.keyAccounts) { request, context in
            try await keyAccounts(request.query, context)
        }
        table.answer(Routes.formerKeys) { request, context in
            try await formerKeys(of: address(in: context), request.query)
        }
        table.answer(Routes.treasury) { _, _ in
            let state = await node.state()
            return TreasuryJSON(
                balances: balances(Queries.treasury(over: state), over: state), node.chain)
        }
        table.answer(Routes.supply) { request, _ in
            // The first ones; all are at /v1/assets.
            let assets = Queries.assets(limit: Queries.assetsMax, over: await node.state())
            return try page(of: assets.map { SupplyJSON($0) }, request.query)
        }
    }

    private func account(_ context: APIContext) async throws -> AccountJSON {
        let address = try address(in: context)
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

    private func keyAccounts(_ query: Query, _ context: APIContext) async throws -> Page<
        KeyAccountJSON
    > {
        guard let key = AccountKey(text: context.parameter("key")) else {
            throw Problem.badParameter("key", "Write a key as HEX, p256:HEX or passkey:HEX.")
        }
        let (size, last) = (try query.pageSize(), try address("cursor", in: query))
        let head = await node.status().height
        let state = await node.state()
        var found: [KeyAccountJSON] = []
        for account in await keyIndex.candidates(for: key, at: head, over: state, feed) {
            guard found.count <= size else { break }
            guard last.map({ $0 < account }) ?? true,
                let rights = Queries.rights(of: account, over: state),
                let item = KeyAccountJSON(account, rights, key: key, node.chain)
            else { continue }
            found.append(item)
        }
        return Page(first: size, of: found) { $0.address.text }
    }

    /// The lanes other than 0 that an account uses, and where each goes on.
    private func lanes(
        _ request: Request, _ context: APIContext
    ) async throws -> Page<LaneJSON> {
        let address = try address(in: context)
        let height = await node.status().height.advanced(by: 1)
        var items: [LaneJSON] = []
        for lane in Queries.liveLanes(of: address, at: height, over: await node.state()) {
            let pending = await node.nextSequence(address, lane.number)
            items.append(LaneJSON(lane, pendingSequence: pending))
        }
        return try page(of: items, request.query)
    }

    /// The address that the path names.
    func address(in context: APIContext) throws(Problem) -> Address {
        try address("address", context.parameter("address"))
    }

    /// The address that a query names; nil if it has no such parameter.
    func address(_ name: String, in query: Query) throws(Problem) -> Address? {
        try query.text(name).map { text throws(Problem) in try address(name, text) }
    }

    /// An address of this chain.
    func address(_ name: String, _ text: String) throws(Problem) -> Address {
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
