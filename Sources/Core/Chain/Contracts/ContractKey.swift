import Cryptography

/// The part of the schema that contracts and the tokens of users are kept under; see `StateKey`.
public enum ContractKey: Hashable, Sendable {
    /// The bytes of an image.
    case code(Digest)
    /// `ContractRecord`.
    case contract(Address)
    /// `ContractUsage`; absent while the contract stores nothing.
    case usage(Address)
    /// `StorageEntry`.
    case storage(Address, table: UInt8, key: [UInt8])
    /// `Presence`: a contract that has this code.
    case ofCode(Digest, Address)
    /// `TokenRecord`.
    case token(AssetID)
    /// `ContractClock`; absent until the first pause.
    case clock

    func write(into writer: inout StateKeyWriter) {
        switch self {
        case .code(let code): writer.kind(0, code)
        case .contract(let contract): writer.kind(1, contract)
        case .usage(let contract): writer.kind(2, contract)
        case .storage(let contract, let table, let key): writer.kind(3, contract, table, key)
        case .ofCode(let code, let contract): writer.kind(4, code, contract)
        case .token(let asset): writer.kind(5, asset)
        case .clock: writer.kind(6)
        }
    }
}

extension StateKeyRange {
    public static let contracts = StateKeyRange(.contracts, kind: 1)
    public static let tokens = StateKeyRange(.contracts, kind: 5)

    public static func contracts(of code: Digest) -> StateKeyRange {
        StateKeyRange(.contracts, kind: 4, code)
    }

    public static func storage(
        of contract: Address, tables: ClosedRange<UInt8> = 0...255
    ) -> StateKeyRange {
        StateKeyRange(
            from: .contracts(.storage(contract, table: tables.lowerBound, key: [])),
            to: .contracts(.storage(contract, table: tables.upperBound, key: beyondKeys)))
    }

    /// Greater than any address, and than any key that a contract can write.
    private static let beyondKeys = [UInt8](repeating: .max, count: Limits.Contract.keyBytesMax + 1)
}
