/// Uses the parts of the SDK that no standard contract uses.
@main enum Probe: Contract {
    struct Pair: Value {
        let first: UInt128, second: UInt128
        static var type: StaticString { "a: u64, b: u64, c: u64, d: u64" }
    }

    static func divide(a: UInt64, b: UInt64, c: UInt64, d: UInt64, isSigned: Bool, shift: UInt8)
        -> Pair
    {
        let x = (UInt128(a) << 64 | UInt128(b)) << shift
        let y = (UInt128(c) << 64 | UInt128(d)) >> shift | 1
        guard isSigned else { return Pair(first: x / y, second: x % y) }
        let (p, q) = (Int128(truncatingIfNeeded: x) >> 1, Int128(truncatingIfNeeded: y))
        return Pair(
            first: UInt128(truncatingIfNeeded: p / q), second: UInt128(truncatingIfNeeded: p % q))
    }

    static func list(count: UInt64) -> UInt64 {
        var numbers: [UInt64] = []
        for number in 0..<count { numbers.insert(number, at: max(numbers.count - 3, 0)) }
        return numbers.reduce(0, +)
    }

    static func sums(a: UInt64, b: UInt64) -> UInt64 {
        let first = a + 1
        let second = b + 1
        return share(first, second, of: 1)
    }

    static func grant(vesting: Address) throws(Failure) -> UInt64 {
        let arguments = caller.and(date).and(date).and(date + 1).and(false)
        return ask(vesting, "grant", arguments, paying: [try onlyPayment()])
    }

    static func mistake() -> UInt8 {
        Global<UInt64>(0).value = 1
        return Global<UInt8>(0).value
    }

    static func methods(_ m: inout Methods) {
        m.add("share", "a", "b", "c", "up") { share($0, $1, of: $2, up: $3, most: .max - 1) }
        m.add("divide", "a", "b", "c", "d", "signed", "shift", divide)
        m.add("list", "count", list)
        m.add("sums", "a", "b", sums)
        m.add("count", "text", "rest") { (text: Text, rest: Bytes) in UInt8(text.count + rest.count)
        }
        m.add("grant", "vesting", grant)
        m.add("claim", "vesting", "id") { (vesting, id: UInt64) in _ = tell(vesting, "claim", id) }
        m.add("balance", "account", "asset", balance)
        m.add("treasury") { Address.treasury }
        m.add("mistake", mistake)
        m.add("unset") { Global<UInt64>(1).value }
    }
}
