import Chain
import Codec
import Cryptography
import StateTree

/// The state as the rules see it: typed reads and writes over an overlay, with the events of what
/// happened and the count of the bytes that were written.
///
/// Checkpoints nest and cover writes, events and movements alike.
public struct State {
    private var overlay: Overlay
    /// What happened since the events were last taken.
    public private(set) var events: [Event] = []
    var movements = MovementLog()
    /// For the archive, because a motion can open, end and be forgotten within one block.
    var endedMotions: [ArchivedMotion] = []
    let violation = ViolationFlag()
    private var marks: [(events: Int, movements: Int, motions: Int)] = []
    /// Bytes of keys and values written so far: what storage gas is charged for. It never falls:
    /// work that was undone was done.
    public private(set) var writtenByteCount: UInt64 = 0
    private var recording: Recording?

    /// Gas for work that neither an action's kind nor what it writes tells. It never falls either.
    public private(set) var workGas: UInt64 = 0
    /// What the action at work may cost; nil for the steps of a block, which have no price.
    private var budget: GasBudget?
    /// How many actions have paid for each record that they changed, and whether one does now.
    private var chargedActionCount = 0
    private var isChargingChanges = false
    /// By the overlay's number of a key, the last of these actions that has paid for it.
    private var paidChanges: [Int] = []

    /// The account whose outflow is counted, and what has left it, whatever came in.
    private var outflow: (account: Address, sums: [AssetBalance])?

    /// The balance that was debited last, with the overlay's number of its key. A transaction asks
    /// for its payer's seven times more, and its key would be made and looked for each time.
    private var debited: (account: Address, asset: AssetID, number: Int)?

    public init(over base: some StateReader) {
        overlay = Overlay(base: base)
    }

    public var base: any StateReader { overlay.base }

    // MARK: Values

    /// The value at a key.
    ///
    /// - Precondition: the state holds what the schema says; anything else is a damaged database.
    public func read<Value: CanonicalCodable>(
        _ key: StateKey, as type: Value.Type = Value.self
    ) -> Value? {
        guard let bytes = overlay.value(for: key.bytes) else { return nil }
        return State.decode(bytes, as: type)
    }

    public mutating func write<Value: CanonicalCodable>(_ key: StateKey, _ value: Value) {
        write(key, bytes: value.encoded())
    }

    /// Writes a record of which the state keeps no empty one.
    mutating func write(_ key: StateKey, _ value: some CanonicalCodable, removingIf isEmpty: Bool) {
        if isEmpty { remove(key) } else { write(key, value) }
    }

    /// A value that has no encoding.
    func bytes(at key: StateKey) -> [UInt8]? {
        value(for: key.bytes)
    }

    func value(for key: [UInt8]) -> [UInt8]? {
        overlay.value(for: key)
    }

    mutating func write(_ key: StateKey, bytes: [UInt8]) {
        write(key: key.bytes, bytes: bytes)
    }

    mutating func write(key: [UInt8], bytes: [UInt8]) {
        guard require(bytes.count <= StateLimits.valueBytesMax, "a value fits the state") else {
            return
        }
        change(key, to: bytes)
    }

    /// - Parameter value: nil removes the entry.
    /// - Returns: the overlay's number of the key.
    @discardableResult
    private mutating func change(_ key: [UInt8], to value: [UInt8]?) -> Int {
        writtenByteCount &+= UInt64(key.count + (value?.count ?? 0))
        record(key)
        if KeyLink.isLinked(key), KeyLinks.update(key, willExist: value != nil, in: &overlay) {
            charge(GasSchedule.keyLink)
        }
        let number = if let value { overlay.set(key, to: value) } else { overlay.remove(key) }
        charge(change: number)
        return number
    }

    public mutating func remove(_ key: StateKey) {
        remove(key: key.bytes)
    }

    /// Unlike `remove`, this costs no gas if the record is absent.
    mutating func removeIfPresent(_ key: StateKey) {
        if contains(key) { remove(key) }
    }

    /// Removes an entry that a scan found.
    public mutating func remove(key: [UInt8]) {
        change(key, to: nil)
    }

    public func contains(_ key: StateKey) -> Bool {
        overlay.value(for: key.bytes) != nil
    }

    /// The first entry of a range of keys.
    public func firstEntry(in range: StateKeyRange) -> StateEntry? {
        overlay.firstEntry(from: range.lower, to: range.upper)
    }

