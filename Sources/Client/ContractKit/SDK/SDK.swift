// A contract reaches the chain through this file: values, storage, tokens and other contracts.
//
// Every call begins with fresh memory, so only a `Table` or a `Global` remembers anything. If a
// method throws or stops, the chain undoes the whole transaction.

// MARK: Values

/// A type whose bytes are its encoding.
///
/// The author orders the fields of a record from wide to narrow, so that the compiler pads nothing.
protocol Stored: BitwiseCopyable, Sendable {}

/// A stored type that a method can also return, because it tells callers how to read it.
protocol Value: Stored {
    /// A record lists its fields: `"owner: address, amount: u64"`.
    static var type: StaticString { get }
}

/// Base units of an asset.
typealias Amount = UInt64

extension UInt8: Value, Argument {
    static var type: StaticString { "u8" }
}

extension UInt64: Value, Argument {
    static var type: StaticString { "u64" }
}

extension Bool: Value, Argument {
    static var type: StaticString { "bool" }

    static func next() -> Bool {
        let byte = UInt8.next()
        guard byte <= 1 else { Host.refuse("a bool is 0 or 1") }
        return byte == 1
    }
}

struct Address: Value, Argument, Equatable {
    static var type: StaticString { "address" }

    /// Every chain derives this address for its treasury.
    static var treasury: Address {
        Address(
            words: (
                0x0852_1062_D232_E683, 0xEC8B_15A6_4FC2_BBA3, 0x42F9_FD9A_54DE_680E,
                0x5D7C_A512_934D_AD1F
            ))
    }

    private let words: (UInt64, UInt64, UInt64, UInt64)

    static func == (a: Address, b: Address) -> Bool { a.words == b.words }
}

struct Asset: Value, Argument, Equatable {
    static var type: StaticString { "asset" }
    static var native: Asset { Asset(number: 0) }

    let number: UInt64
}

/// Up to 64 bytes of UTF-8, with zeros after them.
struct Text: Value, Argument, Equatable, RandomAccessCollection, ExpressibleByStringLiteral {
    static var type: StaticString { "text" }

    private var words = InlineArray<8, UInt64>(repeating: 0)

    init(stringLiteral text: StaticString) {
        precondition(text.utf8CodeUnitCount <= 64, "a text has at most 64 bytes")
        withUnsafeMutableBytes(of: &words) { $0.copyMemory(from: Bytes(text)) }
    }

    var startIndex: Int { 0 }
    var endIndex: Int { (0..<64).first { self[$0] == 0 } ?? 64 }

    subscript(index: Int) -> UInt8 {
        UInt8(truncatingIfNeeded: words[index >> 3] &>> (8 * (index & 7)))
    }

    static func == (a: Text, b: Text) -> Bool { a.elementsEqual(b) }

    static func next() -> Text {
        let text = Input.take(64).loadUnaligned(as: Text.self)
        // A caller could otherwise make two keys of a table that read the same.
        for index in text.endIndex..<64 where text[index] != 0 {
            Host.refuse("a text ends with zeros")
        }
        return text
    }
}

/// The rest of a call's input, which a method may take as its last argument.
typealias Bytes = UnsafeRawBufferPointer

extension Bytes: Argument {
    static var type: StaticString { "bytes" }

    init(_ text: StaticString) { self.init(start: text.utf8Start, count: text.utf8CodeUnitCount) }

    static func next() -> Bytes {
        let count = Input.left
        return Bytes(start: Input.take(count), count: count)
    }

    func write() { Output.append(self) }
}

// MARK: Refusals

/// The sentence that a caller reads when a method refuses: at most 256 bytes of ASCII.
struct Failure: Error {
    let reason: StaticString

    init(_ reason: StaticString) { self.reason = reason }
}

@inline(__always) func require(_ condition: Bool, _ reason: StaticString) throws(Failure) {
    guard condition else { throw Failure(reason) }
}

// MARK: The call

var ownAddress: Address { fact(at: 0) }
/// The account or the contract that makes this very call.
var caller: Address { fact(at: 32) }
var height: UInt64 { fact(at: 64) }
/// The block's time in milliseconds since 1970, for dates that people agreed on.
var date: UInt64 { fact(at: 72) }
/// The chain's time in milliseconds, for periods in which people must act: it stands still while
/// the chain does.
var now: UInt64 { fact(at: 80) }

enum Milliseconds {
    static let minute: UInt64 = 60_000
    static let hour: UInt64 = 3_600_000
    static let day: UInt64 = 86_400_000
}

