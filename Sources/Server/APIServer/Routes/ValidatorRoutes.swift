import API
import Chain
import Cryptography
import HummingbirdCore
import Ledger
import StateTree
import Synchronization

/// Who sits where in the state that was asked about last, so that answers about one block hold one
/// election together.
final class ValidatorIndexCache: Sendable {
    private let last = Mutex<(root: Digest, index: ValidatorIndex)?>(nil)

    func of(_ state: some StateReader) -> ValidatorIndex {
        let root = state.root
        if let found = last.withLock({ $0?.root == root ? $0?.index : nil }) { return found }
        let index = ValidatorIndex(over: state)
        last.withLock { $0 = (root, index) }
        return index
    }
}

extension Handlers {
    func addValidatorRoutes(to table: inout RouteTable) {
        table.answer(Routes.validators) { request, _ in try await validators(request) }
        table.answer(Routes.validator) { _, context in try await validator(context) }
        table.answer(Routes.uptime) { request, context in try await uptime(request, context) }
        table.answer(Routes.epoch) { _, context in try await epoch(context) }
        table.answer(Routes.offences) { request, _ in try await offences(request) }
    }

    private func validators(_ request: Request) async throws -> Page<ValidatorJSON> {
        let query = request.query
        let size = try query.pageSize()
        let after = try address("cursor", in: query)
        let state = await node.state()
        let found = StakeQueries.validators(
            after: after, limit: size, index: validatorIndex.of(state), over: state)
        var next: String?
        if found.count == size, let last = found.last?.record.operatorAddress,
            StakeQueries.hasValidators(after: last, over: state)
        {
            next = last.text(prefix: node.chain.addressPrefix)
        }
        let dates = await dates()
        var items: [ValidatorJSON] = []
        for view in found { items.append(await json(view, dates)) }
        return Page(items: items, next: next)
    }

    private func offences(_ request: Request) async throws -> Page<OffenceJSON> {
        let query = request.query
        let size = try query.pageSize()
        let after = try query.text("cursor").map { text throws(Problem) in
            guard let key = PublicKey(hex: text) else { throw .badCursor }
            return key
        }
        // One more than a page tells whether there is a next one.
        let found = Queries.offences(after: after, over: await node.state(), limit: size + 1)
        let page = found.prefix(size)
        return Page(
            items: await json(Array(page), await dates()),
            next: found.count > size ? page.last?.key.hex : nil)
    }

    private func json(_ view: ValidatorView, _ dates: DeadlineDates) async -> ValidatorJSON {
        ValidatorJSON(view, offences: await json(view.offences, dates), node.chain, dates)
    }

    /// Offences with the times of the headers that proved them; the state keeps the chain's own.
    private func json(_ offences: [OffenceView], _ dates: DeadlineDates) async -> [OffenceJSON] {
        var items: [OffenceJSON] = []
        for offence in offences {
            let header = await node.blockHead(offence.record.height)?.header
            let time = header?.timestamp ?? dates.date(of: offence.record.time)
            items.append(OffenceJSON(offence, at: time, node.chain))
        }
        return items
    }

    private func validator(_ context: APIContext) async throws -> ValidatorJSON {
        let state = await node.state()
        let record = try record(context.parameter("id"), over: state)
        let found = StakeQueries.validator(
            record, index: validatorIndex.of(state), over: state)
        return await json(found, await dates())
    }

    /// The last two epochs come from the state, those before them from what the node has kept.
    private func uptime(
        _ request: Request, _ context: APIContext
    ) async throws -> UptimeSeriesJSON {
        let query = request.query
        let size = UInt64(try query.pageSize())
        let before = try query.numberCursor().map { Epoch($0) }
        let state = await node.state()
        let validator = try record(context.parameter("id"), over: state).operatorAddress
        let present = Queries.epoch(over: state)
        let last = present.lowered(by: 1)
        var oldest = last
        if let kept = await node.keptUptimes(), kept.upperBound.advanced(by: 1) >= last {
            oldest = kept.lowerBound
        }
        let end = min(before ?? Epoch(.max), present.advanced(by: 1))
        let start = max(end.lowered(by: size), min(oldest, end))
        var uptimes = await node.uptimes(validator, start..<max(start, min(last, end)))
        for epoch in Set([last, present]).sorted() where epoch >= start && epoch < end {
            uptimes += StakeQueries.uptimes(in: epoch, over: state)
                .filter { $0.validator == validator }.map(\.uptime)
        }
        return UptimeSeriesJSON(
            uptimes, next: start > oldest ? start : nil, completeFrom: oldest)
    }

    /// A validator by its seat's index, its consensus key or its operator's address.
    private func record(
        _ id: String, over state: some StateReader
    ) throws(Problem) -> ValidatorRecord {
        let found: ValidatorRecord?
        if let index = UInt64(decimal: id) {
            found =
                Queries.seats(of: Queries.epoch(over: state), over: state)
                .first { UInt64($0.index) == index }?.record
        } else if let bytes = Digest(hex: id)?.bytes {
            found = Queries.validator(key: PublicKey(bytes), over: state)
        } else {
            found = Queries.validator(operator: try address("id", id), over: state)
        }
        guard let found else {
            throw Problem(
                .validatorNotFound, "There is no such validator.",
                hint: "/v1/validators lists them.")
        }
        return found
    }

    private func epoch(_ context: APIContext) async throws -> EpochJSON {
        let state = await node.state()
        let id = context.parameter("id")
        let epoch = id == "latest" ? Queries.epoch(over: state) : Epoch(try context.number("id"))
        guard let record = Queries.epochRecord(epoch, over: state) else {
            throw Problem(.epochNotFound, "There is no epoch \(epoch) yet.")
        }
        // Epochs end on the chain's own clock, and a person asks for the date.
        let endTime = record.endTime?.advanced(
            by: ChainTime.stood(atEndOf: epoch, over: state) ?? 0)
        return EpochJSON(epoch, record, endTime: endTime)
    }
}