    /// The first entry with lower ≤ key < upper, in the order of the key's bytes.
    public func firstEntry(from lower: [UInt8], to upper: [UInt8]) -> StateEntry? {
        overlay.firstEntry(from: lower, to: upper)
    }

    /// At most `limit` entries of a range, in the order of their keys.
    ///
    /// - Complexity: O(`limit`) searches.
    public func entries(in range: StateKeyRange, limit: Int) -> [StateEntry] {
        var entries: [StateEntry] = []
        var lower = range.lower
        while entries.count < limit,
            let entry = overlay.firstEntry(from: lower, to: range.upper)
        {
            entries.append(entry)
            lower = entry.key + [0]
        }
        return entries
    }

    /// The values of at most `limit` entries of a range, in the order of their keys.
    func values<Value: CanonicalCodable>(in range: StateKeyRange, limit: Int) -> [Value] {
        entries(in: range, limit: limit).map { State.decode($0.value) }
    }

    /// Visits every entry of a range, which may be too long to be held at once.
    func forEach(in range: StateKeyRange, _ body: (_ key: [UInt8], _ value: [UInt8]) -> Void) {
        var lower = range.lower
        while let entry = overlay.firstEntry(from: lower, to: range.upper) {
            body(entry.key, entry.value)
            lower = entry.key + [0]
        }
    }

    /// A value that the state itself holds.
    public static func decode<Value: CanonicalCodable>(
        _ bytes: [UInt8], as type: Value.Type = Value.self
    ) -> Value {
        do {
            return try Value(decoding: bytes)
        } catch {
            corruptStorage("the state holds a \(Value.self): \(error)")
        }
    }

    // MARK: Gas

    /// What writes and work have cost so far.
    var spentGas: UInt64 { writtenByteCount &* GasSchedule.writtenByte &+ workGas }

    /// Until `endBudget`, whatever asks hears when more than `gas` was spent from now on.
    ///
    /// It saves work and decides nothing: a transaction that spent more than its limit fails
    /// whether or not anything stopped earlier, with the same receipt.
    ///
    /// - Parameter limit: of the transaction, for the error.
    mutating func beginBudget(_ gas: UInt64, limit: UInt64) {
        require(budget == nil, "one budget at a time")
        let (end, overflow) = spentGas.addingReportingOverflow(gas)
        budget = GasBudget(end: overflow ? .max : end, limit: limit)
    }

    mutating func endBudget() {
        budget = nil
    }

    /// Runs something with a budget of its own, or within the present one if that ends earlier.
    mutating func spending(
        atMost gas: UInt64, limit: UInt64, _ body: (inout State) throws(Rejection) -> Void
    ) throws(Rejection) {
        let outer = budget
        defer { budget = outer }
        if gas < room { budget = GasBudget(end: spentGas + gas, limit: limit) }
        try body(&self)
    }

    /// Runs what can change many records for few bytes of a transaction, and charges each of them.
    mutating func chargingChanges<Value>(
        _ body: (inout State) throws(Rejection) -> Value
    ) throws(Rejection) -> Value {
        require(!isChargingChanges, "one action at a time")
        (chargedActionCount, isChargingChanges) = (chargedActionCount + 1, true)
        defer { isChargingChanges = false }
        return try body(&self)
    }

    private mutating func charge(change number: Int) {
        guard isChargingChanges else { return }
        while paidChanges.count <= number { paidChanges.append(0) }
        guard paidChanges[number] != chargedActionCount else { return }
        paidChanges[number] = chargedActionCount
        workGas &+= GasSchedule.Contract.changedRecord
    }

    /// Whether an account pays for what is at work.
    var hasBudget: Bool { budget != nil }

    /// What is left of the budget.
    var room: UInt64 { budget.map { $0.end - min($0.end, spentGas) } ?? .max }

    /// Charges work that writes nothing.
    ///
    /// - Throws: `outOfGas`.
    mutating func work(_ gas: UInt64) throws(Rejection) {
        workGas &+= gas
        try checkBudget()
    }

    /// Charges work that must complete. The next check of the budget sees it.
    mutating func charge(_ gas: UInt64) {
        workGas &+= gas
    }

    /// Whether more was spent than the budget had.
    var isOutOfGas: Bool { budget.map { spentGas > $0.end } ?? false }

