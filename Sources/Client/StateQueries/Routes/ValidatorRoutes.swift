import API
import Chain
import Cryptography
import Ledger
import StateTree

extension StateRoutes {
    func addValidatorRoutes(to table: inout Table) {
        table.answer(Routes.validators) { query, _ in try await validators(query) }
        table.answer(Routes.validator) { _, path in try await validator(path) }
        table.answer(Routes.epoch) { _, path in try await epoch(path) }
        table.answer(Routes.offences) { query, _ in try await offences(query) }
    }

    private func validators(_ query: Query) async throws -> Page<ValidatorJSON> {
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

    private func offences(_ query: Query) async throws -> Page<OffenceJSON> {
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

    private func validator(_ path: PathParameters) async throws -> ValidatorJSON {
        let state = await node.state()
        let record = try record(path.parameter("id"), over: state)
        let found = StakeQueries.validator(
            record, index: validatorIndex.of(state), over: state)
        return await json(found, await dates())
    }

    /// A validator by its seat's index, its consensus key or its operator's address.
    package func record(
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

    private func epoch(_ path: PathParameters) async throws -> EpochJSON {
        let state = await node.state()
        let id = path.parameter("id")
        let epoch = id == "latest" ? Queries.epoch(over: state) : Epoch(try path.number("id"))
        guard let record = Queries.epochRecord(epoch, over: state) else {
            throw Problem(.epochNotFound, "There is no epoch \(epoch) yet.")
        }
        // Epochs end on the chain's own clock, and a person asks for the date.
        let endTime = record.endTime?.advanced(
            by: ChainTime.stood(atEndOf: epoch, over: state) ?? 0)
        return EpochJSON(epoch, record, endTime: endTime)
    }
}
