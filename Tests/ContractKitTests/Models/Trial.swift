import ContractKit
import Machine

/// The rules of a standard contract in plain arithmetic.
protocol Model: Sendable {
    static var contract: StandardContract { get }
    /// A run must reach each of these methods and rare cases, or it has shown too little.
    static var cases: String { get }

    /// Names the call of `init`.
    init(_ trial: Trial) throws
    /// Lets time pass and prices move.
    func wait(_ trial: Trial)
    /// Names a random call, and gives its result or throws if the contract must refuse it.
    mutating func step(_ trial: Trial) throws -> [Field]
    /// Throws unless the image keeps the contract's invariants.
    func check(_ trial: Trial, before: Self) throws
}

extension Model {
    func wait(_ trial: Trial) {}
}

/// One seeded history, in which an image and its model must agree on every result and balance.
final class Trial {
    struct Mismatch: Error { let text: String }

    static let (minute, hour, day): (Wide, Wide, Wide) = (60_000, 3_600_000, 86_400_000)
    static let calls = 250

    var bench: Bench
    var expected = Tokens()
    var caller = 0
    /// A model notes here the rare cases that its call meets.
    var notes: [String] = []
    private(set) var reached: Set<String> = []
    private(set) var successes = 0
    private let seed: UInt64
    private var state: UInt64
    private var next = Bench.Call(method: "init")
    private var donated: [Wide] = [0, 0, 0, 0]
    private var isInsolvent = false

    init(_ image: Image, seed: UInt64) {
        (bench, self.seed, state) = (Bench(image), seed, seed)
    }

    func run<Rules: Model>(_: Rules.Type) throws {
        var model = try Rules(self)
        try hold(bench.run(next) == .result([]), "init succeeds")
        for _ in 0..<Trial.calls {
            caller = person()
            if isOne(in: 50) { try donate() }
            model.wait(self)
            let before = model
            (expected, notes) = (bench.tokens, [])
            do {
                try succeed(with: model.step(self))
            } catch let refusal as Refusal {
                model = before
                try fail(next, refusal)
            }
            try hold(!isInsolvent, "the contract has what it must pay")
            try model.check(self, before: before)
        }
    }

    private func succeed(with result: [Field]) throws {
        if isOne(in: 50) {
            var stray = next
            stray.payments.append((Tokens.stray, 1))
            if caller < Tokens.people { try fail(stray, .rule) }
        }
        let outcome = bench.run(next)
        try hold(outcome == .result(result.bytes), "\(outcome) is \(result)")
        try hold(bench.tokens == expected, "\(bench.tokens) is \(expected)")
        reached.formUnion(notes + [next.method])
        successes += 1
    }

    private func fail(_ call: Bench.Call, _ refusal: Refusal) throws {
        switch bench.run(call) {
        case .refused: break
        case .stopped(let place): try hold(refusal == .overflow, "nothing stops at \(place)")
        case .result: try hold(false, "the contract refuses \(call)")
        }
    }

    /// No model learns of a donation, so a contract that counted it would disagree with its model.
    private func donate() throws {
        let asset = pick([0, 1])
        let amount = min(amount(), balance(asset) / 8)
        try bench.tokens.move(amount, asset, from: caller, to: Tokens.contract)
        donated[asset] += amount
    }

    // MARK: For models

    func call(_ method: String, _ arguments: Field..., paying: [(Int, Wide)] = []) throws {
        next = Bench.Call(
            caller: caller, method: method, arguments: arguments,
            payments: paying.filter { $0.1 > 0 })
        try expected.take(next)
    }

    func pay(_ amount: Wide, _ asset: Int, to account: Int? = nil) {
        do {
            try expected.move(amount, asset, from: Tokens.contract, to: account ?? caller)
        } catch {
            isInsolvent = true
        }
    }

    func balance(_ asset: Int) -> Wide { bench.tokens.balances[asset][caller] }

    func hold(_ condition: Bool, _ claim: @autoclosure () -> String) throws {
        guard condition else { throw Mismatch(text: "seed \(seed), \(next): not so: \(claim())") }
    }

    func holdBalance(_ amount: Wide, _ asset: Int) throws {
        let found = bench.tokens.balances[asset][Tokens.contract]
        try hold(found == amount + donated[asset], "the contract holds \(amount) of \(asset)")
    }

    func holdAnswer(_ method: String, _ arguments: Field..., is numbers: [Wide]) throws {
        let outcome = bench.run(Bench.Call(method: method, arguments: arguments))
        try hold(outcome == .result(numbers.map(Field.number).bytes), "\(method) gives \(numbers)")
    }

    /// Now and then the chain stands still, so that a contract must read the right clock.
    func pass(_ time: Wide) {
        bench.date += time
        if !isOne(in: 10) { bench.now += time }
    }

    // MARK: Chance

    /// This is SplitMix64.
    func below(_ limit: Wide) -> Wide {
        state &+= 0x9E37_79B9_7F4A_7C15
        var mixed = (state ^ (state >> 30)) &* 0xBF58_476D_1CE4_E5B9
        mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
        return Wide(mixed ^ (mixed >> 31)) % limit
    }

    func isOne(in count: Wide) -> Bool { below(count) == 0 }
    func pick<Value>(_ values: [Value]) -> Value { values[Int(below(Wide(values.count)))] }
    func person() -> Int { Int(below(Wide(Tokens.people))) }

    /// Each history has a size of its own: small ones find rounding, and large ones overflows.
    func amount() -> Wide {
        let bits: Wide = [12, 30, 58, 20][Int(seed % 4)]
        return below(1 << (isOne(in: 6) ? below(bits) : bits))
    }

    /// Mistakes sit at a limit, so half of these numbers do.
    func around(_ limit: Wide) -> Wide {
        let number =
            isOne(in: 2) ? below(limit + 1) : pick([max(limit, 1) - 1, limit, limit, limit + 1])
        return min(number, Wide(UInt64.max))
    }

    /// Mostly names an entry that exists, and else one that may be over.
    func key(of entries: [Wide: some Any]) -> Wide {
        entries.isEmpty || isOne(in: 10) ? below(20) : pick(entries.keys.sorted())
    }
}

func roundedUp(_ dividend: Wide, over divisor: Wide) -> Wide {
    dividend / divisor + (dividend % divisor == 0 ? 0 : 1)
}
