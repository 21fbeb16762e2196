import API
import Chain
import Cryptography
import Metering
import StateQueries

/// The events that a request asks for. An event must match every filter that is given.
struct EventFilter: Equatable, Sendable {
    private let types: Set<String>?
    private let account: Address?
    private let contract: Address?
    private let chain: ChainDescription

    init(_ query: Query, _ api: some NodeReader) throws(Problem) {
        let names = query.text("type")?.split(separator: ",", omittingEmptySubsequences: false)
        types = names.map { Set($0.map(String.init)) }
        if let unknown = types?.subtracting(EventJSON.types).min() {
            throw .badParameter(
                "type", "`\(unknown.prefix(64))` is not an event type; /v1/openapi.json lists them."
            )
        }
        account = try api.queries.address("account", in: query)
        contract = try api.queries.address("contract", in: query)
        chain = api.node.chain
    }

    static func == (a: EventFilter, b: EventFilter) -> Bool {
        (a.types, a.account, a.contract) == (b.types, b.account, b.contract)
    }

    var namesAddress: Bool { account != nil || contract != nil }
    var isEmpty: Bool { types == nil && !namesAddress }

    /// Nil for an event that does not match.
    func json(of event: Event, _ dates: DeadlineDates) -> EventJSON? {
        if let account, !event.accounts.contains(account) { return nil }
        if let contract, event.subjectContract != contract { return nil }
        WorkMeter.charge(1, .item)
        let json = EventJSON(event, chain, dates)
        return types?.contains(json.type) == false ? nil : json
    }
}

extension Event {
    fileprivate var subjectContract: Address? {
        guard case .contract(let event) = self else { return nil }
        return switch event {
        case .stored: nil
        case .created(let contract, _, _), .called(let contract, _, _, _),
            .emitted(let contract, _, _), .migrated(let contract, _),
            .keeperChanged(let contract, _), .paused(let contract, _), .resumed(let contract):
            contract
        }
    }
}
