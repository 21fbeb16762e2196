import Chain

/// A contract event whose data begins with its type (<doc:WriteAContract#Events>).
public struct TypedEvent: Hashable, Sendable {
    public let name: String
    public let fields: [ContractInterface.Field]
    public let value: [UInt8]

    /// Nil for a plain event.
    public init?(name: String, data: [UInt8]) {
        guard name.hasSuffix(":"), let count = data.first.map(Int.init), count > 0,
            count < data.count,
            let fields = ContractInterface.fields(String(printable: data[1...count]))
        else { return nil }
        self.name = String(name.dropLast())
        self.fields = fields
        value = Array(data.dropFirst(1 + count))
    }
}
