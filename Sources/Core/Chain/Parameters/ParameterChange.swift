import Codec

/// A parameter's value: a number in its unit, or a ratio as it was written.
public enum ParameterValue: CanonicalCodable, Hashable, Sendable, CustomStringConvertible {
    case integer(UInt64)
    case ratio(numerator: UInt32, denominator: UInt32)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .integer(try reader.read())
        case 1: self = try reader.read(Self.ratio)
        case let tag:
            throw .unknownTag(type: "ParameterValue", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .integer(let value): writer.write(Tag(0), value)
        case .ratio(let numerator, let denominator): writer.write(Tag(1), numerator, denominator)
        }
    }

    /// The plain number or fraction, without a unit.
    public var description: String {
        switch self {
        case .integer(let value): "\(value)"
        case .ratio(let numerator, let denominator): "\(numerator)/\(denominator)"
        }
    }
}

/// A new value for one parameter, named as people name it (`gov.spendSmallDelay`).
public struct ParameterChange: CanonicalCodable, Hashable, Sendable {
    public static let nameBytesMax = 64

    public let name: String
    public let value: ParameterValue
    /// The value that the change replaces: written by the chain at submission; at execution another
    /// value there makes the proposal expire.
    public var expected: ParameterValue?

    public init(name: String, value: ParameterValue, expected: ParameterValue? = nil) {
        self.name = name
        self.value = value
        self.expected = expected
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        name = try reader.readString(limit: ParameterChange.nameBytesMax)
        (value, expected) = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeString(name)
        writer.write(value, expected)
    }
}
