import Chain
import Codec
import Cryptography

/// The arguments and results of contracts as texts: numbers and assets in digits, `true` and
/// `false`, addresses with the chain's prefix, bytes in hexadecimal digits.
public enum ContractText {
    public struct Problem: Error, Hashable, Sendable {
        public let message: String
    }

    /// The bytes of a method's arguments.
    public static func encode(
        _ texts: [String], for method: ContractInterface.Method, prefix: String
    ) throws(Problem) -> [UInt8] {
        guard texts.count == method.arguments.count else {
            let count = method.arguments.count
            throw Problem(
                message: "\(signature(of: method)) takes \(count) "
                    + "\(count == 1 ? "argument" : "arguments"), not \(texts.count)")
        }
        var arguments: [UInt8] = []
        for (text, field) in zip(texts, method.arguments) {
            guard let bytes = encode(text, as: field.type, prefix: prefix) else {
                let shown = String(printable: text.utf8.prefix(80))
                throw Problem(
                    message: "\(field.label) must be \(form(of: field.type)), not `\(shown)`")
            }
            arguments += bytes
        }
        return arguments
    }

    /// One text for each field; nil if the bytes are not what the contract described.
    public static func decode(
        _ bytes: [UInt8], as fields: [ContractInterface.Field], prefix: String
    ) -> [String]? {
        var rest = bytes[...]
        var texts: [String] = []
        for field in fields {
            let count = field.type.byteCount ?? rest.count
            guard count <= rest.count else { return nil }
            texts.append(decode(Array(rest.prefix(count)), as: field.type, prefix: prefix))
            rest = rest.dropFirst(count)
        }
        return rest.isEmpty ? texts : nil
    }

    /// As in `asset: gold-17, amount: 5`; nil if the bytes are not what the contract described.
    ///
    /// - Parameter symbol: gives nil for an asset that it does not know, which keeps its number.
    public static func words(
        _ bytes: [UInt8], as fields: [ContractInterface.Field], prefix: String,
        symbol: (AssetID) -> String?
    ) -> String? {
        decode(bytes, as: fields, prefix: prefix).map { texts in
            zip(fields, texts).map { field, text in
                let word = asset(text, of: field).flatMap(symbol) ?? text
                return field.label.isEmpty ? word : "\(field.label): \(word)"
            }.joined(separator: ", ")
        }
    }

    /// The assets whose symbols `words` asks for.
    public static func assets(
        in bytes: [UInt8], as fields: [ContractInterface.Field], prefix: String
    ) -> [AssetID] {
        zip(decode(bytes, as: fields, prefix: prefix) ?? [], fields).compactMap(asset)
    }

    /// As in `quote(asset: asset, amount: u64) -> u64`.
    public static func signature(of method: ContractInterface.Method) -> String {
        func list(_ fields: [ContractInterface.Field]) -> String {
            "(" + fields.map { "\($0.label): \($0.type.rawValue)" }.joined(separator: ", ") + ")"
        }
        let head = method.name + list(method.arguments)
        guard let first = method.result.first else { return head }
        return head + " -> " + (first.label.isEmpty ? first.type.rawValue : list(method.result))
    }

    private static func asset(_ text: String, of field: ContractInterface.Field) -> AssetID? {
        field.type == .asset ? UInt64(text).map { AssetID($0) } : nil
    }

    private static func encode(
        _ text: String, as type: ContractInterface.ValueType, prefix: String
    ) -> [UInt8]? {
        switch type {
        case .u8: return UInt8(text).map { [$0] }
        case .u64, .asset: return UInt64(text).map { Amount($0).encoded() }
        case .bool: return Bool(text).map { [$0 ? 1 : 0] }
        case .address: return try? Address(text: text, prefix: prefix).encoded()
        case .bytes: return [UInt8](hex: text.lowercased())
        case .text:
            guard let count = type.byteCount, text.utf8.count <= count, !text.utf8.contains(0)
            else { return nil }
            return text.utf8 + [UInt8](repeating: 0, count: count - text.utf8.count)
        }
    }

    private static func decode(
        _ bytes: [UInt8], as type: ContractInterface.ValueType, prefix: String
    ) -> String {
        switch type {
        case .u8, .u64, .asset: String(bytes.reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) })
        case .bool: String(bytes != [0])
        case .address: Address(bytes).text(prefix: prefix)
        case .text: visible(String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self))
        case .bytes: bytes.hex
        }
    }

    /// Replaces the characters that could control a terminal or reorder the surrounding text.
    private static func visible(_ text: String) -> String {
        let hidden: [Unicode.GeneralCategory] = [
            .control, .format, .lineSeparator, .paragraphSeparator,
        ]
        let scalars = text.unicodeScalars.map {
            hidden.contains($0.properties.generalCategory) ? "\u{FFFD}" : $0
        }
        return String(String.UnicodeScalarView(scalars))
    }

    private static func form(of type: ContractInterface.ValueType) -> String {
        switch type {
        case .u8: "a whole number from 0 to 255"
        case .u64: "a whole number from 0 to \(UInt64.max)"
        case .bool: "true or false"
        case .address: "an address on this chain"
        case .asset: "an asset ID"
        case .text: "a string of at most 64 bytes"
        case .bytes: "an even number of hexadecimal digits"
        }
    }
}