    /// Asked by everything that does more than a little work at once.
    ///
    /// - Throws: `outOfGas`.
    func checkBudget() throws(Rejection) {
        // After a violation, the error only ends the work early.
        guard let budget, spentGas > budget.end || isViolated else { return }
        throw .outOfGas(limit: budget.limit)
    }

    /// Runs what looks at many records of the past, and charges each search that it counts.
    ///
    /// - Throws: `outOfGas` from `count` as soon as the budget does not suffice for a search.
    mutating func searching<Value>(
        _ body: (State, _ count: (Int) throws(Rejection) -> Void) throws(Rejection) -> Value
    ) throws(Rejection) -> Value {
        var meter = SearchMeter(room: room, limit: budget?.limit ?? .max)
        defer { workGas &+= meter.gas }
        return try body(self) { searches throws(Rejection) in try meter.count(searches) }
    }

    // MARK: Balances

    public func balance(of account: Address, asset: AssetID = .native) -> Amount {
        guard let number = number(ofBalance: account, asset) else {
            return read(.balance(account, asset), as: Amount.self) ?? .zero
        }
        return overlay.value(number: number).map { State.decode($0) } ?? .zero
    }

    private func number(ofBalance account: Address, _ asset: AssetID) -> Int? {
        guard let debited, debited.account == account, debited.asset == asset else { return nil }
        return debited.number
    }

    func supply(of asset: AssetID = .native) -> Amount { read(.supply(asset)) ?? .zero }

    /// Adds new tokens to a balance.
    ///
    /// - Parameter kind: nil for a part of a fee, which the caller records as a whole.
    /// - Throws: `balanceOverflow`. It cannot happen while the supply is at most 2^63 − 1.
    public mutating func credit(
        _ account: Address, _ amount: Amount, asset: AssetID = .native,
        as kind: Movement.Kind? = .mint
    ) throws(Rejection) {
        guard let sum = balance(of: account, asset: asset).adding(amount) else {
            throw .balanceOverflow(account: account, asset: asset)
        }
        setBalance(of: account, asset: asset, to: sum)
        if let kind { movements.append(Movement(kind, amount, of: asset, from: nil, to: account)) }
    }

    /// Burns tokens of a balance.
    ///
    /// - Throws: `insufficientFunds`.
    public mutating func debit(
        _ account: Address, _ amount: Amount, asset: AssetID = .native,
        for proposal: ProposalID? = nil
    ) throws(Rejection) {
        try debit(account, amount, asset: asset, having: balance(of: account, asset: asset))
        movements.append(
            Movement(.burn, amount, of: asset, from: account, to: nil, proposal: proposal))
    }

    /// Takes from a balance that was just read. The caller records the movement.
    mutating func debit(
        _ account: Address, _ amount: Amount, asset: AssetID = .native, having balance: Amount
    ) throws(Rejection) {
        guard let rest = balance.subtracting(amount) else {
            throw .insufficientFunds(
                account: account, asset: asset, balance: balance, needed: amount)
        }
        debited = (account, asset, setBalance(of: account, asset: asset, to: rest))
        count(amount, of: asset, leaving: account)
    }

    /// Moves an amount from one account to another, of any kind; both or nothing.
    ///
    /// - Throws: `insufficientFunds` or `balanceOverflow`, with nothing changed.
    public mutating func move(
        _ amount: Amount, from source: Address, to destination: Address, asset: AssetID = .native,
        as kind: Movement.Kind = .transfer, for proposal: ProposalID? = nil
    ) throws(Rejection) {
        let available = balance(of: source, asset: asset)
        guard let rest = available.subtracting(amount) else {
            throw .insufficientFunds(
                account: source, asset: asset, balance: available, needed: amount)
        }
        guard source != destination else { return }
        guard let sum = balance(of: destination, asset: asset).adding(amount) else {
            throw .balanceOverflow(account: destination, asset: asset)
        }
        setBalance(of: source, asset: asset, to: rest)
        setBalance(of: destination, asset: asset, to: sum)
        count(amount, of: asset, leaving: source)
        movements.append(
            Movement(kind, amount, of: asset, from: source, to: destination, proposal: proposal))
    }

    /// Until `takeOutflow`, counts all that leaves an account's balances. It is counted where it
    /// leaves, so that no action of a later release can forget a session key's limit.
    mutating func countOutflow(of account: Address) {
        outflow = (account, [])
    }

