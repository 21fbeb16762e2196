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
        var data = BytesJSON(event?.value ?? data)
        if let fields = event?.fields,
            let values = ContractText.decode(data.bytes, as: fields, prefix: prefix)
        {
            data.fields = zip(fields, values).map {
                EventFieldJSON(label: $0.label, type: $0.type.rawValue, value: $1)
            }
        }
        self = .contractEmitted(contract: contract, name: event?.name ?? name, data: data)
    }
}
