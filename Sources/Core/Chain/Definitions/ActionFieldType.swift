/// The encoding of a field (<doc:StateAndEncoding#Canonical-encoding>). Bounds are those that the
/// decoder enforces; the ledger's rules can be stricter.
public indirect enum ActionFieldType: Sendable {
    case u8, u16, u32, u64
    case address
    /// This many bytes, without a length.
    case fixed(Int)
    case bytes(max: Int)
    case text(max: Int)
    case optional(ActionFieldType)
    case list(ActionFieldType, max: Int)
    /// One byte: the index of a name.
    case choice([String])
    /// One byte, with a bit for each name, lowest first.
    case flags([String])
    case record(ActionFields)
    /// Tags, then fields. JSON names the variant in `kind` or `type`.
    case variants(by: String, [Variant])
    /// An action that may be in this place.
    case action(in: ActionDefinition.Places)
    /// A type that the specification and the JavaScript client define once, under this name.
    case named(String, ActionFieldType)
    /// A field whose name in the API differs from its name in the JavaScript client.
    case renamed(inAPI: String, ActionFieldType)

    public typealias Variant = (name: String, tags: [UInt32], fields: ActionFields)

    /// A digest or an Ed25519 public key.
    static let hash = fixed(32)
}

/// Named fields, in the order of their encoding.
public struct ActionFields: ExpressibleByDictionaryLiteral, Sendable {
    public private(set) var all: [(name: String, type: ActionFieldType)]

    public init(dictionaryLiteral fields: (String, ActionFieldType)...) { all = fields }

    /// These fields, followed by others.
    func then(_ others: ActionFields) -> ActionFields {
        var joined = self
        joined.all += others.all
        return joined
    }
}
