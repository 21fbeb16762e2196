import Codec
import Cryptography

/// What happened to a contract, and what it told.
public enum ContractEvent: CanonicalCodable, Hashable, Sendable {
    case stored(code: Digest, by: Address)
    case created(Address, code: Digest, creator: Address)
    /// The outermost call ended well.
    case called(Address, caller: Address, method: String, result: [UInt8])
    case emitted(Address, name: String, data: [UInt8])
    case migrated(Address, code: Digest)
    case keeperChanged(Address, keeper: Address?)
    case paused(Address, until: Timestamp)
    case resumed(Address)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = try reader.read(Self.stored)
        case 1: self = try reader.read(Self.created)
        case 2:
            self = .called(
                try reader.read(), caller: try reader.read(),
                method: try reader.readString(limit: Limits.Contract.nameBytesMax),
                result: try reader.readByteVector(limit: Limits.Contract.resultBytesMax))
        case 3:
            self = .emitted(
                try reader.read(), name: try reader.readString(limit: Limits.Contract.nameBytesMax),
                data: try reader.readByteVector(limit: Limits.Contract.eventBytesMax))
        case 4: self = try reader.read(Self.migrated)
        case 5: self = try reader.read(Self.keeperChanged)
        case 6: self = try reader.read(Self.paused)
        case 7: self = .resumed(try reader.read())
        case let tag: throw .unknownTag(type: "ContractEvent", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .stored(let code, let sender): writer.write(Tag(0), code, sender)
        case .created(let contract, let code, let creator):
            writer.write(Tag(1), contract, code, creator)
        case .called(let contract, let caller, let method, let result):
            writer.write(Tag(2), contract, caller)
            writer.writeString(method)
            writer.writeByteVector(result)
        case .emitted(let contract, let name, let data):
            writer.write(Tag(3), contract)
            writer.writeString(name)
            writer.writeByteVector(data)
        case .migrated(let contract, let code): writer.write(Tag(4), contract, code)
        case .keeperChanged(let contract, let keeper): writer.write(Tag(5), contract, keeper)
        case .paused(let contract, let until): writer.write(Tag(6), contract, until)
        case .resumed(let contract): writer.write(Tag(7), contract)
        }
    }

    var accounts: [Address] {
        switch self {
        case .stored(_, let sender): [sender]
        case .created(let contract, _, let caller), .called(let contract, let caller, _, _):
            [contract, caller]
        case .emitted(let contract, _, _), .migrated(let contract, _),
            .keeperChanged(let contract, _), .paused(let contract, _), .resumed(let contract):
            [contract]
        }
    }
}
