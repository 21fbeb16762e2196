/// The methods that a contract says it has (<doc:Contracts#Call-input-and-ABI>). The ledger
/// never relies on it; clients make arguments and read results by it.
public struct ContractInterface: Hashable, Sendable {
    public enum ValueType: String, CaseIterable, Sendable {
        case u8, u64, bool, address, asset, text, bytes

        /// Nil for all that is left.
        public var byteCount: Int? {
            switch self {
            case .u8, .bool: 1
            case .u64, .asset: 8
            case .address: 32
            case .text: 64
            case .bytes: nil
            }
        }
    }

    public struct Field: Hashable, Sendable {
        public let label: String
        public let type: ValueType

        public init(label: String, type: ValueType) {
            self.label = label
            self.type = type
        }
    }

    public struct Method: Hashable, Sendable {
        public let name: String
        public let arguments: [Field]
        /// The fields of a record; a single value is one field without a label.
        public let result: [Field]

        public init(name: String, arguments: [Field] = [], result: [Field] = []) {
            self.name = name
            self.arguments = arguments
            self.result = result
        }
    }

    /// The methods that the ledger alone calls.
    public static let initName = "init"
    public static let migrateName = "migrate"

    public let methods: [Method]

    /// - Parameter description: what the contract answered to a name of length 0.
    public init?(description: [UInt8]) {
        var rest = description[...]
        func next() -> String? {
            guard let count = rest.popFirst().map(Int.init), count <= rest.count else { return nil }
            defer { rest = rest.dropFirst(count) }
            return String(printable: rest.prefix(count))
        }
        var methods: [Method] = []
        while !rest.isEmpty {
            guard let name = next(), !name.isEmpty else { return nil }
            var arguments: [Field] = []
            while true {
                guard let label = next() else { return nil }
                if label.isEmpty { break }
                guard let type = next().flatMap(ValueType.init) else { return nil }
                arguments.append(Field(label: label, type: type))
            }
            guard let result = next().flatMap(Self.fields),
                !(arguments.dropLast() + result.dropLast()).contains(where: { $0.type == .bytes })
            else { return nil }
            methods.append(Method(name: name, arguments: arguments, result: result))
        }
        self.methods = methods
    }

    public subscript(name: String) -> Method? { methods.first { $0.name == name } }

    /// Reads `u64`, or `seller: address, left: u64`.
    public static func fields(_ text: String) -> [Field]? {
        if let type = ValueType(rawValue: text) { return [Field(label: "", type: type)] }
        var fields: [Field] = []
        for part in text.split(separator: ",") {
            let words = part.split { $0 == ":" || $0 == " " }.map(String.init)
            guard words.count == 2, let type = ValueType(rawValue: words[1]) else { return nil }
            fields.append(Field(label: words[0], type: type))
        }
        return fields
    }
}

extension String {
    /// What a contract says, so that it can neither steer a terminal nor imitate other letters:
    /// each byte that is not printable ASCII becomes `?`.
    public init(printable bytes: some Sequence<UInt8>) {
        self.init(
            decoding: bytes.map { (0x20...0x7E).contains($0) ? $0 : UInt8(ascii: "?") },
            as: UTF8.self)
    }
}
