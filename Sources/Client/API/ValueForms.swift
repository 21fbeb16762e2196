import Chain
import Cryptography
import Foundation
import Texts

// The forms that values have in JSON, each written once. A programmer who adds a quantity to the
// chain says here whether it is a number or a text.

/// A whole number.
///
/// JavaScript and others read every number as floating point with 53 bits: from 2^53 on, two
/// numbers are one. So a larger one is a text of its digits. What people put into transactions
/// (heights, numbers of assets and proposals) may be that large.
public protocol NumberForm: SelfDescribing, Codable, Sendable {
    var value: UInt64 { get }
    init(_ value: UInt64)
}

extension NumberForm {
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if let number = try? container.decode(UInt64.self) {
            self.init(number)
        } else if let digits = try? container.decode(Digits<UInt64>.self) {
            self.init(digits.value)
        } else {
            throw DecodingError.dataCorruptedError(
                in: container, debugDescription: "expected an integer")
        }
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        if value < 1 << 53 {
            try container.encode(value)
        } else {
            try container.encode(String(value))
        }
    }
}

/// A value that is a text of one form.
public protocol TextForm: SelfDescribing, Codable, Sendable {
    /// What tells the form to people, where a text has another one.
    static var form: String { get }
    /// The same for programs, by JSON Schema.
    static var schema: AnyJSON { get }
    static var example: String { get }
    init?(form text: String)
    var formText: String { get }
}

extension TextForm {
    public init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        let text = try? container.decode(String.self)
        guard let value = text.flatMap({ Self(form: $0) }) else {
            throw DecodingError.dataCorruptedError(
                in: container,
                debugDescription: text.map { "`\($0.prefix(100))` is not \(Self.form)" }
                    ?? "expected a string: \(Self.form)")
        }
        self = value
    }

    public func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        try container.encode(formText)
    }
}

/// A number without a type of its own.
public struct Number: NumberForm, Hashable, ExpressibleByIntegerLiteral {
    public let value: UInt64

    public init(_ value: UInt64) {
        self.value = value
    }

    public init(_ count: Int) {
        value = UInt64(clamping: count)
    }

    public init(integerLiteral value: UInt64) {
        self.value = value
    }
}

extension Height: NumberForm {}
extension View: NumberForm {}
extension Epoch: NumberForm {}
extension ProposalID: NumberForm {}
extension AssetID: NumberForm {}
extension StreamID: NumberForm {}
extension InvitationID: NumberForm {}
extension MotionID: NumberForm {}
extension EscrowID: NumberForm {}
/// In milliseconds since 1970.
extension Timestamp: NumberForm {}

/// A number that is always a text of its digits: power, gas, shares, sequences.
public struct Digits<Value: FixedWidthInteger & Codable & Sendable>: TextForm, Hashable {
    public static var form: String { "a whole number in decimal digits" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^[0-9]+$"] }
    public static var example: String { "0" }
    public let value: Value

    public init(_ value: Value) {
        self.value = value
    }

    public init?(form text: String) {
        guard let value = Value(decimal: text) else { return nil }
        self.value = value
    }

    public var formText: String { String(value) }
}

extension FixedWidthInteger {
    /// Digits only: no sign, no space, not empty, not above the greatest value.
    public init?(decimal text: String) {
        let digits = text.utf8
        guard (1...String(Self.max).utf8.count).contains(digits.count),
            digits.allSatisfy({ (UInt8(ascii: "0")...UInt8(ascii: "9")) ~= $0 }),
            let value = Self(text)
        else { return nil }
        self = value
    }
}

/// In base units.
extension Amount: TextForm {
    public static var form: String { Digits<UInt64>.form }
    public static var schema: AnyJSON { Digits<UInt64>.schema }
    public static var example: String { Digits<UInt64>.example }

    public init?(form text: String) {
        guard let units = UInt64(decimal: text) else { return nil }
        self.init(units)
    }

