// The fields of a record or of a case, several at once in their order. One function for each number
// of them: a parameter pack takes half as long again (measured). A record names its fields once to
// read and once to write them, since a list of key paths for both takes five times as long.

extension ByteReader {
    public mutating func read<A: CanonicalField>() throws(DecodeError) -> A {
        try A(from: &self)
    }

    public mutating func read<A: CanonicalField, B: CanonicalField>()
        throws(DecodeError) -> (A, B)
    {
        (try read(), try read())
    }

    public mutating func read<A: CanonicalField, B: CanonicalField, C: CanonicalField>()
        throws(DecodeError) -> (A, B, C)
    {
        (try read(), try read(), try read())
    }

    public mutating func read<
        A: CanonicalField, B: CanonicalField, C: CanonicalField, D: CanonicalField
    >() throws(DecodeError) -> (A, B, C, D) {
        (try read(), try read(), try read(), try read())
    }

    public mutating func read<
        A: CanonicalField, B: CanonicalField, C: CanonicalField, D: CanonicalField,
        E: CanonicalField
    >() throws(DecodeError) -> (A, B, C, D, E) {
        (try read(), try read(), try read(), try read(), try read())
    }

    public mutating func read<
        A: CanonicalField, B: CanonicalField, C: CanonicalField, D: CanonicalField,
        E: CanonicalField, F: CanonicalField
    >() throws(DecodeError) -> (A, B, C, D, E, F) {
        (try read(), try read(), try read(), try read(), try read(), try read())
    }

    /// The case of an enumeration that `make` makes of the next fields. What every transfer reads
    /// uses the functions above.
    public mutating func read<Value, each Field: CanonicalField>(
        _ make: (repeat each Field) -> Value
    ) throws(DecodeError) -> Value {
        make(repeat try (each Field)(from: &self))
    }
}

extension ByteWriter {
    public mutating func write<A: CanonicalField, B: CanonicalField>(_ a: A, _ b: B) {
        a.encode(into: &self)
        b.encode(into: &self)
    }

    public mutating func write<A: CanonicalField, B: CanonicalField, C: CanonicalField>(
        _ a: A, _ b: B, _ c: C
    ) {
        write(a, b)
        c.encode(into: &self)
    }

    public mutating func write<
        A: CanonicalField, B: CanonicalField, C: CanonicalField, D: CanonicalField
    >(_ a: A, _ b: B, _ c: C, _ d: D) {
        write(a, b)
        write(c, d)
    }

    public mutating func write<
        A: CanonicalField, B: CanonicalField, C: CanonicalField, D: CanonicalField,
        E: CanonicalField
    >(_ a: A, _ b: B, _ c: C, _ d: D, _ e: E) {
        write(a, b)
        write(c, d, e)
    }

    public mutating func write<
        A: CanonicalField, B: CanonicalField, C: CanonicalField, D: CanonicalField,
        E: CanonicalField, F: CanonicalField
    >(_ a: A, _ b: B, _ c: C, _ d: D, _ e: E, _ f: F) {
        write(a, b, c)
        write(d, e, f)
    }
}

/// The number that an enumeration's case has on the wire.
public struct Tag: CanonicalCodable, Hashable, Sendable {
    public let value: UInt32

    public init(_ value: UInt32) {
        self.value = value
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        value = try reader.readULEB128()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeULEB128(value)
    }
}

/// An enumeration without values in its cases is one byte.
extension CanonicalCodable where Self: RawRepresentable<UInt8> {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        let tag = try reader.readUInt8()
        guard let value = Self(rawValue: tag) else {
            throw .unknownTag(type: "\(Self.self)", tag: UInt64(tag))
        }
        self = value
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(rawValue)
    }
}

extension Optional: CanonicalField where Wrapped: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        self = try reader.readOptional()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeOptional(self)
    }
}

extension UInt8: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        self = try reader.readUInt8()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(self)
    }
}

extension UInt32: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        self = try reader.readUInt32()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(self)
    }
}

extension UInt128: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        self = try reader.readUInt128()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(self)
    }
}

/// In two's complement.
extension Int64: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        self.init(bitPattern: try reader.readUInt64())
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(UInt64(bitPattern: self))
    }
}

extension Bool: CanonicalCodable {
    public init(from reader: inout ByteReader) throws(DecodeError) {
        self = try reader.readBool()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.write(self)
    }
}
