import Chain
import Cryptography
import Foundation

/// A type that says itself what its JSON looks like. All others have fields, which are read.
public protocol SelfDescribing: Decodable {
    static func schema(in book: SchemaBook) -> AnyJSON
    /// The least value.
    static var sample: Self { get }
}

/// A field of such a type is there even where there is no value.
protocol AlwaysSent {}

extension String: SelfDescribing {
    public static func schema(in book: SchemaBook) -> AnyJSON { ["type": "string"] }
    public static var sample: String { "" }
}

extension Bool: SelfDescribing {
    public static func schema(in book: SchemaBook) -> AnyJSON { ["type": "boolean"] }
    public static var sample: Bool { false }
}

extension SelfDescribing where Self: FixedWidthInteger {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        ["type": "integer", "minimum": 0, "maximum": .number(Decimal(Int(clamping: max)))]
    }
    public static var sample: Self { 0 }
}

extension UInt8: SelfDescribing {}
extension UInt16: SelfDescribing {}
extension UInt32: SelfDescribing {}

extension Array: SelfDescribing where Element: Decodable {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        ["type": "array", "items": book.schema(of: Element.self)]
    }
    public static var sample: [Element] { [] }
}

extension Dictionary: SelfDescribing where Key == String, Value: Decodable {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        ["type": "object", "additionalProperties": book.schema(of: Value.self)]
    }
    public static var sample: [String: Value] { [:] }
}

extension Sent: SelfDescribing, AlwaysSent {
    static func schema(in book: SchemaBook) -> AnyJSON { book.schema(of: Nullable<Value>.self) }
    static var sample: Sent { Sent(.sample) }
}

extension Nullable: SelfDescribing {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        ["anyOf": [book.schema(of: Value.self), ["type": "null"]]]
    }
    public static var sample: Nullable { Nullable(wrappedValue: nil) }
}

extension AnyJSON: SelfDescribing {
    public static func schema(in book: SchemaBook) -> AnyJSON { [:] }
    public static var sample: AnyJSON { .null }
}

extension NumberForm {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        let digits = book.describesRequest ? "^[0-9]{1,20}$" : "^[0-9]{16,20}$"
        return book.component("Number") {
            [
                "description": "An integer, encoded as a decimal string from 2^53 upward.",
                "anyOf": [
                    ["type": "integer", "minimum": 0],
                    ["type": "string", "pattern": .text(digits)],
                ],
            ]
        }
    }
    public static var sample: Self { Self(0) }
}

extension TextForm {
    public static func schema(in book: SchemaBook) -> AnyJSON { schema }

    public static var sample: Self {
        guard let value = Self(form: example) else {
            preconditionFailure("an example has the form that it is one of: \(example)")
        }
        return value
    }
}

extension ParameterValueJSON: SelfDescribing {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        [
            "anyOf": [
                book.schema(of: Number.self), book.schema(of: Digits<UInt64>.self),
                book.schema(of: RatioJSON.self),
            ]
        ]
    }
    public static var sample: ParameterValueJSON { .number(0) }
}

extension FieldJSON.Form: SelfDescribing {
    public static func schema(in book: SchemaBook) -> AnyJSON {
        ["type": "string", "enum": .list(allCases.map { .text($0.rawValue) })]
    }
    public static var sample: FieldJSON.Form { .text }
}
