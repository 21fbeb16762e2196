import Chain
import Cryptography
import Ledger
import Texts

public struct ContractJSON: Codable, Sendable {
    public let address: AddressJSON
    public let code: Digest
    /// The account that can change the code; null if none ever can.
    @Nullable public var keeper: AddressJSON?
    public let creator: AddressJSON
    public let height: Height
    /// null unless holders have paused it.
    @Nullable public var pausedUntil: TimeJSON?
    @Nullable public var pausedUntilMs: Timestamp?
    public let storedBytes: Number
    /// What callers have deposited for these bytes.
    public let deposit: Amount
    /// Absent in lists, and where the code does not describe itself.
    public let methods: [MethodJSON]?

    /// - Parameter now: on the chain's own clock.
    public init(
        _ view: ContractView, _ interface: ContractInterface?, at now: Timestamp,
        _ chain: ChainDescription, _ dates: DeadlineDates
    ) {
        let record = view.record
        address = chain.text(view.address)
        code = record.code
        creator = chain.text(record.creator)
        height = record.height
        storedBytes = Number(view.usage.bytes)
        deposit = view.usage.deposit
        methods = interface?.methods.map { MethodJSON($0) }
        keeper = record.keeper.map { chain.text($0) }
        (pausedUntil, pausedUntilMs) = record.pauseEnd(at: now).map { dates.date(of: $0) }.told
    }
}

/// An image that the chain has stored.
public struct CodeJSON: Codable, Sendable {
    public let code: Digest
    public let image: BytesJSON
    /// Absent where the code does not describe itself.
    public let methods: [MethodJSON]?

    public init(image: [UInt8]) {
        code = Digest(.code, image)
        self.image = BytesJSON(image)
        methods = Queries.interface(of: image)?.methods.map { MethodJSON($0) }
    }
}

public struct MethodJSON: Codable, Sendable {
    public let name: String
    public let arguments: [ContractFieldJSON]
    /// The fields of a record; a single value has an empty label.
    public let result: [ContractFieldJSON]

    public init(_ method: ContractInterface.Method) {
        name = method.name
        arguments = method.arguments.map { ContractFieldJSON($0) }
        result = method.result.map { ContractFieldJSON($0) }
    }
}

public struct ContractFieldJSON: Codable, Sendable {
    public let label: String
    public let type: Name<ContractInterface.ValueType>
    /// In the result of a query.
    public let value: String?

    init(_ field: ContractInterface.Field, value: String? = nil) {
        label = field.label
        type = Name(field.type)
        self.value = value
    }
}

extension ContractInterface.ValueType: Named {
    public var name: String { rawValue }
}

public struct StorageEntryJSON: Codable, Sendable {
    public let key: BytesJSON
    public let value: BytesJSON
    public let deposit: Amount

    public init(key: [UInt8], _ entry: StorageEntry) {
        self.key = BytesJSON(key)
        value = BytesJSON(entry.value)
        deposit = entry.deposit
    }
}

/// A call of which the node keeps nothing.
public struct ContractQueryJSON: Codable, Sendable {
    public static let bytesMax = 32 * 1_024

    public let method: String
    /// In the order of the description, each as a text (`ContractText`).
    public let arguments: [String]?
    /// The caller must have them.
    public let payments: [CallPaymentJSON]?
    /// Without it the address of zeros calls.
    public let caller: AddressJSON?

    enum CodingKeys: String, CodingKey, CaseIterable {
        case method, arguments, payments, caller
    }

    public init(
        method: String, arguments: [String], payments: [AssetBalance], caller: AddressJSON?
    ) {
        self.method = method
        self.arguments = arguments
        self.payments = payments.map { CallPaymentJSON($0) }
        self.caller = caller
    }

    public init(reading bytes: [UInt8]) throws(IntentProblem) {
        _ = try AnyJSON.fields(of: bytes, known: CodingKeys.allCases.map(\.rawValue))
        self = try readIntent(bytes)
    }
}

public struct QueryResultJSON: Codable, Sendable {
    /// Of the state that the method ran over.
    public let height: Height
    public let gasUsed: Digits<UInt64>
    /// The bytes of the arguments, as a transaction would carry them.
    public let arguments: BytesJSON
    /// Absent if the call fails.
    public let result: BytesJSON?
    /// The same by the description; absent also if the result is not as described.
    public let values: [ContractFieldJSON]?
    public let failure: ReasonJSON?

    public init(
        _ outcome: Result<[UInt8], Rejection>, gas: UInt64, of method: ContractInterface.Method,
        arguments: [UInt8], after status: NodeStatus, _ chain: ChainDescription
    ) {
        height = status.height
        gasUsed = Digits(gas)
        self.arguments = BytesJSON(arguments)
        switch outcome {
        case .success(let bytes):
            let texts = ContractText.decode(bytes, as: method.result, prefix: chain.addressPrefix)
            values = texts.map { zip(method.result, $0).map { ContractFieldJSON($0, value: $1) } }
            (result, failure) = (BytesJSON(bytes), nil)
        case .failure(let rejection):
            failure = ReasonJSON(rejection.reason, chain, DeadlineDates(after: status))
            (result, values) = (nil, nil)
        }
    }
}
