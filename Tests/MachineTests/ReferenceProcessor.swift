import Machine

/// The second interpreter. It looks each word up in the manual's listing and shares neither code
/// nor constants with `Processor`, so that a mistake in one of them shows as a difference.
struct ReferenceProcessor {
    private let text: [UInt32]
    var registers = [Int128](repeating: 0, count: 32)
    private(set) var memory = [UInt8](repeating: 0, count: 65_536)
    private(set) var counter: Int128 = 0x1_0000
    private(set) var gas: UInt64
    /// The `match` of every instruction that has run.
    private(set) var trace: [UInt32] = []
    private var owed: UInt64 = 0

    init(_ program: Program, gas: UInt64) {
        text = program.text
        self.gas = gas
        registers[2] = 0x2_8000
        memory.replaceSubrange(0x8000..<0x8000 + program.data.count, with: program.data)
    }

    mutating func run() -> Exit {
        while isInText(counter) {
            let word = text[Int(counter - 0x1_0000) / 4]
            guard let row = Row.matching(word) else {
                preconditionFailure("the second interpreter gets instructions only: \(word)")
            }
            trace.append(row.match)
            owed += 32
            if let exit = perform(row.meaning, word) { return exit }
        }
        return stop(.jump)
    }

    private mutating func perform(_ meaning: Row.Meaning, _ word: UInt32) -> Exit? {
        let rd = Int(word >> 7) % 32
        let (x, y) = (registers[Int(word >> 15) % 32], registers[Int(word >> 20) % 32])
        switch meaning {
        case .upper(let isRelative): set(rd, Format.u.value(in: word) + (isRelative ? counter : 0))
        case .jump: return jump(to: counter + Format.j.value(in: word), link: rd)
        case .jumpByRegister: return jump(to: (x + Format.i.value(in: word)).u64 / 2 * 2, link: rd)
        case .branch(let isTaken):
            if isTaken(x, y) { return jump(to: counter + Format.b.value(in: word), link: 0) }
        case .load(let count, let isSigned):
            guard let cells = cells(x + Format.i.value(in: word), count) else {
                return stop(.memory)
            }
            let value: Int128 = memory[cells].reversed().reduce(0) { $0 * 256 + Int128($1) }
            set(rd, isSigned ? value.signed(8 * count) : value)
        case .store(let count):
            guard let cells = cells(x + Format.s.value(in: word), count) else {
                return stop(.memory)
            }
            for (index, cell) in cells.enumerated() {
                memory[cell] = UInt8((y >> (8 * index)).low(8))
            }
        case .immediate(let formula): set(rd, formula(x, Format.i.value(in: word)))
        case .registers(let formula): set(rd, formula(x, y))
        case .division(let formula):
            owed += 32
            guard pay() else { return .outOfGas }
            set(rd, formula(x, y))
        case .host:
            counter += 4
            return pay() ? .host(UInt64(registers[17].u64)) : .outOfGas
        case .trap: return stop(.instruction)
        }
        counter += 4
        return nil
    }

    private mutating func set(_ register: Int, _ value: Int128) {
        if register != 0 { registers[register] = value.signed(64) }
    }

    private mutating func jump(to target: Int128, link: Int) -> Exit? {
        owed += 16
        guard isInText(target) else { return stop(.jump) }
        guard pay() else { return .outOfGas }
        set(link, counter + 4)
        counter = target
        return nil
    }

    private func isInText(_ address: Int128) -> Bool {
        address >= 0x1_0000 && address < Int128(0x1_0000 + 4 * text.count) && address % 4 == 0
    }

    private func cells(_ address: Int128, _ count: Int) -> Range<Int>? {
        guard address >= 0x2_0000, address + Int128(count) <= 0x3_0000 else { return nil }
        let first = Int(address) - 0x2_0000
        return first..<first + count
    }

    private mutating func stop(_ reason: Stop) -> Exit {
        pay() ? .stopped(reason, at: UInt32(counter)) : .outOfGas
    }

    private mutating func pay() -> Bool {
        defer { (gas, owed) = (gas - min(gas, owed), 0) }
        return owed <= gas
    }
}
