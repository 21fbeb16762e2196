import Machine

/// The models compute in 128 bits, so that no product of two amounts needs care.
typealias Wide = UInt128

/// Runs one image with plain books in place of a ledger, fast enough for a million calls.
///
/// The scenarios run the same images on the real ledger.
struct Bench {
    enum Outcome: Equatable {
        case result([UInt8])
        case refused(String)
        case stopped(at: UInt32)
    }

    struct Call {
        var caller = 0
        var method: String
        var arguments: [Field] = []
        var payments: [(asset: Int, amount: Wide)] = []
    }

    let image: Image
    var tokens = Tokens()
    var (date, now): (Wide, Wide) = (1_800_000_000_000, 1_700_000_000_000)
    /// The bench answers for the contract `prices` with these.
    var (price, hours): (Wide?, [Wide: Wide]) = (nil, [:])
    private(set) var storage: [[UInt8]: [UInt8]] = [:]
    private var answer: [UInt8] = []

    init(_ image: Image) { self.image = image }

    mutating func run(_ call: Call) -> Outcome {
        var next = self
        do {
            let outcome = try next.execute(call)
            if case .result = outcome { self = next }
            return outcome
        } catch {
            return .refused("\(error)")
        }
    }

    private mutating func execute(_ call: Call) throws -> Outcome {
        try tokens.take(call)
        var processor = Processor(image)
        var gas: UInt64 = 20_000_000
        while true {
            switch processor.run(gas: &gas) {
            case .host(1): return .result(processor.bytes(0))
            case .host(2): return .refused(String(decoding: processor.bytes(0), as: UTF8.self))
            case .host(let number): try serve(number, call, &processor)
            case .stopped(_, let place): return .stopped(at: place)
            case .outOfGas: return .stopped(at: 0)
            }
        }
    }

    private mutating func serve(_ number: UInt64, _ call: Call, _ processor: inout Processor) throws
    {
        let (a, b, c) = (processor.argument(0), processor.argument(1), processor.argument(2))
        switch number {
        case 0:
            let name = [UInt8(call.method.utf8.count)] + call.method.utf8
            processor.give(name + call.arguments.bytes, at: a)
        case 3:
            var facts: [Field] = [.account(Tokens.contract), .account(call.caller)]
            facts += [.number(1), .number(date), .number(now)]
            for (asset, amount) in call.payments { facts += [.asset(asset), .number(amount)] }
            processor.give(facts.bytes, at: a)
        case 4:
            guard let value = storage[processor.key] else { return processor.answer(.max) }
            processor.give(value, at: processor.argument(3))
        case 5: storage[processor.key] = processor.bytes(3)
        case 6: storage[processor.key] = nil
        case 8: try tokens.move(Wide(c), Int(b), from: Tokens.contract, to: processor.account)
        case 9:
            let input = processor.bytes(1)
            let hour = input.suffix(8).reversed().reduce(0) { $0 << 8 | Wide($1) }
            let isHour = input.starts(with: "\u{4}hour".utf8)
            answer = [.number(try existing(isHour ? hours[hour] ?? 0 : price))].bytes
            processor.answer(8)
        case 10: processor.give(answer, at: a)
        case 11: processor.answer(UInt64(tokens.create()))
        case 12: try tokens.mint(Wide(c), Int(b), to: processor.account)
        case 13: try tokens.burn(Wide(b), Int(a))
        case 14: break
        case 15: tokens.mintable.remove(Int(a))
        default: preconditionFailure("no standard contract makes the host call \(number)")
        }
    }
}

/// The balances of four people, the contract and the treasury.
struct Tokens: Equatable {
    static let (people, contract, treasury) = (4, 4, 5)
    /// No contract asks for the stray asset, and a contract's own asset is the one after it.
    static let (stray, own) = (2, 3)

    /// By asset, and then by account.
    private(set) var balances = [[Wide]](
        repeating: [1 << 60, 1 << 60, 1 << 60, 1 << 60, 0, 0], count: 3)
    var mintable: Set<Int> = []

    func supply(_ asset: Int) -> Wide { balances[asset].reduce(0, +) }

    mutating func take(_ call: Bench.Call) throws {
        for (asset, amount) in call.payments {
            try move(amount, asset, from: call.caller, to: Tokens.contract)
        }
    }

    mutating func move(_ amount: Wide, _ asset: Int, from: Int, to: Int) throws {
        try need(balances[asset][from] >= amount)
        balances[asset][from] -= amount
        balances[asset][to] += amount
    }

    @discardableResult mutating func create() -> Int {
        balances.append([0, 0, 0, 0, 0, 0])
        mintable.insert(balances.count - 1)
        return balances.count - 1
    }

    mutating func mint(_ amount: Wide, _ asset: Int, to: Int) throws {
        try need(mintable.contains(asset))
        guard supply(asset) + amount <= Int64.max else { throw Refusal.overflow }
        balances[asset][to] += amount
    }

    mutating func burn(_ amount: Wide, _ asset: Int) throws {
        try need(balances[asset][Tokens.contract] >= amount)
        balances[asset][Tokens.contract] -= amount
    }
}

/// A contract may stop where a number overflows, and must say why wherever else it fails.
enum Refusal: Error { case rule, overflow }

func need(_ condition: Bool) throws {
    guard condition else { throw Refusal.rule }
}

func existing<Value>(_ value: Value?) throws -> Value {
    guard let value else { throw Refusal.rule }
    return value
}

/// An argument, or a field of a result.
enum Field {
    case number(Wide)
    case byte(UInt8)
    case account(Int)
    case text(String)

    static func asset(_ number: Int) -> Field { .number(Wide(number)) }
    static func flag(_ value: Bool) -> Field { .byte(value ? 1 : 0) }
}

extension [Field] {
    var bytes: [UInt8] {
        var bytes: [UInt8] = []
        bytes.reserveCapacity(160)
        for field in self {
            switch field {
            case .number(let number):
                Swift.withUnsafeBytes(of: UInt64(number).littleEndian) { bytes += $0 }
            case .byte(let byte): bytes.append(byte)
            case .account(let number): bytes += Self.zeros[..<31]; bytes.append(UInt8(number))
            case .text(let text): bytes += text.utf8; bytes += Self.zeros[text.utf8.count...]
            }
        }
        return bytes
    }

    private static let zeros = [UInt8](repeating: 0, count: 64)
}

extension Processor {
    fileprivate var key: [UInt8] { [UInt8(argument(0))] + bytes(1) }

    /// The treasury's is the only address that the bench did not make.
    fileprivate var account: Int {
        let address = bytes(0, count: 32)
        return address[0] == 0 ? Int(address[31]) : Tokens.treasury
    }

    fileprivate func bytes(_ index: Int, count: UInt64? = nil) -> [UInt8] {
        guard let bytes = read(at: argument(index), count: count ?? argument(index + 1)) else {
            preconditionFailure("the SDK passes pointers into its memory")
        }
        return bytes
    }

    fileprivate mutating func give(_ bytes: [UInt8], at address: UInt64) {
        precondition(write(bytes, at: address), "the SDK passes pointers into its memory")
        answer(UInt64(bytes.count))
    }
}