    mutating func withoutCountingOutflow(_ body: (inout State) -> Void) {
        let counted = outflow
        body(&self)
        outflow = counted
    }

    mutating func takeOutflow() -> [AssetBalance] {
        defer { outflow = nil }
        return outflow?.sums ?? []
    }

    private mutating func count(_ amount: Amount, of asset: AssetID, leaving account: Address) {
        guard outflow?.account == account else { return }
        outflow?.sums.add(AssetBalance(asset: asset, amount: amount))
    }

    /// A balance of zero has no entry, so that empty accounts leave nothing behind.
    ///
    /// - Returns: the overlay's number of its key.
    @discardableResult
    private mutating func setBalance(of account: Address, asset: AssetID, to amount: Amount) -> Int
    {
        let key =
            number(ofBalance: account, asset).map { overlay.key(number: $0) }
            ?? StateKey.balance(account, asset).bytes
        return change(key, to: amount == .zero ? nil : amount.encoded())
    }

    // MARK: Events and checkpoints

    public mutating func emit(_ event: Event) {
        events.append(event)
    }

    /// The events so far; none are left.
    public mutating func takeEvents() -> [Event] {
        require(marks.isEmpty, "no checkpoint is open when events are taken")
        let taken = events
        events = []
        return taken
    }

    var checkpointCount: Int { marks.count }

    public mutating func checkpoint() {
        overlay.checkpoint()
        marks.append((events.count, movements.count, endedMotions.count))
    }

    /// Undoes all writes and events since the last open checkpoint.
    public mutating func revert() {
        guard let mark = marks.popLast() else {
            return violate("a checkpoint is open when it is reverted")
        }
        overlay.revert()
        events.removeSubrange(mark.events...)
        movements.revert(to: mark.movements)
        if endedMotions.count > mark.motions { endedMotions.removeSubrange(mark.motions...) }
    }

    /// Keeps all writes and events since the last open checkpoint.
    public mutating func commit() {
        guard require(!marks.isEmpty, "a checkpoint is open when it is committed") else { return }
        marks.removeLast()
        overlay.commit()
    }

    // MARK: Recording

    /// From now on remembers what every written key had before.
    mutating func beginRecording() {
        require(recording == nil, "one recording at a time")
        recording = Recording()
    }

    /// What differs from when the recording began, in the order of the keys.
    func recordedChanges() -> [RecordedChange] {
        guard let recording else {
            violate("a recording began")
            return []
        }
        return recording.entries
            .map { RecordedChange(key: $0.key, old: $0.old, new: overlay.value(for: $0.key)) }
            .filter { $0.old != $0.new }
            .sorted { $0.key.lexicographicallyPrecedes($1.key) }
    }

    mutating func endRecording() {
        recording = nil
    }

    private mutating func record(_ key: [UInt8]) {
        guard recording?.keys.insert(key).inserted == true else { return }
        recording?.entries.append((key: key, old: overlay.value(for: key)))
    }

    /// All writes, sorted; none are left.
    public mutating func takeWrites() -> [StateWrite] { takeWriteList().all }

    mutating func takeWriteList() -> WriteList {
        debited = nil
        return overlay.takeWriteList()
    }
}

/// Gas that one action may use.
private struct GasBudget: Sendable {
    /// Of `spentGas`.
    let end: UInt64
    let limit: UInt64
}

/// Counts searches against what is left of a budget.
struct SearchMeter {
    private(set) var gas: UInt64 = 0
    private let room: UInt64
    private let limit: UInt64

    fileprivate init(room: UInt64, limit: UInt64) {
        self.room = room
        self.limit = limit
    }

    /// - Throws: `outOfGas`; what could not be paid is charged all the same.
    mutating func count(_ searches: Int) throws(Rejection) {
        gas &+= UInt64(searches) * GasSchedule.search
        guard gas <= room else { throw .outOfGas(limit: limit) }
    }

    /// For queries, which nobody pays for.
    static func uncounted(_ searches: Int) {}
}

/// A value that a branch changed; nil for none.
struct RecordedChange: Hashable, Sendable {
    let key: [UInt8]
    let old: [UInt8]?
    let new: [UInt8]?
}

private struct Recording: Sendable {
    var keys: Set<[UInt8]> = []
    /// In the order of their first writes.
    var entries: [(key: [UInt8], old: [UInt8]?)] = []
}
