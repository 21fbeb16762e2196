import Chain
import Cryptography
import Machine
import StateTree

/// A contract as a query shows it.
public struct ContractView: Hashable, Sendable {
    public let address: Address
    public let record: ContractRecord
    public let usage: ContractUsage
}

extension Queries {
    /// What a method may use that no caller pays for.
    public static let callGasMax: UInt64 = 20_000_000

    public static func contract(
        _ address: Address, over reader: some StateReader
    ) -> ContractView? {
        let state = State(over: reader)
        guard let record = try? Contracts.record(of: address, in: state) else { return nil }
        return ContractView(
            address: address, record: record,
            usage: state.read(.contracts(.usage(address))) ?? ContractUsage())
    }

    /// All contracts, or those of one code, in the order of their addresses.
    public static func contracts(
        of code: Digest?, after last: Address?, limit: Int, over reader: some StateReader
    ) -> [ContractView] {
        var range = code.map { StateKeyRange.contracts(of: $0) } ?? .contracts
        if let last {
            range = range.after(.contracts(code.map { .ofCode($0, last) } ?? .contract(last)))
        }
        return State(over: reader).entries(in: range, limit: limit).compactMap {
            contract(Address(Array($0.key.suffix(32))), over: reader)
        }
    }

    public static func image(_ code: Digest, over reader: some StateReader) -> [UInt8]? {
        State(over: reader).bytes(at: .contracts(.code(code)))
    }

    /// The entries of one table, in the order of their keys.
    public static func table(
        _ table: UInt8, of contract: Address, after last: [UInt8]?, limit: Int,
        over reader: some StateReader
    ) -> [(key: [UInt8], entry: StorageEntry)] {
        let whole = StateKeyRange.storage(of: contract, tables: table...table)
        let range = last.map { whole.after(.contracts(.storage(contract, table: table, key: $0))) }
        return State(over: reader).entries(in: range ?? whole, limit: limit).map {
            (Array($0.key.dropFirst(whole.lower.count)), State.decode($0.value))
        }
    }

    /// Runs a method and keeps nothing; the caller needs no deposit, and no pause stops it.
    ///
    /// - Parameters:
    ///   - height: of the block that the state is after.
    ///   - time: of that block.
    public static func call(
        _ method: String, of contract: Address, _ terms: CallTerms, as caller: Address,
        after height: Height, at time: Timestamp, over reader: some StateReader,
        onViolation: BrokenInvariant.Handler = BrokenInvariant.trap
    ) -> (result: Result<[UInt8], Rejection>, gas: UInt64) {
        var state = State(over: reader)
        let rules = Rules(over: reader)
        let block = BlockContext(
            height: height.advanced(by: 1), view: .zero, parentView: .zero, headerTime: time,
            parentTimestamp: time, proposer: 0, gasLimit: callGasMax)
        var calls = Calls(
            CallOrigin(
                sender: caller, block: block.placed(rules, in: state).context,
                parameters: rules.parameters))
        state.beginBudget(callGasMax, limit: callGasMax)
        let result = Result { () throws(Rejection) in
            try Calls.checkCallable(method.utf8)
            return try state.chargingChanges { state throws(Rejection) in
                try calls.run(Call(method, of: contract, terms), in: &state)
            }
        }
        guard state.isSound(onViolation) else {
            return (.failure(.outOfGas(limit: callGasMax)), callGasMax)
        }
        return (result, min(state.spentGas, callGasMax))
    }

    /// What an image says of its methods; nil if it says nothing that can be read.
    ///
    /// The image runs over an empty state, so that its description follows from its bytes alone.
    public static func interface(of image: [UInt8]) -> ContractInterface? {
        describe(image).interface
    }

    /// The same, with the gas that it took.
    public static func describe(_ image: [UInt8]) -> (interface: ContractInterface?, gas: UInt64) {
        var state = State(over: MemoryState())
        let contract = Address(module: ContractRecord.moduleID)
        guard image.count <= Image.bytesMax else { return (nil, 0) }
        state.write(.contracts(.code(.zero)), bytes: image)
        state.write(
            .contracts(.contract(contract)),
            ContractRecord(code: .zero, keeper: nil, creator: contract, height: .genesis))
        let block = BlockContext(
            height: .genesis, view: .zero, parentView: .zero, headerTime: Timestamp(0),
            parentTimestamp: Timestamp(0), proposer: 0, gasLimit: descriptionGasMax)
        var calls = Calls(CallOrigin(sender: contract, block: block, parameters: .standard))
        state.beginBudget(descriptionGasMax, limit: descriptionGasMax)
        let call = Call(contract: contract, input: [0], payments: [])
        let description = try? calls.run(call, in: &state)
        return (
            description.flatMap { ContractInterface(description: $0) },
            min(state.spentGas, descriptionGasMax)
        )
    }

    /// About 75 instructions for each byte of the longest description.
    public static let descriptionGasMax: UInt64 = 5_000_000
}