    public var formText: String { String(value) }
}

extension TextForm where Self: Bytes32 {
    public static var form: String { "64 lower-case hexadecimal digits" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^[0-9a-f]{64}$"] }
    public static var example: String { String(repeating: "0", count: 64) }
    public init?(form text: String) { self.init(hex: text) }
    public var formText: String { hex }
}

extension Signature: TextForm {
    public static var form: String { "128 lower-case hexadecimal digits" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^[0-9a-f]{128}$"] }
    public static var example: String { String(repeating: "0", count: 128) }
    public init?(form text: String) { self.init(hex: text) }
    public var formText: String { hex }
}

/// Any number of bytes.
public struct BytesJSON: TextForm, Hashable {
    public static var form: String { "an even number of lower-case hexadecimal digits" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^([0-9a-f]{2})*$"] }
    public static var example: String { "00" }
    public let bytes: [UInt8]

    public init(_ bytes: [UInt8]) {
        self.bytes = bytes
    }

    public init?(form text: String) {
        guard let bytes = [UInt8](hex: text) else { return nil }
        self.init(bytes)
    }

    public var formText: String { bytes.hex }
}

extension Digest: TextForm {}
extension PublicKey: TextForm {}

extension Checkpoint: TextForm {
    public static var form: String { "an epoch, a colon and 64 hexadecimal digits" }
    public static var schema: AnyJSON { ["type": "string", "pattern": "^[0-9]+:[0-9a-f]{64}$"] }
    public static var example: String { "12:" + String(repeating: "0", count: 64) }
    public init?(form text: String) { self.init(text) }
    public var formText: String { description }
}

/// An account's address in bech32m, with the prefix of its chain.
public struct AddressJSON: TextForm, Hashable {
    public static var form: String { "an address" }
    public static var schema: AnyJSON { ["type": "string", "format": "address"] }
    public static var example: String { "alth1..." }
    public let text: String

    public init(_ text: String) {
        self.text = text
    }

    public init?(form text: String) {
        self.init(text)
    }

    public var formText: String { text }
}

/// A time by RFC 3339, for people; the field beside it has the same in milliseconds.
public struct TimeJSON: TextForm, Hashable {
    public static var form: String { "a time" }
    public static var schema: AnyJSON { ["type": "string", "format": "date-time"] }
    public static var example: String { TimeText.print(Timestamp(0)) }
    public let text: String

    public init(_ timestamp: Timestamp) {
        text = TimeText.print(timestamp)
    }

    public init?(form text: String) {
        self.text = text
    }

    public var formText: String { text }
}

extension Timestamp {
    /// For people and for programs.
    var told: (TimeJSON, Timestamp) { (TimeJSON(self), self) }
}

extension Timestamp? {
    var told: (TimeJSON?, Timestamp?) { (map { TimeJSON($0) }, self) }
}

/// A value of a closed list of the chain.
public protocol Named: CaseIterable, Hashable, Sendable {
    var name: String { get }
}

extension ProposalStatus: Named {}
extension MotionStatus: Named {}
extension Track: Named {}
extension TopicGroup: Named {}
extension PetitionKind: Named {}
extension PausableModule: Named {}
extension StakeMode: Named {}
extension JailReason: Named {}
extension ValidatorStatus: Named {}
extension MintAuthority: Named {}

/// A value by its name.
public struct Name<Value: Named>: TextForm, Hashable {
    public static var form: String {
        "one of " + Value.allCases.map(\.name).joined(separator: ", ")
    }
    public static var schema: AnyJSON {
        ["type": "string", "enum": .list(Value.allCases.map { .text($0.name) })]
    }
    public static var example: String { Value.allCases.first?.name ?? "" }
    public let text: String

    public init(_ value: Value) {
        text = value.name
    }

    init(text: String) {
        self.text = text
    }

    public init?(form text: String) {
        self.text = text
    }

    public var formText: String { text }

    /// nil for a name that only a newer node knows.
    public var value: Value? { Value.allCases.first { $0.name == text } }

    public static func == (name: Name, value: Value) -> Bool { name.text == value.name }
    public static func != (name: Name, value: Value) -> Bool { name.text != value.name }
}
