import Codec
import Cryptography

/// A part of a state key. Its bytes are in the order of its values, so that a scan is too.
public protocol StateKeyField {
    func append(to writer: inout ByteWriter)
}

extension Bool: StateKeyField {
    public func append(to writer: inout ByteWriter) { writer.write(self) }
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

extension String: StateKeyField {
    public func append(to writer: inout ByteWriter) { writer.writeBytes(Array(utf8)) }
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
