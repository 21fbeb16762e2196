import Codec
import Cryptography

extension StateKey {
    /// The key as the state tree takes it.
    public var bytes: [UInt8] {
        var writer = ByteWriter()
        append(to: &writer)
        return writer.bytes
    }

    /// The least bytes above the key's: where a scan continues after it.
    public var successor: [UInt8] {
        var writer = ByteWriter()
        append(to: &writer)
        writer.write(UInt8(0))
        return writer.bytes
    }
}

/// How a key starts: its module, and a number within the module.
public struct StateKeyKind: StateKeyField, Hashable, Sendable {
    public let module: StateModule
    public let number: UInt8

    public init(_ module: StateModule, _ number: UInt8) {
        (self.module, self.number) = (module, number)
    }

    public func append(to writer: inout ByteWriter) {
        writer.write(module.rawValue)
        writer.write(number)
    }
}

/// The half-open range of keys of one kind: what a scan of the state walks over.
public struct StateKeyRange: Hashable, Sendable {
    public let lower: [UInt8]
    public let upper: [UInt8]

    /// All keys of a kind that begin with these fields.
    public init<each Field: StateKeyField>(_ kind: StateKeyKind, _ fields: repeat each Field) {
        var writer = ByteWriter()
        kind.append(to: &writer)
        repeat (each fields).append(to: &writer)
        self.init(prefix: writer.bytes)
    }

    /// The same without a pack, which the compiler does not specialise.
    init(_ kind: StateKeyKind, _ account: Address) {
        var writer = ByteWriter()
        kind.append(to: &writer)
        account.append(to: &writer)
        self.init(prefix: writer.bytes)
    }

    private init(prefix: [UInt8]) {
        precondition(prefix[2] < .max, "a kind has a successor")
        lower = prefix
        var end = lower
        while end.last == .max { end.removeLast() }
        end[end.count - 1] += 1
        upper = end
    }

    /// The keys of the range whose next field is at least `first`.
    func from(_ first: some StateKeyField) -> StateKeyRange {
        var writer = ByteWriter()
        first.append(to: &writer)
        return StateKeyRange(lower: lower + writer.bytes, upper: upper)
    }

    /// The keys of the range whose next field is below `end`.
    func before(_ end: some StateKeyField) -> StateKeyRange {
        StateKeyRange(lower: lower, upper: from(end).lower)
    }

    init(lower: [UInt8], upper: [UInt8]) {
        self.lower = lower
        self.upper = upper
    }

    /// From a key (inclusive) to a key (exclusive).
    public init(from lower: StateKey, to upper: StateKey) {
        self.lower = lower.bytes
        self.upper = upper.bytes
    }

    /// What of the range comes after a key that is in it: the next page of a list.
    public func after(_ key: StateKey) -> StateKeyRange {
        StateKeyRange(lower: key.successor, upper: upper)
    }

    public static let rightsDue = StateKeyRange(.rightsDue)

    public static func sessions(of account: Address) -> StateKeyRange {
        StateKeyRange(.session, account)
    }

    public static func balances(of account: Address) -> StateKeyRange {
        StateKeyRange(.balance, account)
    }

    public static func recordDeposits(of account: Address) -> StateKeyRange {
        StateKeyRange(.recordDeposit, account)
    }

    public static let allContents = StateKeyRange(.proposalContent)
    public static let allBallots = StateKeyRange(.ballot)

    public static let balances = StateKeyRange(.balance)
    public static let balanceDeposits = StateKeyRange(.balanceDeposit)
    public static let recordDeposits = StateKeyRange(.recordDeposit)
    public static let validators = StateKeyRange(.validator)
    public static let validatorSets = StateKeyRange(.validatorSet)
    public static let offences = StateKeyRange(.offence)
}
