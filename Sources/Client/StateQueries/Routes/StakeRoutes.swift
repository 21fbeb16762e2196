import API
import Chain
import Cryptography
import Ledger

extension StateRoutes {
    func addStakeRoutes(to table: inout Table) {
        table.answer(Routes.staking) { _, _ in
            let status = await node.status()
            let view = StakeQueries.staking(
                at: await point(of: status), over: await node.state())
            return StakingJSON(view, node.chain, DeadlineDates(after: status))
        }
        table.answer(Routes.escrows) { query, _ in try await escrows(query) }
        table.answer(Routes.escrow) { _, path in try await escrow(path) }
        table.answer(Routes.accountStake) { query, path in
            try await stake(query, path)
        }
        table.answer(Routes.accountLosses) { query, path in
            try await losses(query, path)
        }
    }

    private func escrows(_ query: Query) async throws -> Page<EscrowJSON> {
        let size = try query.pageSize()
        let after = try query.text("cursor").map { try escrowID("cursor", $0) }
        let state = await node.state()
        let (found, next) = readPage(of: size, after: after, by: \.id) {
            StakeQueries.escrows(after: $0, limit: $1, over: state)
        }
        let dates = await dates()
        return Page(
            items: found.map { EscrowJSON($0, node.chain, dates) },
            next: next.map { String($0.value) })
    }

    private func escrow(_ path: PathParameters) async throws -> EscrowJSON {
        let id = try escrowID("id", path.parameter("id"))
        guard let found = StakeQueries.escrow(id, over: await node.state()) else {
            throw Problem(
                .escrowNotFound, "There is no escrow with this ID.",
                hint: "See /v1/staking/escrows.")
        }
        return EscrowJSON(found, node.chain, await dates())
    }

    private func escrowID(_ name: String, _ text: String) throws(Problem) -> EscrowID {
        guard let number = UInt64(decimal: text) else {
            throw .badParameter(name, "An escrow ID must be a decimal number.")
        }
        return EscrowID(number)
    }

    /// What slashes cut of an account's stake, as long as holders can return it.
    private func losses(
        _ query: Query, _ path: PathParameters
    ) async throws -> Page<LossJSON> {
        let account = try address(in: path)
        let size = try query.pageSize()
        let after = try query.text("cursor").map { try escrowID("cursor", $0) }
        let status = await node.status()
        let state = await node.state()
        let (found, next) = readPage(of: size, after: after, by: \.escrow.id) {
            StakeQueries.losses(of: account, after: $0, limit: $1, over: state)
        }
        let dates = DeadlineDates(after: status)
        let now = status.timestamp.lowered(by: status.stood)
        return Page(
            items: found.map { LossJSON($0, node.chain, dates, at: now) },
            next: next.map { String($0.value) })
    }

    private func stake(
        _ query: Query, _ path: PathParameters
    ) async throws -> AccountStakeJSON {
        let account = try address(in: path)
        let size = try query.pageSize()
        let after = try query.text("cursor").map(StakeCursor.holding)
        let status = await node.status()
        let now = await point(of: status)
        let state = await node.state()
        let (found, next) = readPage(of: size, after: after, by: \.holding) {
            StakeQueries.holdings(of: account, after: $0, limit: $1, at: now, over: state)
        }
        let items = found.map { holding in
            HoldingJSON(
                holding,
                moniker: Queries.validator(operator: holding.holding.validator, over: state)?
                    .moniker,
                node.chain, DeadlineDates(after: status))
        }
        return AccountStakeJSON(
            account, StakeQueries.summary(of: account, at: now, over: state),
            Page(items: items, next: next.map(StakeCursor.text)), node.chain)
    }
}

/// The place of a holding in an account's list: what names it in the state, in hexadecimal digits.
enum StakeCursor {
    /// Of module, kind and account, which are in front in a key.
    private static let prefixBytes = 3 + 32
    private static let bytesMax = 128
    private static let nobody = Address([UInt8](repeating: 0, count: 32))

    static func text(_ holding: StakeHolding) -> String {
        Array(StateKey.staking(.position(nobody, holding)).bytes.dropFirst(prefixBytes)).hex
    }

    static func holding(_ text: String) throws(Problem) -> StakeHolding {
        guard text.utf8.count <= 2 * bytesMax, let bytes = [UInt8](hex: text),
            let holding = StakeHolding(
                positionKey: [UInt8](repeating: 0, count: prefixBytes) + bytes)
        else { throw .badCursor }
        return holding
    }
}
