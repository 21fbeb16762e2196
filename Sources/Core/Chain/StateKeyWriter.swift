import Codec
import Cryptography

/// A part of a state key. Its bytes are in the order of its values, so that a scan is too.
public protocol StateKeyField {
    func append(to writer: inout ByteWriter)
}

/// Appends the fields of a state key.
public struct StateKeyWriter {
    private var writer = ByteWriter()

    public init(_ module: StateModule) {
        writer.write(module.rawValue)
    }

    public var bytes: [UInt8] { writer.bytes }

    public mutating func kind<each Field: StateKeyField>(
        _ kind: UInt8, _ fields: repeat each Field
    ) {
        writer.write(kind)
        repeat (each fields).append(to: &writer)
    }

    // The compiler specialises no pack, so keys with up to four fields have their own overloads.

    public mutating func kind(_ kind: UInt8) { writer.write(kind) }

    public mutating func kind(_ kind: UInt8, _ first: some StateKeyField) {
        writer.write(kind)
        first.append(to: &writer)
    }

    public mutating func kind(
        _ kind: UInt8, _ first: some StateKeyField, _ second: some StateKeyField
    ) {
        self.kind(kind, first)
        second.append(to: &writer)
    }

    public mutating func kind(
        _ kind: UInt8, _ first: some StateKeyField, _ second: some StateKeyField,
        _ third: some StateKeyField
    ) {
        self.kind(kind, first, second)
        third.append(to: &writer)
    }

    public mutating func kind(
        _ kind: UInt8, _ first: some StateKeyField, _ second: some StateKeyField,
        _ third: some StateKeyField, _ fourth: some StateKeyField
    ) {
        self.kind(kind, first, second, third)
        fourth.append(to: &writer)
    }

    public mutating func kind(_ kind: UInt8, _ address: Address) {
        writer.write(kind, address)
    }

    public mutating func kind(_ kind: UInt8, _ address: Address, _ asset: AssetID) {
        self.kind(kind, address)
        asset.append(to: &writer)
    }

    mutating func appendZero() { writer.write(UInt8(0)) }
}

extension UInt8: StateKeyField {
    public func append(to writer: inout ByteWriter) { writer.write(self) }
}

extension UInt16: StateKeyField {
    public func append(to writer: inout ByteWriter) { writer.write(byteSwapped) }
}

extension UInt64: StateKeyField {
    public func append(to writer: inout ByteWriter) { writer.write(byteSwapped) }

    /// The number that these bytes of a key stand for.
    public init(keyField bytes: some Sequence<UInt8>) {
        self = bytes.reduce(0) { $0 << 8 | UInt64($1) }
    }
}

/// Bytes have no length before them, so that they stand last.
extension [UInt8]: StateKeyField {
    public func append(to writer: inout ByteWriter) {
        for byte in self { writer.write(byte) }
    }
}

extension StateKeyField where Self: Bytes32 {
    public func append(to writer: inout ByteWriter) { encode(into: &writer) }
}

extension Address: StateKeyField {}
extension Digest: StateKeyField {}
extension PublicKey: StateKeyField {}

extension Quantity {
    public func append(to writer: inout ByteWriter) { value.append(to: &writer) }

    /// The number that a key ends with.
    public init(endOf key: [UInt8]) {
        self.init(UInt64(keyField: key.suffix(8)))
    }
}
