import Codec
import Cryptography

/// What an account, or the treasury by a proposal, does with a contract (<doc:Contracts#Actions>).
public enum ContractAction: CanonicalCodable, Hashable, Sendable {
    /// Nothing happens if the chain has the image already.
    case store(image: [UInt8])
    case create(code: Digest, keeper: Address?, CallTerms)
    /// With `code` the call fails if the contract has other code, so that no keeper changes it
    /// under a payment.
    case call(Address, code: Digest?, method: String, CallTerms)
    case migrate(Address, code: Digest, arguments: [UInt8], depositMax: Amount)
    /// Without a keeper the contract never changes again.
    case setKeeper(Address, Address?)

    public init(from reader: inout ByteReader) throws(DecodeError) {
        switch try reader.readULEB128() {
        case 0: self = .store(image: try reader.readByteVector(limit: Limits.transactionBytesMax))
        case 1: self = try reader.read(Self.create)
        case 2:
            self = .call(
                try reader.read(), code: try reader.read(),
                method: try reader.readString(limit: Limits.Contract.nameBytesMax),
                try reader.read())
        case 3:
            self = .migrate(
                try reader.read(), code: try reader.read(),
                arguments: try reader.readByteVector(limit: Limits.Contract.inputBytesMax),
                depositMax: try reader.read())
        case 4: self = try reader.read(Self.setKeeper)
        case let tag: throw .unknownTag(type: "ContractAction", tag: UInt64(tag))
        }
    }

    public func encode(into writer: inout ByteWriter) {
        switch self {
        case .store(let image):
            writer.write(Tag(0))
            writer.writeByteVector(image)
        case .create(let code, let keeper, let terms): writer.write(Tag(1), code, keeper, terms)
        case .call(let contract, let code, let method, let terms):
            writer.write(Tag(2), contract, code)
            writer.writeString(method)
            writer.write(terms)
        case .migrate(let contract, let code, let arguments, let depositMax):
            writer.write(Tag(3), contract, code)
            writer.writeByteVector(arguments)
            writer.write(depositMax)
        case .setKeeper(let contract, let keeper): writer.write(Tag(4), contract, keeper)
        }
    }

    public var actionType: ActionType {
        switch self {
        case .store: .storeCode
        case .create: .createContract
        case .call: .callContract
        case .migrate: .migrateContract
        case .setKeeper: .setKeeper
        }
    }

    public var name: String { actionType.rawValue }

    /// Nil where no code runs.
    public var terms: CallTerms? {
        switch self {
        case .store, .setKeeper: nil
        case .create(_, _, let terms), .call(_, _, _, let terms): terms
        case .migrate(_, _, let arguments, let depositMax):
            CallTerms(arguments: arguments, depositMax: depositMax)
        }
    }
}

/// What a caller gives to a method. A call can take nothing else from it.
public struct CallTerms: CanonicalCodable, Hashable, Sendable {
    public var arguments: [UInt8]
    /// Ascending by asset, each above 0.
    public var payments: [AssetBalance]
    /// The most that the caller deposits for what the call adds to the state.
    public var depositMax: Amount

    public init(arguments: [UInt8] = [], payments: [AssetBalance] = [], depositMax: Amount) {
        self.arguments = arguments
        self.payments = payments
        self.depositMax = depositMax
    }

    public init(from reader: inout ByteReader) throws(DecodeError) {
        arguments = try reader.readByteVector(limit: Limits.Contract.inputBytesMax)
        payments = try reader.readList(limit: Limits.Contract.paymentsMax, minimumElementSize: 16)
        depositMax = try reader.read()
    }

    public func encode(into writer: inout ByteWriter) {
        writer.writeByteVector(arguments)
        writer.writeList(payments)
        writer.write(depositMax)
    }
}
