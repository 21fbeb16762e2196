import Cryptography

extension StateKeyRange {
    public static let contracts = StateKeyRange(.contract)
    public static let tokens = StateKeyRange(.token)

    public static func contracts(of code: Digest) -> StateKeyRange {
        StateKeyRange(.contractOfCode, code)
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