@inline(__always) private func fact<Fact: Stored>(at offset: Int) -> Fact {
    factsBuffer().load(fromByteOffset: offset, as: Fact.self)
}

// MARK: Storage

/// Entries that outlast the call. Each table and each global has a number of its own.
///
/// A key has at most 128 bytes and an entry at most 4,096.
struct Table<Key: Stored, Entry: Stored> {
    private let number: Int

    init(_ number: UInt8) { self.number = Int(number) }

    subscript(key: Key) -> Entry? {
        @inline(__always) get {
            let size = MemoryLayout<Entry>.size
            let found = withPlace(of: key) { Host.read(number, $0, $1, Output.place, size) }
            guard found >= 0 else { return nil }
            // New code may meet an entry that the code before it wrote.
            guard found == size else { Host.refuse("a stored value is of another type") }
            return outputBuffer().loadUnaligned(as: Entry.self)
        }
        @inline(__always) nonmutating set {
            _ = withPlace(of: key) { key, count in
                guard let newValue else { return Host.remove(number, key, count) }
                return withPlace(of: newValue) { Host.write(number, key, count, $0, $1) }
            }
        }
    }
}

/// One value that outlasts the call. Each use of `value` reads or writes the state anew.
struct Global<Entry: Stored> {
    private struct NoKey: Stored {}

    private let table: Table<NoKey, Entry>
    private let first: Entry?

    /// The author leaves out the first value where the contract's `init` writes one.
    init(_ number: UInt8, _ first: Entry? = nil) {
        table = Table(number)
        self.first = first
    }

    var value: Entry {
        @inline(__always) get {
            guard let value = table[NoKey()] ?? first else { Host.refuse("a global has no value") }
            return value
        }
        @inline(__always) nonmutating set { table[NoKey()] = newValue }
    }
}

// MARK: Tokens

struct Payment: Stored {
    let asset: Asset, amount: Amount

    /// The SDK sets a bit for each payment that the method asked for.
    nonisolated(unsafe) fileprivate static var accepted = 0

    /// The chain puts unused places last, so the first place without a bit decides.
    static var areAllAccepted: Bool {
        for index in 0..<4 where accepted & (1 &<< index) == 0 {
            return received(index).amount == 0
        }
        return true
    }

    fileprivate static func received(_ index: Int) -> Payment { fact(at: 88 + 16 * index) }
}

/// Accepts what the caller paid in an asset, which may be 0.
///
/// A payment that the method does not accept fails the call, so that no contract swallows tokens.
@inline(never) func paid(_ asset: Asset) -> Amount {
    for index in 0..<4 where Payment.received(index).asset == asset {
        Payment.accepted |= 1 &<< index
        return Payment.received(index).amount
    }
    return 0
}

/// Accepts the call's one payment, whatever its asset.
func onlyPayment() throws(Failure) -> Payment {
    let payment = Payment.received(0)
    try require(payment.amount > 0 && Payment.received(1).amount == 0, "pay in exactly one asset")
    Payment.accepted |= 1
    return payment
}

/// Anybody can send a contract tokens without a call, so a contract keeps books of its own and
/// does not take its balance for them.
func balance(of account: Address, _ asset: Asset) -> Amount {
    Amount(
        truncatingIfNeeded: withPlace(of: account) { at, _ in Host.balance(at, word(asset.number)) }
    )
}

/// Pays from the contract's balance. Like `mint` and `burn`, it does nothing for an amount of 0.
@inline(never) func pay(_ amount: Amount, _ asset: Asset, to recipient: Address) {
    guard amount > 0 else { return }
    _ = withPlace(of: recipient) { at, _ in Host.pay(at, word(asset.number), word(amount)) }
}

/// Makes an asset that this contract alone can mint.
func createAsset(symbol: Text, name: Text, decimals: UInt8) -> Asset {
    let number = withPlace(of: (symbol, name)) { at, _ in
        Host.createAsset(at, symbol.count, at + 64, name.count, Int(decimals))
    }
    return Asset(number: UInt64(number))
}

func mint(_ amount: Amount, _ asset: Asset, to recipient: Address) {
    guard amount > 0 else { return }
    _ = withPlace(of: recipient) { at, _ in Host.mint(at, word(asset.number), word(amount)) }
}

/// Destroys tokens of the contract's own balance.
func burn(_ amount: Amount, _ asset: Asset) {
    guard amount > 0 else { return }
    Host.burn(word(asset.number), word(amount))
}

/// Gives up the right to mint an asset, for ever.
func seal(_ asset: Asset) {
    Host.seal(word(asset.number))
}

// MARK: Arithmetic

