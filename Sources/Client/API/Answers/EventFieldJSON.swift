import Chain
import Texts

/// One decoded field of a contract event.
public struct EventFieldJSON: Codable, Hashable, Sendable {
    /// Empty if the event is a single value.
    public let label: String
    public let type: String
    public let value: String
}

extension EventJSON {
    init(emittedBy contract: AddressJSON, name: String, data: [UInt8], prefix: String) {
        let event = TypedEvent(name: name, data: data)
        let data = BytesJSON(event?.value ?? data)
        var decoded: [EventFieldJSON]?
        if let fields = event?.fields,
            let values = ContractText.decode(data.bytes, as: fields, prefix: prefix)
        {
            decoded = zip(fields, values).map {
                EventFieldJSON(label: $0.label, type: $0.type.rawValue, value: $1)
            }
        }
        self = .contractEmitted(
            contract: contract, name: event?.name ?? name, data: data, fields: decoded)
    }
}