/// Gives a·b/c with 128 bits in between, rounded down or up.
///
/// A result above 64 bits stops the program, as does a `c` of 0. The compiler inlines this
/// function, so that the stop names the author's line.
@inline(__always) func share(_ a: UInt64, _ b: UInt64, of c: UInt64, up: Bool = false) -> UInt64 {
    guard let result = quotient(a, b, c, up: up) else { preconditionFailure("a share has 64 bits") }
    return result
}

/// Gives the lesser of a·b/c and `most`, also where a·b/c has more than 64 bits.
@inline(__always)
func share(_ a: UInt64, _ b: UInt64, of c: UInt64, up: Bool = false, most: UInt64) -> UInt64 {
    precondition(c > 0, "a share is of something")
    return min(quotient(a, b, c, up: up) ?? most, most)
}

/// Gives a·b in full, so that a contract can compare two ratios without rounding.
@inline(__always) func product(_ a: UInt64, _ b: UInt64) -> UInt128 {
    UInt128(a) * UInt128(b)
}

@inline(never) private func quotient(_ a: UInt64, _ b: UInt64, _ c: UInt64, up: Bool) -> UInt64? {
    let dividend = product(a, b) + UInt128(up && c > 0 ? c - 1 : 0)
    let high = UInt64(truncatingIfNeeded: dividend >> 64)
    return high < c ? divideWide(high, UInt64(truncatingIfNeeded: dividend), c) : nil
}

// MARK: Others

/// Adds an event to the receipt. Its name has at most 32 bytes and its data at most 1,024.
func emit(_ name: StaticString, _ data: some Stored) {
    _ = withPlace(of: data) {
        Host.emit(Int(bitPattern: name.utf8Start), name.utf8CodeUnitCount, $0, $1)
    }
}

/// The arguments of a call to another contract. An author joins several as `feed.and(hour)`.
protocol Outgoing {
    func write()
}

extension Outgoing {
    func and(_ next: some Outgoing) -> some Outgoing { Joined(first: self, second: next) }
}

/// The compiler would pad a tuple, and the other contract expects no padding.
private struct Joined<First: Outgoing, Second: Outgoing>: Outgoing {
    let first: First, second: Second

    func write() {
        first.write()
        second.write()
    }
}

/// Calls another contract and returns its result. If that contract refuses, the transaction fails.
func ask<Answer: Stored>(
    _ contract: Address, _ method: StaticString,
    _ arguments: some Outgoing = Bytes(start: nil, count: 0), paying payments: [Payment]? = nil
) -> Answer {
    let count = tell(contract, method, arguments, paying: payments)
    guard count == MemoryLayout<Answer>.size else { Host.refuse("an answer is of another type") }
    Host.result(Output.place, count)
    return outputBuffer().loadUnaligned(as: Answer.self)
}

/// Calls another contract, and returns only the length of its result.
///
/// The chain takes at most four payments, ascending by asset and each above 0.
@discardableResult @inline(__always) func tell(
    _ contract: Address, _ method: StaticString,
    _ arguments: some Outgoing = Bytes(start: nil, count: 0), paying payments: [Payment]? = nil
) -> Int {
    Output.count = 0
    Output.append(method)
    arguments.write()
    return withPlace(of: contract) { at, _ in
        guard let payments else { return Host.call(at, Output.place, Output.count) }
        return payments.withUnsafeBufferPointer {
            Host.call(at, Output.place, Output.count, Int(bitPattern: $0.baseAddress), $0.count)
        }
    }
}

// MARK: The host

/// The host calls, by their numbers.
enum Host: Int {
    case input, finish, refusal, facts, read, write, remove, balance, pay, call, result
    case createAsset, mint, burn, emit, seal

    @discardableResult @inline(__always)
    func callAsFunction(_ a: Int, _ b: Int = 0, _ c: Int = 0, _ d: Int = 0, _ e: Int = 0) -> Int {
        hostCall(rawValue, a, b, c, d, e)
    }

    @inline(never) static func refuse(_ reason: StaticString) -> Never {
        refusal(Int(bitPattern: reason.utf8Start), min(reason.utf8CodeUnitCount, 256))
        preconditionFailure("the chain does not resume a call that refused")
    }
}

/// Lends the host the address and the size of a value.
@inline(__always) func withPlace<Lent>(of value: Lent, _ body: (Int, Int) -> Int) -> Int {
    withUnsafePointer(to: value) { body(Int(bitPattern: $0), MemoryLayout<Lent>.size) }
}

private func word(_ number: UInt64) -> Int { Int(truncatingIfNeeded: number) }
